/* Index rebuild in batches, one transaction each: clear the old rows, register the existing feeds
 * and full syncs, then index their entries. The index is not queried until it is complete; a second
 * one may be (store/replica/indexes.h). */
#ifndef FC_STORE_INDEX_POSTINGS_FILL_H
#define FC_STORE_INDEX_POSTINGS_FILL_H

#include "store/index/postings/priv.h"

/* All functions write in the current transaction. `*more`: rows are left. */
FC_MUST_USE enum fc_err fc_index_clear(struct fc_index *index, uint32_t rows_max, bool *more);
/* Starts on a cleared table; register current and incoming generations in the same transaction. */
FC_MUST_USE enum fc_err fc_index_fill_begin(struct fc_index *index, uint64_t epoch);
FC_MUST_USE enum fc_err fc_index_fill_feed(struct fc_index *index, uint32_t generation,
                                           const struct fc_hash *participant,
                                           const struct fc_ledger *ledger, bool aside);
FC_MUST_USE enum fc_err fc_index_fill_load(struct fc_index *index, uint32_t generation,
                                           const struct fc_hash *participant, uint64_t entries);
/* Indexes the next entries; index->filling is set if there are more. */
FC_MUST_USE enum fc_err fc_index_fill(struct fc_index *index, uint32_t entries_max);

#endif
