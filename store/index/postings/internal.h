/* Declarations that are private to store/index/postings, grouped by the file that defines them.
 *
 * A document is an indexed entry, and is identified by a number (`doc`). Its terms are the words
 * and values that it is found by, encoded as in terms.h. Names in capitals, such as NAME and ENTRY,
 * are the kinds of index rows in rows.h. A generation is one stored copy of a feed. It is "staged"
 * while a full sync fetches it, and "filling" while a rebuild has yet to index some of its
 * entries. */
#ifndef FC_STORE_INDEX_POSTINGS_INTERNAL_H
#define FC_STORE_INDEX_POSTINGS_INTERNAL_H

#include "store/index/analyser/read_ahead.h"
#include "store/index/postings/priv.h"

/* -- held_names.c ------------------------------------------------------------------------------ */

/* A NAME row finds a document by its name. A rebuild collects the keys of these rows here, so that
 * it can write them in sorted order. A zeroed struct is empty. */
struct fc_held_names {
    struct fc_buf keys;
    size_t written; /* the number of keys written so far */
};

void fc_held_names_finish(struct fc_held_names *names);

/* Finds the name among a document's encoded terms, and buffers its row. Returns FC_E_NOMEM on
 * failure. */
enum fc_err fc_held_names_add(struct fc_held_names *names, uint32_t doc, struct fc_span terms);
void fc_held_names_sort(struct fc_held_names *names);

/* Writes up to `rows_max` rows. Sets `*more` if rows remain, and otherwise empties `names`. Needs
 * the write transaction. */
enum fc_err fc_held_names_write(struct fc_held_names *names, struct fc_index *index,
                                uint32_t rows_max, bool *more);

/* -- bulk.c ------------------------------------------------------------------------------------ */

/* A bulk writer buffers many documents, so that it writes each index row once. */
struct fc_bulk;
enum fc_err fc_bulk_create(struct fc_index *index, struct fc_bulk **bulk);
void fc_bulk_destroy(struct fc_bulk *bulk); /* NULL is fine */

/* Buffers up to `max` entries of a staged or filling generation that are not indexed yet. Stops
 * early if the buffer is full, or if no entry is left, which sets `*done`. Follow it with
 * fc_bulk_write. */
enum fc_err fc_bulk_add(struct fc_bulk *bulk, uint32_t generation, uint32_t max, uint32_t *added,
                        bool *done);

/* Collects one entry as the next document, unless it is being deleted. Write when the buffer is
 * full. */
enum fc_err fc_bulk_put(struct fc_bulk *bulk, struct fc_team_entry entry);
/* Writes everything that is buffered to the index. */
enum fc_err fc_bulk_write(struct fc_bulk *bulk);

/* Switches to rebuild mode. A rebuild spans many transactions, and should not rewrite the rows of
 * common words in each. Words and names therefore stay in the buffer until it is full, while
 * everything else is written in every transaction.
 *
 * The writer takes analysed entries from `ahead` and buffers the names in `names`. Both must
 * outlive `bulk`. */
void fc_bulk_for_rebuild(struct fc_bulk *bulk, struct fc_read_ahead *ahead,
                         struct fc_held_names *names);
bool fc_bulk_full(const struct fc_bulk *bulk);
/* In rebuild mode, writes what is buffered except for the words and names. */
enum fc_err fc_bulk_write_documents(struct fc_bulk *bulk);

/* Sorts the words. It does not use the index, so it may run on another thread. */
enum fc_err fc_bulk_words_begin(struct fc_bulk *bulk, struct fc_stemmer *stemmer);
/* Writes up to `words_max` of the sorted words, and sets `*more` if some remain. */
enum fc_err fc_bulk_words_write(struct fc_bulk *bulk, uint32_t words_max, bool *more);

/* Restores a rebuild's buffers after a restart or an abort has lost them. It buffers the words and
 * names of up to `max` documents, starting at number `*doc` and stopping before `end`, and advances
 * `*doc` past them. */
enum fc_err fc_bulk_recall(struct fc_bulk *bulk, uint32_t *doc, uint32_t end, uint32_t max);

/* -- doc_pages.c ------------------------------------------------------------------------------- */

/* A page is one row that maps FC_DOC_PAGE consecutive document numbers to their entries. This
 * struct holds the page that is being edited. In a zeroed struct no page is open. The functions
 * below need the write transaction. */
