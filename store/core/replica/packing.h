/* Packing an author's puts: a put that matches the stored document yields nothing; any other yields
 * a salt, a commitment and a frame to store. Puts are independent, so large batches use all
 * cores. */
#ifndef FC_STORE_CORE_REPLICA_PACKING_H
#define FC_STORE_CORE_REPLICA_PACKING_H

#include "store/core/replica/workers.h"

struct fc_packing {
    struct fc_workers_job job;
    struct fc_replica *replica;
    const struct fc_hash *salt_secret; /* as in struct fc_author */
    struct fc_hash key_hash;
    struct fc_span plain;
    uint64_t last_lift; /* serial of the last lift of a block on the key, or 0 */
    bool may_be_same;   /* like `old`, whose strings are not read */
    struct fc_entry old;
    /* Results: */
    enum fc_err err;
    bool same;
    uint8_t salt[FC_SALT_BYTES];
    struct fc_hash commitment;
    struct fc_buf frame;
};
/* The caller sets the fields above the results. Without a secret, or for few puts, the work is done
 * on the caller's thread. */
void fc_packing_run(struct fc_packing *packings, uint32_t count);
void fc_packing_finish(struct fc_packing *packings, uint32_t count); /* frees the members */

#endif
