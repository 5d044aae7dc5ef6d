/* The rows of the search index, in FC_TABLE_INDEX: their kinds and keys, and how to read and write
 * them. These terms are used:
 *
 * - A document is an indexed entry. It is identified by a number.
 * - A chunk is a range of 65,536 document numbers. A set of documents has one row for each chunk.
 * - A page is a shorter range of document numbers, whose data share one row. Its size depends on
 *   the kind of row.
 * - A generation is one stored copy of a feed.
 * - A term is a word or value that a document is found by. A tier is the field that a word occurs
 *   in, such as the name or the keywords. A facet is an attribute to filter by, such as the
 *   licence.
 *
 * A new document's terms are first stored together in a PENDING row. Later they are merged: the
 * document is added to the POSTINGS or FACET row of each term. Likewise a deleted document first
 * gets a PURGED row, and is later purged, which removes it from those rows.
 *
 * Spans in results are borrowed from the store. Functions that take a `struct fc_index` need the
 * write transaction. */
#ifndef FC_STORE_INDEX_POSTINGS_ROWS_H
#define FC_STORE_INDEX_POSTINGS_ROWS_H

#include "store/index/analyser/analyser.h"
#include "store/index/postings/docs.h"
#include "store/index/postings/index.h"

/* The first byte of a row's key. Each comment gives "rest of the key -> value". Numbers in keys are
 * big-endian. */
enum fc_index_row {
    /* (nothing) -> the index's metadata; see store/index/postings/metadata.c */
    FC_INDEX_INFO = 'I',
    /* generation -> struct fc_index_generation */
    FC_INDEX_GENERATION = 'A',
    FC_INDEX_ENTRY = 'K',   /* generation, H(key) -> document */
    FC_INDEX_DOCS = 'D',    /* page -> FC_DOC_PAGE times struct fc_index_doc */
    FC_INDEX_PENDING = 'F', /* document -> its terms, until they are merged */
    FC_INDEX_STAGED = 'S',  /* like PENDING, for a generation in a full sync */
    /* document -> its terms; for a deleted document that has yet to be purged */
    FC_INDEX_PURGED = 'X',
    FC_INDEX_FACET = 'B',  /* facet, chunk, value -> documents */
    FC_INDEX_MERGED = 'G', /* generation, chunk -> its merged documents */
    FC_INDEX_SET = 'L',    /* enum fc_docs_set, chunk -> documents */
    /* enum fc_column, page -> a number for each document. Despite the name, these rows hold all
     * numeric columns: dates, coordinates, prices and hashes. */
    FC_INDEX_DAYS = 'C',
    FC_INDEX_FACET_COLUMNS = 'T',   /* page -> see store/index/postings/facet_columns.h */
    FC_INDEX_VALUE = 'Y',           /* facet, value -> its number, count of its FACET rows */
    FC_INDEX_VALUE_NUMBER = 'Z',    /* facet, number -> the value */
    FC_INDEX_PREFIXES = 'H',        /* see store/index/postings/word_prefixes.h */
    FC_INDEX_VERDICTS = 'J',        /* see store/index/postings/verdict_rows.h */
    FC_INDEX_SUPPLEMENT = 'O',      /* see store/index/postings/supplements.h */
    FC_INDEX_PARTS = 'Q',           /* see store/index/postings/part_rows.h */
    FC_INDEX_OFFERS = 'E',          /* see store/derived/offers/tables/rows.h */
    FC_INDEX_ARRIVED = 'M',         /* see store/search/views/arrival.c */
    FC_INDEX_PROVIDER_NUMBER = 'V', /* number -> a provider */
    FC_INDEX_PROVIDER = 'U',        /* H(provider) -> its number, count of its documents */
    FC_INDEX_NAME = 'N',            /* folded name, document -> nothing */
    FC_INDEX_WRITTEN_NAME = 'W',    /* document -> its name, if the folded one loses detail */
    FC_INDEX_TAILS = 'R',           /* see store/index/postings/tails.h */
    /* The last two kinds sort after all others, so that a full sync can append their rows. */
    FC_INDEX_WORDS = 'o',    /* term -> struct fc_word_places; the dictionary */
    FC_INDEX_POSTINGS = 'p', /* chunk, tier, term -> documents */
};

/* The number of documents in a page of a DAYS row (store/index/postings/column_pages.h). */
enum { FC_COLUMN_PAGE = 480 };

/* The sets in SET rows. FC_SET_SEEN has the visible documents, which searches may return.
 * FC_SET_CONTESTED has those that are marked as contested. */
enum fc_docs_set { FC_SET_SEEN, FC_SET_CONTESTED };

/* A generation is STAGED during its full sync, HELD while it is its feed's current copy, and
 * DROPPED until it is purged. */
enum fc_generation_state { FC_GENERATION_STAGED, FC_GENERATION_HELD, FC_GENERATION_DROPPED };

struct fc_index_generation {
    struct fc_hash participant;
    enum fc_generation_state state;
    bool contested;
    bool filling;        /* a rebuild has not yet indexed all its entries */
    fc_version seen_max; /* the highest version whose entries are visible */
    struct fc_hash upto; /* while staged or filling: the last key hash that is indexed */
};

/* Whether the generation's entries of this version are visible. */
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

/* Returns the key for any kind of row that is keyed by one number: a document, page or
 * generation. */
struct fc_index_key fc_index_key_doc(uint8_t kind, uint32_t doc);
struct fc_index_key fc_index_key_entry(uint32_t generation, const struct fc_hash *key_hash);

