/* Many entries, gathered and then written to the index together. */
#ifndef FC_STORE_INDEX_POSTINGS_BULK_H
#define FC_STORE_INDEX_POSTINGS_BULK_H

#include "store/index/analyser/team.h"
#include "store/index/postings/priv.h"

struct fc_bulk;
FC_MUST_USE enum fc_err fc_bulk_create(struct fc_index *index, struct fc_bulk **bulk);
void fc_bulk_destroy(struct fc_bulk *bulk); /* NULL is fine */
/* Gathers entries that wait in a generation that is staged or filling, up to `max`, until there are
 * none (*done) or it is full: write then. */
FC_MUST_USE enum fc_err fc_bulk_add(struct fc_bulk *bulk, uint32_t generation, uint32_t max,
                                    uint32_t *added, bool *done);
/* Gathers one entry: as the next document, unless it is one that goes. Write when it is full. */
FC_MUST_USE enum fc_err fc_bulk_put(struct fc_bulk *bulk, struct fc_team_entry entry);
FC_MUST_USE enum fc_err fc_bulk_write(struct fc_bulk *bulk);

/* What a load gathers may also be written over many transactions, without writing the same rows in
 * each of them: all but the words at once, and these when it is full, some at a time. */
bool fc_bulk_full(const struct fc_bulk *bulk);
FC_MUST_USE enum fc_err fc_bulk_write_documents(struct fc_bulk *bulk);
FC_MUST_USE enum fc_err fc_bulk_words_begin(struct fc_bulk *bulk);
FC_MUST_USE enum fc_err fc_bulk_words_write(struct fc_bulk *bulk, uint32_t words_max, bool *more);
/* Gathers the words of documents from `*doc` on once more, `max` of them, up to `end`. */
FC_MUST_USE enum fc_err fc_bulk_recall(struct fc_bulk *bulk, uint32_t *doc, uint32_t end,
                                       uint32_t max);

#endif
