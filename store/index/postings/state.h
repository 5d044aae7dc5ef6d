/* The in-memory state of an index, for searches and for the modules that keep rows in its table. */
#ifndef FC_STORE_INDEX_POSTINGS_STATE_H
#define FC_STORE_INDEX_POSTINGS_STATE_H

#include "store/index/postings/index.h"
#include "store/kv/core/prefix_view.h"

/* The table can hold two indexes, so that one serves queries while its replacement is built. One
 * uses the keys of rows.h as they are. The index on the "other side" prefixes them with this
 * byte. */
enum { FC_INDEX_OTHER_SIDE = 0x80 };

enum fc_index_role {
    /* The active index, which is queried once it is complete. On the other side it is always
     * complete. */
    FC_INDEX_ASKED,
    FC_INDEX_NEXT,    /* being built to replace the active index */
    FC_INDEX_RETIRED, /* was replaced, and is being cleared */
};

struct fc_index {
    struct fc_txn *whole;          /* the replica's open write transaction, or NULL */
    struct fc_txn *txn;            /* that transaction through fc_index_view */
    struct fc_kv_prefix_view side; /* backs `txn` if `other_side` is set */
    bool other_side;               /* keys start with FC_INDEX_OTHER_SIDE */
    enum fc_index_role role;
    struct fc_analyser *analyser;

    bool stale;               /* needs a rebuild; neither updated nor queried */
    bool filling;             /* being rebuilt by fc_index_fill; updated, but not queried */
    bool changed;             /* the INFO row must be written at the next commit */
    uint32_t version;         /* see fc_index_version */
    uint64_t arrivals;        /* the position of the replica's arrival log in the INFO row */
    uint64_t epoch;           /* distinguishes this build of the index from all others */
    uint32_t next_doc;        /* the next unused document number */
    uint32_t pending, purges; /* upper bounds on the numbers of PENDING and PURGED rows */
    uint32_t staged;          /* an estimate of the STAGED rows plus the entries not yet indexed */
    uint32_t languages;       /* one bit per fc_stem language that the documents use */
    uint64_t part_changes;    /* counts changes to parts of entries; not stored */

    /* The state of a rebuild (store/index/postings/rebuild_batches.c). */
    uint32_t filled_below; /* all lower generations are fully indexed */
    /* The range of documents, within one chunk, whose words are buffered and not yet written. */
    uint32_t held_from, held_to;
    void *filler; /* owns those buffers; may be NULL */
    void (*filler_destroy)(void *filler);
    bool filler_ahead; /* `filler` has advanced since the last commit */

    /* Entries analysed in advance during a large full sync, or NULL
     * (store/index/analyser/preanalysis.h). */
    struct fc_preanalysis *early;
    struct fc_changes *changes; /* buffers a large batch of changes (index.c), or NULL */
    bool postpones;             /* indexing is postponed to the commit (postponed.h) */
    struct fc_buf postponed;    /* the entries that wait for the commit */

    /* Tests may lower the members that have a default. */
    uint32_t changes_min;         /* default: FC_INDEX_CHANGES_MIN */
    uint32_t purges_max;          /* default: FC_INDEX_PURGES_MAX */
    uint32_t purge_from;          /* the document at which the next commit resumes purging */
    uint32_t held_max;            /* limits buffered documents; default: FC_INDEX_HELD_MAX */
    uint32_t word_prefixes_after; /* default: FC_WORD_PREFIXES_AFTER */
    uint32_t purge_step_bytes;    /* default: FC_PURGE_STEP_BYTES */
    struct fc_merge *purging;     /* the batch that purge_steps.c is purging, or NULL */
    struct fc_buf value;          /* scratch space for encoding a row */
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
