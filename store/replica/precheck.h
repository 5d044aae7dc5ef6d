/* The contents of a peer's large delta, or of a block of a load, opened and hashed while the
 * entries before them are written. */
#ifndef FC_STORE_REPLICA_PRECHECK_H
#define FC_STORE_REPLICA_PRECHECK_H

#include "store/replica/priv.h"

struct fc_precheck;
/* For the puts of `ops` that have a content in `change`. NULL: there are too few, and whoever comes
 * to an entry checks it. */
struct fc_precheck *fc_precheck_begin(const struct fc_change *change, struct fc_ops ops);
/* The same for the items that have one, up to the first that cannot be read. */
struct fc_precheck *fc_precheck_begin_block(struct fc_replica *replica, struct fc_span items,
                                            struct fc_span frames);
void fc_precheck_end(struct fc_precheck *ahead); /* NULL is fine, and so is leaving some within */

struct fc_precheck_content {
    enum fc_err err;           /* of fc_replica_content_check; of an item, of _commit */
    struct fc_hash commitment; /* what it commits to */
    struct fc_span frame;      /* to keep */
    struct fc_span plain;      /* what that holds */
};
/* Of the next of those; valid until the one after. */
const struct fc_precheck_content *fc_precheck_take(struct fc_precheck *ahead);

#endif
