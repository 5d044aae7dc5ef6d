/* What the merge and bulk loads share: rows that change, gathered document by document and then
 * written in the order of their keys. */
#ifndef FC_STORE_INDEX_POSTINGS_MERGE_PRIV_H
#define FC_STORE_INDEX_POSTINGS_MERGE_PRIV_H

#include "store/index/postings/priv.h"
#include "store/util/hash_table.h"

enum {
    FC_MERGE_ROWS_MAX = FC_DOCS_CHUNK, /* of one pass */
    FC_MERGE_BATCH = 32,               /* items that are looked up together */
};

/* A row that changes: all documents that come to it or go from it. */
struct fc_merge_target {
    uint32_t key;     /* where the key lies in `keys` */
    uint32_t in, out; /* how many; while filling, where the next one goes */
    uint32_t number;  /* of a provider, a facet's value */
    uint32_t last;    /* document that came last + 1 */
    uint8_t tag, key_len;
};
struct fc_merge_doc {                   /* one document */
    uint32_t doc, generation, provider; /* provider: target + 1 */
    uint32_t first, count;              /* its targets, in `items` */
    uint32_t columns[FC_COLUMNS];
    bool in, seen, contested;
    uint8_t kind; /* of the row it came from */
};
struct fc_merge_lookup {
    struct fc_index_key key;
    uint32_t hash;
    uint8_t tag;
};
struct fc_merge {
    struct fc_index *index;
    size_t rows_max;  /* of one pass */
    uint32_t from_doc; /* where gathering starts */
    bool skips_names; /* the caller writes the rows NAME */
    struct fc_merge_target *targets;
    uint32_t count, cap;
    struct fc_hash_table table; /* hash of a key and tag -> index in `targets` */
    struct fc_buf keys, docs;   /* of docs: struct fc_merge_doc */
    uint32_t *items;            /* targets, document by document */
    uint32_t item_count, item_cap;
    struct fc_merge_lookup batch[FC_MERGE_BATCH];
    uint32_t batch_count;
    uint32_t *list;               /* documents by target, those that go before */
    uint32_t *starts;             /* where each target's documents begin in `list` */
    struct fc_merge_order *order; /* the targets by key */
    uint32_t terms_below;         /* in `order`: what fc_merge_write_terms has written */
    uint64_t cost_bytes;          /* of the row that it is writing */
    uint32_t generation;          /* the one read last */
    bool generation_known;
    struct fc_index_generation row;
};

/* [w] Takes deleted documents out, `rows` of them. `*more`: some are left. */
enum fc_err fc_index_merge_purged(struct fc_index *index, uint32_t rows, bool *more);
enum fc_err fc_index_merge_pending(struct fc_index *index); /* [w] all of them */
enum fc_err fc_index_has_purged(struct fc_index *index, bool *any);

/* Notes rows of one kind until the merge is full. */
enum fc_err fc_merge_gather(struct fc_merge *merge, uint8_t kind);
/* What a row says. */
enum fc_err fc_merge_note_row(struct fc_merge *merge, uint32_t doc, struct fc_span row,
                              uint8_t kind);
bool fc_merge_full(const struct fc_merge *merge);
enum fc_err fc_merge_write_all(struct fc_merge *merge);
/* The same in parts: sort, write terms any number of times, then write the rest. Writing terms adds
 * an estimate to `*bytes`, and stops at `bytes_max` or when none are left. */
enum fc_err fc_merge_sort(struct fc_merge *merge);
enum fc_err fc_merge_write_terms(struct fc_merge *merge, uint64_t bytes_max,
                                 uint64_t *bytes);
enum fc_err fc_merge_write_rest(struct fc_merge *merge);
/* Rewrites, where that is worthwhile, the word prefixes of the chunks that the merge has changed,
 * and of the last full one. */
enum fc_err fc_merge_settle_prefixes(const struct fc_merge *merge);
/* `docs` by number. */
enum fc_err fc_merge_write_facet_columns(struct fc_merge *merge,
                                         const struct fc_merge_doc *docs, size_t count);
void fc_merge_forget(struct fc_merge *merge); /* what was gathered */
void fc_merge_finish(struct fc_merge *merge);

#endif
