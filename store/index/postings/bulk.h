/* Bulk indexing: collects many entries in memory and writes them to the index together. */
#ifndef FC_STORE_INDEX_POSTINGS_BULK_H
#define FC_STORE_INDEX_POSTINGS_BULK_H

#include "store/index/analyser/read_ahead.h"
#include "store/index/postings/held_names.h"

struct fc_bulk;
FC_MUST_USE enum fc_err fc_bulk_create(struct fc_index *index, struct fc_bulk **bulk);
void fc_bulk_destroy(struct fc_bulk *bulk); /* NULL is fine */
/* Collects up to `max` pending entries of a staged or filling generation, until none is left
 * (*done) or the buffer is full; then write it. */
FC_MUST_USE enum fc_err fc_bulk_add(struct fc_bulk *bulk, uint32_t generation, uint32_t max,
                                    uint32_t *added, bool *done);
/* Collects one entry as the next document, unless it is being deleted. Write when the buffer is
 * full. */
FC_MUST_USE enum fc_err fc_bulk_put(struct fc_bulk *bulk, struct fc_team_entry entry);
FC_MUST_USE enum fc_err fc_bulk_write(struct fc_bulk *bulk);

/* A rebuild is written over many transactions without rewriting the same rows in each: words and
 * names in batches once the buffer is full, everything else immediately. It takes results from
 * `ahead` and leaves the names in `names`; both outlive `bulk`. */
void fc_bulk_for_rebuild(struct fc_bulk *bulk, struct fc_read_ahead *ahead,
                         struct fc_held_names *names);
bool fc_bulk_full(const struct fc_bulk *bulk);
FC_MUST_USE enum fc_err fc_bulk_write_documents(struct fc_bulk *bulk);
/* Sorts the words. It does not use the index, so it may run on another thread. */
FC_MUST_USE enum fc_err fc_bulk_words_begin(struct fc_bulk *bulk, struct fc_stemmer *stemmer);
FC_MUST_USE enum fc_err fc_bulk_words_write(struct fc_bulk *bulk, uint32_t words_max, bool *more);
/* Collects again the words and names of up to `max` documents from `*doc` to `end`. */
FC_MUST_USE enum fc_err fc_bulk_recall(struct fc_bulk *bulk, uint32_t *doc, uint32_t end,
                                       uint32_t max);

#endif
