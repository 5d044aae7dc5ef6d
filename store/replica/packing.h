/* What an author's puts come to: nothing, where the same is held; else a salt, a commitment and a
 * frame to keep. Each is worked out apart from all others, many on all cores. */
#ifndef FC_STORE_REPLICA_PACKING_H
#define FC_STORE_REPLICA_PACKING_H

#include "store/replica/workers.h"

struct fc_packing {
    struct fc_workers_job job;
    struct fc_replica *replica;
    const struct fc_hash *salt_secret; /* as of struct fc_author */
    struct fc_hash key_hash;
    struct fc_span plain;
    bool may_be_same; /* as `old`, whose texts are not read */
    struct fc_entry old;
    /* What came of it: */
    enum fc_err err;
    bool same;
    uint8_t salt[FC_SALT_BYTES];
    struct fc_hash commitment;
    struct fc_buf frame;
};
/* What stands above the line is set. Both without a secret and with few, in the caller's thread. */
void fc_packing_run(struct fc_packing *packings, uint32_t count);
void fc_packing_finish(struct fc_packing *packings, uint32_t count); /* what is within */

#endif
