/* A replica's two search indexes. `replica->index` is the active one. `replica->second` exists only
 * during an online rebuild: it is first the replacement that is being filled, and after the swap
 * the retired index that is being cleared.
 *
 * The functions that return an error need the write transaction. */
#ifndef FC_STORE_INDEX_POSTINGS_INDEX_PAIR_H
#define FC_STORE_INDEX_POSTINGS_INDEX_PAIR_H

#include "store/core/replica/replica.h"

/* Starts a second index, to be cleared and filled. The active index must be complete. */
enum fc_err fc_indexes_begin_next(struct fc_replica *replica);

/* Activates the second index, which must be complete, and retires the first for clearing. */
void fc_indexes_change_places(struct fc_replica *replica);

/* Discards the second index once it needs no more work. */
enum fc_err fc_indexes_end_second(struct fc_replica *replica);

/* Discards both indexes, and starts a single empty one. Set `complete` only for an empty store: the
 * index is then ready at once. Otherwise it is stale, and has to be rebuilt. */
enum fc_err fc_indexes_reset(struct fc_replica *replica, bool complete);

/* Frees the second index, if there is one, without changing the store. */
void fc_indexes_drop_second(struct fc_replica *replica);

struct fc_index;
enum fc_err fc_indexes_create(const struct fc_replica *replica, struct fc_index **out);

#endif
