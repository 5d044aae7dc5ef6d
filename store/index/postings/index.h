/* The search index: terms by field, facets and columns of every entry of a replica, written in the
 * same transaction as the entries, so that it is never behind them and never says otherwise.
 *
 * A document is an entry under a number. What an entry says is worked out when it is put and kept
 * as one row; rows are merged into the bitmaps some at a time, at commits. Until then searches
 * read the rows themselves. A generation that is being loaded is indexed as it comes and seen when
 * it is flipped. Nothing of it is signed; it can be made again from the entries at any time.
 *
 * Functions marked [w] write in the transaction that was entered, and do nothing with an index that
 * is NULL or must be made again. Errors are the store's; those of the content indexed are none:
 * what cannot be read is found by its key alone. */
#ifndef FC_STORE_INDEX_POSTINGS_INDEX_H
#define FC_STORE_INDEX_POSTINGS_INDEX_H

#include "store/core/ledger/ledger.h"
#include "store/core/record/entry.h"
#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/observer.h"
#include "store/index/analyser/terms.h"
#include "store/kv/core/kv.h"

enum {
    FC_INDEX_LAYOUT = 38,       /* and extraction; see fc_index_version */
    FC_INDEX_PENDING_MAX = 256, /* rows that searches read before they are merged */
    FC_INDEX_CHANGES_MIN = FC_INDEX_PENDING_MAX + 1, /* that are written together */
    FC_INDEX_PURGES_MAX = 128 * 1024, /* deleted documents, before commits take them out */
    FC_INDEX_HELD_MAX = 16384, /* whose words are gathered while it is made again: to put these in
                                  order is the longest step */
};

struct fc_index;
enum fc_err fc_index_create(struct fc_index **index);
void fc_index_destroy(struct fc_index *index); /* NULL is fine */

/* A fingerprint of all that shapes it: the layout, the facets, the table of concepts, and the
 * libraries that fold and stem words. An index with another one is rebuilt. Nothing of ICU's
 * collation is stored, and bitmaps are stored in Roaring's portable format, so neither counts. */
uint32_t fc_index_version(const struct fc_index *index);

/* The transaction that it writes in from here on; NULL: none is open. */
void fc_index_enter(struct fc_index *index, struct fc_txn *txn);

/* What the replica tells it, each before the row in question changes. [w] */
/* `entry` takes the place of `old` (NULL: there was none). */
enum fc_err fc_index_put(struct fc_index *index, uint32_t generation,
                         const struct fc_entry *old, const struct fc_entry *entry,
                         struct fc_observed_content content);
enum fc_err fc_index_remove(struct fc_index *index, uint32_t generation,
                            const struct fc_entry *old);
/* Gives a stored entry a new document, `*doc`, that also has the facts of this supplement
 * (store/index/postings/supplements.h), which may be empty. The index is complete. */
enum fc_err fc_index_put_assembled(struct fc_index *index, uint32_t generation,
                                   const struct fc_entry *entry, struct fc_span plain,
                                   struct fc_span supplement, uint32_t *doc);
/* Starts a batch of puts and removals in one generation. Each entry changes once, and the index
 * gets no other updates until the batch ends. A large batch is buffered
 * (store/index/postings/index.c): it is incomplete in the index until it is written, and must be
 * discarded on a rollback. A batch begun for another generation before the end joins this one. */
enum fc_err fc_index_changes_begin(struct fc_index *index, uint32_t generation,
                                   size_t count);
enum fc_err fc_index_changes_write(struct fc_index *index);
void fc_index_changes_forget(struct fc_index *index);
/* A generation: made for a load, held by its feed, dropped; its rows about to be deleted. */
enum fc_err fc_index_generation_new(struct fc_index *index, uint32_t generation,
                                    const struct fc_hash *participant);
/* An entry of a large load was staged: what it says is worked out while others come, on all cores.
 * `plain` is its content, empty when it is not here. To be told when the load has ended, whatever
 * became of it. */
enum fc_err fc_index_look_ahead(struct fc_index *index, uint32_t generation,
                                const struct fc_entry *entry, struct fc_span plain);
void fc_index_forget_ahead(struct fc_index *index, uint32_t generation);
/* All entries of a load have come: most are indexed now, outside of what may be taken back, with
 * those of the other loads; `next` gives one generation after another, and 0 at the end. */
enum fc_err fc_index_generation_through(struct fc_index *index,
                                        uint32_t (*next)(void *ctx), void *ctx);
enum fc_err fc_index_generation_keep(struct fc_index *index, uint32_t generation,
                                     const struct fc_ledger *ledger);
enum fc_err fc_index_generation_drop(struct fc_index *index, uint32_t generation);
enum fc_err fc_index_generation_tidy(struct fc_index *index, uint32_t generation,
                                     uint32_t *left);
/* [w] The ledger says something else of who owns a held generation: frozen, contested, no member;
 * or its feed was set aside, or is so no more. */
enum fc_err fc_index_settle(struct fc_index *index, uint32_t generation,
                            const struct fc_ledger *ledger, bool aside);

/* [w] Merges what has waited long enough; everything with `all`. */
enum fc_err fc_index_merge(struct fc_index *index, bool all);
/* [w] Merges all that searches read one by one, and does one step of purging a batch of at
 * most `rows_max` deleted documents. `*more`: work is left. */
enum fc_err fc_index_tidy(struct fc_index *index, uint32_t rows_max, bool *more);
/* [w] The same of rows of generations that are not held yet. */
enum fc_err fc_index_merge_staged(struct fc_index *index);
/* [w] Indexes entries of generations that are being loaded, if there are enough; `next` gives one
 * after another, and 0 at the end. */
enum fc_err fc_index_follow(struct fc_index *index, uint32_t (*next)(void *ctx),
                            void *ctx);

/* Reads what the store holds of it, also back from memory after a transaction was lost. `arrivals`
 * is the replica's arrival index: an index that was last written at another one has missed changes
 * by a program of another version, and is rebuilt. */
enum fc_err fc_index_open(struct fc_index *index, struct fc_txn *txn,
                          uint64_t arrivals);
/* The same of one beside `asked`: being made in its place, or left over. FC_E_MISSING: there is
 * none; with `second` NULL that is all that is looked at. */
enum fc_err fc_index_open_second(struct fc_index *second, const struct fc_index *asked,
                                 struct fc_txn *txn);
/* Before every commit: the arrival index that it will have. NULL is fine. */
void fc_index_reach(struct fc_index *index, uint64_t arrivals);
/* Before a commit that changes it, and after one that succeeded. */
enum fc_err fc_index_write(struct fc_index *index);
bool fc_index_changed(const struct fc_index *index); /* since the last commit; NULL: no */
void fc_index_committed(struct fc_index *index);
/* [w] An empty index for an empty store, or none in place of one that must not be trusted. `epoch`
 * tells it from all others. */
enum fc_err fc_index_reset(struct fc_index *index, uint64_t epoch, bool complete);

#endif