/* Returns the key of the row that lists a term's documents in one chunk. `tag` and `bytes` are the
 * term as terms.h encodes it. A word has a POSTINGS row, and a facet's value a FACET row. */
struct fc_index_key fc_index_key_item(uint8_t tag, uint32_t chunk, struct fc_span bytes);

/* Like fc_index_key_item, but avoids copying the key: a merge makes hundreds for each document. */
void fc_index_key_item_at(struct fc_index_key *key, uint8_t tag, uint32_t chunk,
                          struct fc_span bytes);

/* Returns the key of a MERGED row. */
struct fc_index_key fc_index_key_generation(uint32_t generation, uint32_t chunk);
struct fc_index_key fc_index_key_set(enum fc_docs_set set, uint32_t chunk);
struct fc_index_key fc_index_key_column(enum fc_column column, uint32_t page);
struct fc_index_key fc_index_key_word(struct fc_span term);
struct fc_index_key fc_index_key_provider(struct fc_span provider);
struct fc_index_key fc_index_key_name(struct fc_span name, uint32_t doc);

/* Returns FC_E_MISSING if there is no such row. */
enum fc_err fc_index_row_get(struct fc_txn *txn, const struct fc_index_key *key,
                             struct fc_span *row);
enum fc_err fc_index_row_put(struct fc_index *index, const struct fc_index_key *key,
                             struct fc_span row);

/* Succeeds even if there is no such row. */
enum fc_err fc_index_row_del(struct fc_index *index, const struct fc_index_key *key);
enum fc_err fc_index_generation_parse(struct fc_span row, struct fc_index_generation *out);
enum fc_err fc_index_generation_get(struct fc_txn *txn, uint32_t generation,
                                    struct fc_index_generation *out);

/* Sets `contested` and `seen_max` in `row` from the participant's standing in the ledger. `aside`
 * says that the feed is set aside, which hides all its entries. */
void fc_index_judge(const struct fc_ledger *ledger, bool aside, struct fc_index_generation *row);

/* A document's slot in a DOCS row. */
struct fc_index_doc {
    uint32_t generation;
    struct fc_hash key_hash;
    struct fc_span name; /* folded, and at most FC_INDEX_NAME_BYTES long */
    bool written;        /* a WRITTEN_NAME row has more of the name */
};

/* A DOCS row is an array of FC_DOC_PAGE slots of 69 bytes each, which is as many as fit into 4 KiB
 * of the store's file. A document's number gives both its row and its slot. A row with few
 * documents is sparse: it has only their slots, each preceded by its position. */
enum { FC_DOC_PAGE = 59, FC_DOC_PAGE_BYTES = 4071 };

/* Returns the key of the DOCS row that holds `doc`. */
struct fc_index_key fc_index_key_page(uint32_t doc);

/* Reads a document from its DOCS row, into which `out->name` points. Returns FC_E_MISSING if the
 * slot is empty, or FC_E_CORRUPT. */
enum fc_err fc_index_doc_parse(struct fc_span row, uint32_t doc, struct fc_index_doc *out);
/* The same for the members `name` and `written` alone. */
enum fc_err fc_index_doc_name(struct fc_span row, uint32_t doc, struct fc_span *name,
                              bool *written);
void fc_index_doc_prefetch(struct fc_span row, uint32_t doc);

enum fc_err fc_index_doc_get(struct fc_txn *txn, uint32_t doc, struct fc_index_doc *out);

/* Finds an entry's document number. Returns FC_E_MISSING if the entry is not indexed. */
enum fc_err fc_index_doc_find(struct fc_txn *txn, uint32_t generation,
                              const struct fc_hash *key_hash, uint32_t *doc);

/* Adds a row's documents to `docs`. A missing row counts as empty. */
enum fc_err fc_index_docs_get(struct fc_txn *txn, const struct fc_index_key *key, uint32_t chunk,
                              struct fc_docs *docs);

/* Adds `docs` to a row if `on` is set, and otherwise removes them. There must be at least one, and
 * all in the same chunk. */
enum fc_err fc_index_docs_patch(struct fc_index *index, const struct fc_index_key *key,
                                const uint32_t *docs, size_t count, bool on);

/* Adds to `docs` the documents of all rows whose key is `prefix` followed by a chunk number. */
enum fc_err fc_index_docs_read(struct fc_kv_cursor *cursor, struct fc_span prefix,
                               struct fc_docs *docs);

/* Like fc_index_docs_read, but opens its own cursor. */
enum fc_err fc_index_docs_all(struct fc_txn *txn, struct fc_span prefix, struct fc_docs *docs);

/* A dictionary entry: the tiers and chunks in which a word has POSTINGS rows, so that a search can
 * skip the others. A bit may stay set after its row is deleted, as long as any row has the word. */
struct fc_word_places {
    uint32_t rows;   /* the number of POSTINGS rows */
    uint8_t tiers;   /* one bit per tier */
    uint64_t chunks; /* one bit per chunk number, modulo 64 */
};

/* Returns a chunk's bit in `fc_word_places.chunks`. */
static inline uint64_t fc_word_chunk(uint32_t chunk)
{
    return 1ull << (chunk & 63);
}

enum fc_err fc_word_places_parse(struct fc_span row, struct fc_word_places *out);
enum fc_err fc_word_places_get(struct fc_txn *txn, struct fc_span word, struct fc_word_places *out);

#endif
