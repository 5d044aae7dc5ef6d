/* Index rebuild for an event loop, in steps that are limited by time. */
#ifndef FC_STORE_VERIFY_REBUILD_H
#define FC_STORE_VERIFY_REBUILD_H

#include "store/replica/replica.h"

/* Like fc_replica_index_build, but asks `has_time` after every millisecond or so of work, and
 * commits once it says no. Work that cannot be divided runs on another thread. */
FC_MUST_USE enum fc_err fc_replica_index_build_while(struct fc_replica *replica,
                                                     bool (*has_time)(void *ctx), void *ctx);
/* Whether the rebuild waits for that thread. Until it ends, steps return at once. */
bool fc_replica_index_build_waits(const struct fc_replica *replica);

#endif
