/* The rows of table INDEX: their kinds and keys, and how to read them. */
#ifndef FC_STORE_INDEX_POSTINGS_ROWS_H
#define FC_STORE_INDEX_POSTINGS_ROWS_H

#include "store/index/analyser/analyser.h"
#include "store/index/postings/docs.h"
#include "store/index/postings/index.h"

/* Rows of table INDEX by the first byte of their keys. Numbers that follow are big-endian. */
enum fc_index_row {
    FC_INDEX_INFO = 'I',       /* -> version, epoch, next document, rows waiting, how whole it is,
                                  languages, arrival index */
    FC_INDEX_GENERATION = 'A', /* generation -> participant, state, contested, greatest version
                                  seen, last entry indexed while it is loaded or filled */
    FC_INDEX_ENTRY = 'K',      /* generation, H(key) -> document */
    FC_INDEX_DOCS = 'D',    /* page -> of FC_DOC_PAGE documents generation, H(key), folded name */
    FC_INDEX_PENDING = 'F', /* document -> its terms: held, waits to be merged */
    FC_INDEX_STAGED = 'S',  /* document -> the same of a generation that is being loaded */
    FC_INDEX_PURGED = 'X',  /* document -> its terms as they were: waits to be taken out */
    FC_INDEX_FACET = 'B',   /* facet, chunk, value -> documents */
    FC_INDEX_MERGED = 'G',  /* generation, chunk -> documents */
    FC_INDEX_SET = 'L',     /* enum fc_docs_set, chunk -> documents */
    FC_INDEX_DAYS = 'C', /* enum fc_column, page -> a number for each of FC_COLUMN_PAGE documents */
    FC_INDEX_FACET_COLUMNS = 'T', /* page -> see store/index/postings/facet_columns.h */
    FC_INDEX_VALUE = 'Y', /* facet, value -> its number, how many rows FACET have it; of bitmaps */
    FC_INDEX_VALUE_NUMBER = 'Z',    /* facet, number -> the value */
    FC_INDEX_PREFIXES = 'H',        /* see store/index/postings/word_prefixes.h */
    FC_INDEX_VERDICTS = 'J',        /* see store/index/postings/verdict_rows.h */
    FC_INDEX_SUPPLEMENT = 'O',      /* see store/index/postings/supplements.h */
    FC_INDEX_PARTS = 'Q',           /* see store/index/postings/part_rows.h */
    FC_INDEX_OFFERS = 'E',          /* see store/derived/offers/rows.h */
    FC_INDEX_ARRIVED = 'M',         /* see store/search/views/arrival.c */
    FC_INDEX_PROVIDER_NUMBER = 'V', /* number -> a provider */
    FC_INDEX_PROVIDER = 'U',     /* hash of a provider -> its number, how many documents have it */
    FC_INDEX_NAME = 'N',         /* folded name, document -> nothing */
    FC_INDEX_WRITTEN_NAME = 'W', /* document -> its name, where the folded one is less */
    FC_INDEX_TAILS = 'R',        /* see store/index/postings/tails.h */
    FC_INDEX_WORDS = 'o',    /* term -> how many rows POSTINGS have it, and where: the dictionary */
    FC_INDEX_POSTINGS = 'p', /* chunk, tier, term -> documents; these two last: loads append */
};
enum { FC_COLUMN_PAGE = 480 }; /* see store/index/postings/column_pages.h */

enum fc_docs_set { FC_SET_SEEN, FC_SET_CONTESTED };

enum fc_generation_state { FC_GENERATION_STAGED, FC_GENERATION_HELD, FC_GENERATION_DROPPED };
struct fc_index_generation {
    struct fc_hash participant;
    enum fc_generation_state state;
    bool contested;
    bool filling;        /* held while the index is made again, and not all of it is indexed yet */
    fc_version seen_max; /* later ones a freeze hides */
    struct fc_hash upto; /* while staged or filling: entries above are not indexed yet */
};

static inline bool fc_index_seen(const struct fc_index_generation *generation, fc_version version)
{
    return generation->state == FC_GENERATION_HELD && version <= generation->seen_max;
}

struct fc_index_key {
    size_t len;
    uint8_t b[FC_KV_KEY_BYTES_MAX];
};
static inline struct fc_span fc_index_span(const struct fc_index_key *key)
{
    return fc_span(key->b, key->len);
}
struct fc_index_key fc_index_key_doc(uint8_t kind, uint32_t doc); /* of those with one number */
struct fc_index_key fc_index_key_entry(uint32_t generation, const struct fc_hash *key_hash);
/* A row of postings, or with a facet's tag of that. */
struct fc_index_key fc_index_key_item(uint8_t tag, uint32_t chunk, struct fc_span bytes);
/* The same, written in its place: a merge makes hundreds for each document. */
void fc_index_key_item_at(struct fc_index_key *key, uint8_t tag, uint32_t chunk,
                          struct fc_span bytes);
