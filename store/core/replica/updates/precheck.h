/* Parallel document checks: decompresses and hashes the documents of a large delta or sync block
 * while earlier entries are being written. */
#ifndef FC_STORE_CORE_REPLICA_UPDATES_PRECHECK_H
#define FC_STORE_CORE_REPLICA_UPDATES_PRECHECK_H

#include "store/core/replica/priv.h"

struct fc_precheck;

/* Starts checking the documents of a delta. `ops` are its operations, and each put whose document
 * is in `change` gets one result. `change` is borrowed until fc_precheck_end. Returns NULL if there
 * are too few documents or no threads; the caller then checks each entry itself. */
struct fc_precheck *fc_precheck_begin(const struct fc_change *change, struct fc_ops ops);

/* Does the same for a block of a sync. `items` are its encoded entries, and `frames` their
 * concatenated documents. Each item with a document gets one result, up to the first malformed
 * item. */
struct fc_precheck *fc_precheck_begin_block(struct fc_replica *replica, struct fc_span items,
                                            struct fc_span frames);

/* Cancels unfinished jobs and frees `precheck`, which may be NULL. */
void fc_precheck_end(struct fc_precheck *precheck);

struct fc_precheck_content {
    enum fc_err err;           /* FC_E_SIGNATURE if the size or commitment does not match */
    struct fc_hash commitment; /* the salted hash computed from the content */
    struct fc_span frame;      /* the compressed content, to be stored */
    struct fc_span plain;      /* its decompressed content */
};

/* Waits for the next result, in input order. It is valid until the following call. */
const struct fc_precheck_content *fc_precheck_take(struct fc_precheck *precheck);

#endif
