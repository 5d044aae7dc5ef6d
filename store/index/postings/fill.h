/* Index rebuild in batches, one transaction each: clear the old rows, register the existing feeds
 * and full syncs, then index their entries. The index is not queried until it is complete; a second
 * one may be (store/index/postings/indexes.h). */
#ifndef FC_STORE_INDEX_POSTINGS_FILL_H
#define FC_STORE_INDEX_POSTINGS_FILL_H

#include "store/index/postings/priv.h"

/* The limits of one batch. */
struct fc_fill_step {
    uint32_t entries; /* about as much work as so many take; counted down */
    /* NULL, or asked between short slices of the work. */
    bool (*has_time)(void *ctx);
    void *ctx;
    bool begun;
};

/* All functions write in the current transaction. `*more`: rows are left. */
FC_MUST_USE enum fc_err fc_index_clear(struct fc_index *index, struct fc_fill_step *step,
                                       bool *more);
/* Starts on a cleared table; register current and incoming generations in the same transaction. */
FC_MUST_USE enum fc_err fc_index_fill_begin(struct fc_index *index, uint64_t epoch);
FC_MUST_USE enum fc_err fc_index_fill_feed(struct fc_index *index, uint32_t generation,
                                           const struct fc_hash *participant,
                                           const struct fc_ledger *ledger, bool aside);
FC_MUST_USE enum fc_err fc_index_fill_load(struct fc_index *index, uint32_t generation,
                                           const struct fc_hash *participant, uint64_t entries);
/* Indexes the next entries; index->filling is set if there are more. */
FC_MUST_USE enum fc_err fc_index_fill(struct fc_index *index, struct fc_fill_step *step);
/* Whether a chunk is being sorted on another thread, so that there is nothing to write. That
 * happens only after a step with `has_time`. Needs no transaction. */
bool fc_index_fill_waits(const struct fc_index *index);

#endif
