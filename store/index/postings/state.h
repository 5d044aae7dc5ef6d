/* The in-memory state of a search index. Names in capitals, such as PENDING, are the kinds of rows
 * in rows.h. A document is an indexed entry, and has a number. The members that must survive a
 * restart are stored in the INFO row (metadata.c).
 *
 * The state serves four jobs:
 *
 * - Merging adds new documents, which wait in PENDING rows, to the row of each of their terms.
 * - Purging removes deleted documents, which wait in PURGED rows, from the rows of their terms.
 * - A full sync stages a feed's entries, which are then indexed in large batches.
 * - A rebuild clears the index and "fills" it again from all entries, over many transactions. */
#ifndef FC_STORE_INDEX_POSTINGS_STATE_H
#define FC_STORE_INDEX_POSTINGS_STATE_H

#include "store/index/postings/index.h"
#include "store/kv/core/prefix_view.h"

/* The table can hold two indexes, so that one serves queries while its replacement is built. One
 * uses the keys of rows.h as they are. The index on the "other side" prefixes them with this
 * byte. */
enum { FC_INDEX_OTHER_SIDE = 0x80 };

enum fc_index_role {
    /* The active index, which is queried once it is complete. An active index is rebuilt in place
     * only with plain keys, so one with prefixed keys is always complete. */
    FC_INDEX_ACTIVE,
    FC_INDEX_NEXT,    /* being built to replace the active index */
    FC_INDEX_RETIRED, /* was replaced, and is being cleared */
};

struct fc_index {
    struct fc_txn *whole;          /* the replica's open write transaction, or NULL */
    struct fc_txn *txn;            /* `whole`, adding this index's key prefix if any */
    struct fc_kv_prefix_view side; /* backs `txn` if `other_side` is set */
    bool other_side;               /* keys start with FC_INDEX_OTHER_SIDE */
    enum fc_index_role role;
    struct fc_analyser *analyser;
    bool is_private; /* it belongs to a view of restricted offers */

    bool stale;       /* needs a rebuild; neither updated nor queried */
    bool filling;     /* being rebuilt by fc_index_fill; updated, but not queried */
    bool changed;     /* the INFO row must be written at the next commit */
    uint32_t version; /* see fc_index_version */
    /* The position of the replica's arrival log, which rises as the replica accepts changes. If the
     * stored value differs from the replica's, the index has missed changes. */
    uint64_t arrivals;
    uint64_t epoch;    /* distinguishes this build of the index from all others */
    uint32_t next_doc; /* the next unused document number */
    /* Upper bounds on the number of new documents that wait to be merged into the index (PENDING
     * rows), and of deleted ones that wait to be removed from it (PURGED rows). */
    uint32_t pending, purges;
    /* An estimate of the entries that running full syncs have stored, and that are not merged or
     * not even indexed yet. */
    uint32_t staged;
    uint32_t languages;    /* one bit per fc_stem language that the documents use */
    uint64_t part_changes; /* counts changes to large datasets' parts; not stored */

    /* The state of a rebuild (store/index/postings/rebuild_batches.c). */
    uint32_t filled_below; /* the generations below this one are fully indexed */
    /* The range of documents, within one chunk, whose words are buffered and not yet written. */
    uint32_t held_from, held_to;
    /* The rebuild's working state (struct filler), which owns the buffered words. It may be
     * NULL. */
    void *filler;
    void (*filler_destroy)(void *filler);
    /* `filler` has advanced since the last commit, so an abort must discard it. */
    bool filler_ahead;

    /* Entries analysed in advance during a large full sync, or NULL
     * (store/index/analyser/preanalysis.h). */
    struct fc_preanalysis *early;
    struct fc_changes *changes; /* buffers a large batch of changes (index.c), or NULL */
    bool postpones;             /* indexing is postponed to the commit (postponed.h) */
    struct fc_buf postponed;    /* the entries that wait for the commit */

    /* A batch with at least this many changes is buffered in `changes`; FC_INDEX_CHANGES_MIN by
     * default. This limit and those below are members so that tests can lower them. */
    uint32_t changes_min; /* default: FC_INDEX_CHANGES_MIN */
    /* How many deleted documents may wait before commits purge them; FC_INDEX_PURGES_MAX by
     * default. */
    uint32_t purges_max;
    uint32_t purge_from; /* the document at which the next commit resumes purging */
    /* Limits the documents whose words a rebuild buffers; FC_INDEX_HELD_MAX by default. */
    uint32_t held_max;
    /* How many documents are merged before the index of word prefixes is rewritten;
     * FC_WORD_PREFIXES_AFTER by default. */
    uint32_t word_prefixes_after;
    /* About how much one step of purging writes; FC_PURGE_STEP_BYTES by default. */
    uint32_t purge_step_bytes;
    struct fc_merge *purging; /* the batch that purge_steps.c is purging, or NULL */
    struct fc_buf value;      /* scratch space for encoding a row */
};

/* Returns a view of `txn` that adds the index's key prefix, if it has one. `side` must outlive the
 * result. */
static inline struct fc_txn *fc_index_view(const struct fc_index *index, struct fc_txn *txn,
                                           struct fc_kv_prefix_view *side)
{
    return txn && index->other_side
               ? fc_kv_prefix_view(side, txn, FC_TABLE_INDEX, FC_INDEX_OTHER_SIDE)
               : txn;
}

/* Whether updates are skipped, because the index is absent or stale. */
static inline bool fc_index_idle(const struct fc_index *index)
{
    return !index || index->stale;
}

#endif