struct fc_index_key fc_index_key_generation(uint32_t generation, uint32_t chunk);
struct fc_index_key fc_index_key_set(enum fc_docs_set set, uint32_t chunk);
struct fc_index_key fc_index_key_column(enum fc_column column, uint32_t page);
struct fc_index_key fc_index_key_word(struct fc_span term);
struct fc_index_key fc_index_key_provider(struct fc_span provider);
struct fc_index_key fc_index_key_name(struct fc_span name, uint32_t doc);

/* FC_E_MISSING for `get` alone. */
FC_MUST_USE enum fc_err fc_index_row_get(struct fc_txn *txn, const struct fc_index_key *key,
                                         struct fc_span *row);
FC_MUST_USE enum fc_err fc_index_row_put(struct fc_index *index, const struct fc_index_key *key,
                                         struct fc_span row);
FC_MUST_USE enum fc_err fc_index_row_del(struct fc_index *index, const struct fc_index_key *key);
FC_MUST_USE enum fc_err fc_index_generation_parse(struct fc_span row,
                                                  struct fc_index_generation *out);
FC_MUST_USE enum fc_err fc_index_generation_get(struct fc_txn *txn, uint32_t generation,
                                                struct fc_index_generation *out);

/* What the ledger says of a participant's entries. */
void fc_index_judge(const struct fc_ledger *ledger, bool aside, struct fc_index_generation *row);
struct fc_index_doc {
    uint32_t generation;
    struct fc_hash key_hash;
    struct fc_span name;
    bool written; /* there is more of the name, in a row WRITTEN_NAME */
};
/* Documents lie side by side, so that a page is found among few and a document without a search.
 * The row of a page with few documents is sparse: it has only their slots, each after its place. */
enum { FC_DOC_PAGE = 59, FC_DOC_PAGE_BYTES = 4071 }; /* what fits a page of the store */
struct fc_index_key fc_index_key_page(uint32_t doc);
/* One of a page, whose row is borrowed. FC_E_MISSING, FC_E_CORRUPT. */
FC_MUST_USE enum fc_err fc_index_doc_parse(struct fc_span row, uint32_t doc,
                                           struct fc_index_doc *out);
void fc_index_doc_prefetch(struct fc_span row, uint32_t doc);

FC_MUST_USE enum fc_err fc_index_doc_get(struct fc_txn *txn, uint32_t doc,
                                         struct fc_index_doc *out);
FC_MUST_USE enum fc_err fc_index_doc_find(struct fc_txn *txn, uint32_t generation,
                                          const struct fc_hash *key_hash, uint32_t *doc);

/* Adds a row's documents to `docs`; nothing when there is no such row. */
FC_MUST_USE enum fc_err fc_index_docs_get(struct fc_txn *txn, const struct fc_index_key *key,
                                          uint32_t chunk, struct fc_docs *docs);

/* Puts documents of one chunk, one at least, into a row, or takes them out. */
FC_MUST_USE enum fc_err fc_index_docs_patch(struct fc_index *index, const struct fc_index_key *key,
                                            const uint32_t *docs, size_t count, bool on);

/* Adds the documents of all chunks under `prefix`, whose keys end in a chunk. */
FC_MUST_USE enum fc_err fc_index_docs_read(struct fc_kv_cursor *cursor, struct fc_span prefix,
                                           struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_index_docs_all(struct fc_txn *txn, struct fc_span prefix,
                                          struct fc_docs *docs);

/* Where a word's rows are, so that they are not looked for elsewhere. What was there once may still
 * be named while any row has the word. */
struct fc_word_places {
    uint32_t rows;
    uint8_t tiers;   /* a bit each */
    uint64_t chunks; /* a bit for those with the same last six bits */
};
static inline uint64_t fc_word_chunk(uint32_t chunk)
{
    return 1ull << (chunk & 63);
}
FC_MUST_USE enum fc_err fc_word_places_parse(struct fc_span row, struct fc_word_places *out);
FC_MUST_USE enum fc_err fc_word_places_get(struct fc_txn *txn, struct fc_span word,
                                           struct fc_word_places *out);

#endif
