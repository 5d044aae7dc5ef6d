/* Checks the feeds of a store a few entries at a time, each step in a read transaction of its own.
 * A step follows the state tree from the signed root down to one bucket, and checks that bucket's
 * entries and documents. So it does not matter if the feed changes between steps.
 *
 * The check only raises suspicion, through the replica's listener (store/core/replica/damage.h).
 * fc_replica_verify then says what is wrong. */
#ifndef FC_STORE_MAINTENANCE_SLOW_CHECK_H
#define FC_STORE_MAINTENANCE_SLOW_CHECK_H

#include "store/core/replica/damage.h"

/* Checks the bucket at `*position`, which starts zeroed, and moves it to the next. Adds the bytes
 * that were read to `*bytes`. Returns FC_E_MISSING when all feeds are done, or the store's
 * errors. */
enum fc_err fc_slow_check_step(struct fc_replica *replica, struct fc_entry_id *position,
                               uint64_t *bytes);

/* Checks what the steps leave out: the pages, records, arrival log and search index. Like
 * fc_replica_verify without `repair`, it needs one transaction. */
enum fc_err fc_replica_verify_besides_feeds(struct fc_replica *replica,
                                            void (*found)(void *ctx,
                                                          const struct fc_damage *damage),
                                            void *ctx);

#endif
