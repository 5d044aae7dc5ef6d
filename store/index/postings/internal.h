/* What the files of store/index/postings share with each other only. */
#ifndef FC_STORE_INDEX_POSTINGS_INTERNAL_H
#define FC_STORE_INDEX_POSTINGS_INTERNAL_H

#include "store/index/analyser/read_ahead.h"
#include "store/index/postings/priv.h"

/* -- held_names.c ------------------------------------------------------------------------------ */

struct fc_held_names { /* all zero is empty */
    struct fc_buf keys;
    size_t written; /* keys */
};
void fc_held_names_finish(struct fc_held_names *names);

/* Holds the name among a document's encoded terms. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_held_names_add(struct fc_held_names *names, uint32_t doc,
                                          struct fc_span terms);
void fc_held_names_sort(struct fc_held_names *names);
/* [w] Writes the next rows. `*more`: some are left; otherwise it is empty again. */
FC_MUST_USE enum fc_err fc_held_names_write(struct fc_held_names *names, struct fc_index *index,
                                            uint32_t rows_max, bool *more);

/* -- bulk.c ------------------------------------------------------------------------------------ */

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

/* -- doc_pages.c ------------------------------------------------------------------------------- */

struct fc_doc_pages { /* all zero: none is open */
    bool open, held;  /* held: the row exists in the store */
    uint32_t number;
    uint8_t page[FC_DOC_PAGE_BYTES];
};

/* [w] Adds a document with these terms. */
FC_MUST_USE enum fc_err fc_doc_pages_add(struct fc_doc_pages *pages, struct fc_index *index,
                                         uint32_t generation, uint32_t doc,
                                         const struct fc_hash *key_hash, struct fc_span terms);
/* [w] The caller handles the ENTRY row. */
FC_MUST_USE enum fc_err fc_doc_pages_remove(struct fc_doc_pages *pages, struct fc_index *index,
                                            uint32_t doc);
/* [w] Call within the transaction, before anything else reads or writes documents. */
FC_MUST_USE enum fc_err fc_doc_pages_close(struct fc_doc_pages *pages, struct fc_index *index);

/* -- rebuild_batches.c ------------------------------------------------------------------------- */

/* Index rebuild in batches, one transaction each: clear the old rows, register the existing feeds
 * and full syncs, then index their entries. The index is not queried until it is complete; a second
 * one may be (store/index/postings/observer.h). */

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

/* -- purge_rows.c ------------------------------------------------------------------------------ */

/* Whether such a row may be written. They are few and small, because one thread analyses them. */
bool fc_purge_row_fits(const struct fc_index *index, const struct fc_entry *old);
/* [w] As fc_index_purge_later. `scratch` is overwritten. */
FC_MUST_USE enum fc_err fc_purge_row_put(struct fc_index *index, uint32_t generation, uint32_t doc,
                                         const struct fc_entry *old, struct fc_span frame,
                                         struct fc_buf *scratch);
/* Turns a PURGED row of either form into terms, valid until the index's analyser is used again.
 * FC_E_CORRUPT, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_purge_row_terms(struct fc_index *index, struct fc_span *row);

/* -- purge_steps.c ----------------------------------------------------------------------------- */

enum { FC_PURGE_STEP_BYTES = 4 * 1024 * 1024 }; /* about what a step writes */

#endif