struct fc_doc_pages {
    /* `is_stored` says whether the open page already has a row in the store. */
    bool open, is_stored;
    uint32_t number;
    uint8_t page[FC_DOC_PAGE_BYTES];
};

/* Adds a document with these encoded terms. */
enum fc_err fc_doc_pages_add(struct fc_doc_pages *pages, struct fc_index *index,
                             uint32_t generation, uint32_t doc, const struct fc_hash *key_hash,
                             struct fc_span terms);

/* Removes a document, except for its ENTRY row, which is left to the caller. */
enum fc_err fc_doc_pages_remove(struct fc_doc_pages *pages, struct fc_index *index, uint32_t doc);

/* Writes the open page. Call it within the transaction, before anything else reads or writes
 * documents. */
enum fc_err fc_doc_pages_close(struct fc_doc_pages *pages, struct fc_index *index);

/* -- rebuild_batches.c ------------------------------------------------------------------------- */

/* The index is rebuilt in steps, also called batches, of one transaction each. The old rows are
 * cleared, the existing feeds and full syncs are registered, and then their entries are indexed,
 * which is called filling. Searches do not use the index until it is complete, but may use an older
 * one meanwhile (store/index/postings/observer.h). */

/* The limits of one batch. */
struct fc_fill_step {
    /* The remaining budget, counted down in units of about the work that one entry takes. */
    uint32_t entries;
    /* If set, this is called between short slices of work, and ends the batch by returning
     * false. */
    bool (*has_time)(void *ctx);
    void *ctx;
    bool begun; /* the first slice has started */
};

/* Deletes a batch of the index's rows, and sets `*more` if rows remain. This function and the next
 * four need the write transaction. */
enum fc_err fc_index_clear(struct fc_index *index, struct fc_fill_step *step, bool *more);

/* Begins to fill an index that has been cleared. `epoch` is a number that tells this index from all
 * others. The caller must register all generations in the same transaction, with the next two
 * functions. */
enum fc_err fc_index_fill_begin(struct fc_index *index, uint64_t epoch);

/* Registers a feed's current generation. `aside` says that the feed is set aside, and so hidden. */
enum fc_err fc_index_fill_feed(struct fc_index *index, uint32_t generation,
                               const struct fc_hash *participant, const struct fc_ledger *ledger,
                               bool aside);

/* Registers the generation of a full sync that has staged `entries` entries so far. */
enum fc_err fc_index_fill_load(struct fc_index *index, uint32_t generation,
                               const struct fc_hash *participant, uint64_t entries);

/* Indexes the next entries; index->filling is set if there are more. */
enum fc_err fc_index_fill(struct fc_index *index, struct fc_fill_step *step);

/* Whether the rebuild has nothing to write because another thread is still sorting the buffered
 * words. That happens only after a batch whose `has_time` was set. Needs no transaction. */
bool fc_index_fill_waits(const struct fc_index *index);

/* -- purge_rows.c ------------------------------------------------------------------------------ */

/* A deleted document waits in a PURGED row until it is purged, that is, removed from the rows of
 * all its terms. The PURGED row holds either those terms, or the entry and its content, which are
 * then analysed at the purge.
 *
 * Returns whether the second form may be used for the deleted entry `old`. Such rows are kept few
 * and small, because a single thread analyses them. */
bool fc_purge_row_fits(const struct fc_index *index, const struct fc_entry *old);

/* Queues a document for purging like fc_index_purge_later, but stores its entry and content instead
 * of its terms. Overwrites `scratch`. Needs the write transaction. */
enum fc_err fc_purge_row_put(struct fc_index *index, uint32_t generation, uint32_t doc,
                             const struct fc_entry *old, struct fc_span frame,
                             struct fc_buf *scratch);

/* Replaces `*row`, a PURGED row of either form, with its terms. They are valid until the index's
 * analyser is used again. Returns FC_E_CORRUPT or FC_E_NOMEM on failure. */
enum fc_err fc_purge_row_terms(struct fc_index *index, struct fc_span *row);

/* -- purge_steps.c ----------------------------------------------------------------------------- */

enum { FC_PURGE_STEP_BYTES = 4 * 1024 * 1024 }; /* the approximate output of one step */

#endif
