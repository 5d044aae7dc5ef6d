/* Parallel document checks: decompresses and hashes the documents of a large delta or sync block
 * while earlier entries are being written. */
#ifndef FC_STORE_CORE_REPLICA_PRECHECK_H
#define FC_STORE_CORE_REPLICA_PRECHECK_H

#include "store/core/replica/priv.h"

struct fc_precheck;
/* For the puts of `ops` that have a document in `change`. NULL: too few, so the caller checks each
 * entry itself. */
struct fc_precheck *fc_precheck_begin(const struct fc_change *change, struct fc_ops ops);
/* The same for the items that have one, up to the first that cannot be read. */
struct fc_precheck *fc_precheck_begin_block(struct fc_replica *replica, struct fc_span items,
                                            struct fc_span frames);
void fc_precheck_end(struct fc_precheck *ahead); /* NULL is fine, and so are unfinished jobs */

struct fc_precheck_content {
    enum fc_err err;           /* from fc_replica_content_check; for an item, from _commit */
    struct fc_hash commitment; /* the commitment */
    struct fc_span frame;      /* to store */
    struct fc_span plain;      /* its decompressed content */
};
/* The next result; valid until the following call. */
const struct fc_precheck_content *fc_precheck_take(struct fc_precheck *ahead);

#endif
