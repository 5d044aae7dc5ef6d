/* Making the index again in parts, each in a transaction of its own: what was there is cleared, the
 * feeds and loads there are get noted, and their entries follow. Until then it is not asked;
 * another one may be (store/replica/indexes.h). */
#ifndef FC_STORE_INDEX_POSTINGS_FILL_H
#define FC_STORE_INDEX_POSTINGS_FILL_H

#include "store/index/postings/priv.h"

/* All functions write in the transaction that was entered. `*more`: rows are left. */
FC_MUST_USE enum fc_err fc_index_clear(struct fc_index *index, uint32_t rows_max, bool *more);
/* Of a table that is cleared; what is held and on its way is told in the same transaction. */
FC_MUST_USE enum fc_err fc_index_fill_begin(struct fc_index *index, uint64_t epoch);
FC_MUST_USE enum fc_err fc_index_fill_feed(struct fc_index *index, uint32_t generation,
                                           const struct fc_hash *participant,
                                           const struct fc_ledger *ledger, bool aside);
FC_MUST_USE enum fc_err fc_index_fill_load(struct fc_index *index, uint32_t generation,
                                           const struct fc_hash *participant, uint64_t entries);
/* Indexes the next entries; index->filling says whether there are more. */
FC_MUST_USE enum fc_err fc_index_fill(struct fc_index *index, uint32_t entries_max);

#endif
