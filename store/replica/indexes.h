/* A replica's search indexes: the active one, and a second one during a rebuild. All changes to
 * entries and generations are applied to both (see store/index/postings/index.h). */
#ifndef FC_STORE_REPLICA_INDEXES_H
#define FC_STORE_REPLICA_INDEXES_H

#include "store/replica/priv.h"

/* Loads both from the store, creating or destroying the second as needed. */
FC_MUST_USE enum fc_err fc_indexes_open(struct fc_replica *replica, struct fc_txn *txn);
void fc_indexes_enter(struct fc_replica *replica); /* its transaction, or none */
bool fc_indexes_changed(const struct fc_replica *replica);
FC_MUST_USE enum fc_err fc_indexes_write(struct fc_replica *replica);
void fc_indexes_committed(struct fc_replica *replica);

/* [w] Starts a second index, to be cleared and filled. The first is complete. */
FC_MUST_USE enum fc_err fc_indexes_begin_next(struct fc_replica *replica);
/* [w] The second is complete: it becomes active, and the first is to be cleared. */
void fc_indexes_change_places(struct fc_replica *replica);
/* [w] Discards the second index once it needs no more work. */
FC_MUST_USE enum fc_err fc_indexes_end_second(struct fc_replica *replica);
/* [w] Resets to a single empty index: neither can be trusted or, with `complete`, the store is
 * empty. */
FC_MUST_USE enum fc_err fc_indexes_reset(struct fc_replica *replica, bool complete);

FC_MUST_USE enum fc_err fc_indexes_put(struct fc_replica *replica, uint32_t generation,
                                       const struct fc_entry *old, const struct fc_entry *entry,
                                       struct fc_index_content content);
FC_MUST_USE enum fc_err fc_indexes_remove(struct fc_replica *replica, uint32_t generation,
                                          const struct fc_entry *old);
FC_MUST_USE enum fc_err fc_indexes_generation_new(struct fc_replica *replica, uint32_t generation,
                                                  const struct fc_hash *participant);
FC_MUST_USE enum fc_err fc_indexes_generation_keep(struct fc_replica *replica, uint32_t generation);
FC_MUST_USE enum fc_err fc_indexes_generation_drop(struct fc_replica *replica, uint32_t generation);
FC_MUST_USE enum fc_err fc_indexes_generation_tidy(struct fc_replica *replica, uint32_t generation,
                                                   uint32_t *left);
FC_MUST_USE enum fc_err fc_indexes_settle(struct fc_replica *replica, uint32_t generation,
                                          bool aside);
FC_MUST_USE enum fc_err fc_indexes_tidy(struct fc_replica *replica, uint32_t rows_max, bool *more);

#endif
