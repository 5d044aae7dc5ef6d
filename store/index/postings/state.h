/* An index's state in memory, for searches and for the layers that keep rows in its table. */
#ifndef FC_STORE_INDEX_POSTINGS_STATE_H
#define FC_STORE_INDEX_POSTINGS_STATE_H

#include "store/index/postings/index.h"
#include "store/kv/core/prefix_view.h"

/* The table has room for two: one as its rows are described above, and one on its other side,
 * behind this byte. While one is asked the other may be made, to take its place. */
enum { FC_INDEX_OTHER_SIDE = 0x80 };
enum fc_index_role {
    FC_INDEX_ASKED,   /* as soon as it is whole; only a whole one is on the other side */
    FC_INDEX_NEXT,    /* made beside that one */
    FC_INDEX_RETIRED, /* was asked; what is left of it is being cleared */
};

struct fc_index {
    struct fc_txn *whole; /* the replica's open write transaction, or NULL */
    struct fc_txn *txn;   /* the same, as this index sees it */
    struct fc_kv_prefix_view side;
    bool other_side;
    enum fc_index_role role;
    struct fc_analyser *analyser;
    bool stale;        /* must be made again: not kept up, not asked */
    bool filling;      /* that has begun (fc_index_fill): kept up, not asked */
    bool changed;      /* what row INFO keeps, since the last commit */
    uint32_t version;  /* fc_index_version */
    uint64_t arrivals; /* of the replica, when row INFO was written */
    uint64_t epoch;
    uint32_t next_doc;
    uint32_t pending, purges; /* rows PENDING, PURGED, or more */
    uint32_t staged;          /* rows STAGED and entries not indexed yet, about */
    uint32_t languages;       /* a bit for those of fc_stem that documents' words are stemmed in */
    uint64_t part_changes;    /* counts changes to parts of entries; not stored */
    /* While it is filling: */
    uint32_t filled_below;       /* generations below are through: where to look on */
    uint32_t held_from, held_to; /* documents whose words are still to be written; of one chunk */
    void *filler; /* what has them (store/index/postings/rebuild_batches.c), or NULL */
    void (*filler_destroy)(void *filler);
    bool filler_ahead; /* of what is committed */
    struct fc_preanalysis
        *early; /* store/index/analyser/preanalysis.h: while there is a large load, or NULL */
    struct fc_changes *changes; /* store/index/postings/index.c: while many come at once, or NULL */
    bool postpones;             /* store/index/postings/postponed.h */
    struct fc_buf postponed;    /* the entries that wait for the commit */
    uint32_t changes_min;       /* FC_INDEX_CHANGES_MIN; less, for tests */
    uint32_t purges_max;        /* FC_INDEX_PURGES_MAX; the same */
    uint32_t purge_from;        /* the document at which a commit goes on purging */
    uint32_t held_max;          /* of them: FC_INDEX_HELD_MAX; less, for tests */
    uint32_t word_prefixes_after; /* FC_WORD_PREFIXES_AFTER; less, for tests */
    uint32_t purge_step_bytes;    /* FC_PURGE_STEP_BYTES; less, for tests */
    struct fc_merge *purging;     /* see store/index/postings/purge_steps.c; or NULL */
    struct fc_buf value;
};

/* A transaction of the store as this index sees it; `side` lasts as long as that is used. */
static inline struct fc_txn *fc_index_view(const struct fc_index *index, struct fc_txn *txn,
                                           struct fc_kv_prefix_view *side)
{
    return txn && index->other_side
               ? fc_kv_prefix_view(side, txn, FC_TABLE_INDEX, FC_INDEX_OTHER_SIDE)
               : txn;
}
/* There is none, or it is not kept up. */
static inline bool fc_index_idle(const struct fc_index *index)
{
    return !index || index->stale;
}

#endif
