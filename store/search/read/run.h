/* A search while it runs: what it reads of the index and of documents. */
#ifndef FC_STORE_SEARCH_READ_RUN_H
#define FC_STORE_SEARCH_READ_RUN_H

#include "store/index/postings/priv.h"
#include "store/replica/priv.h"
#include "store/search/parse/expansion.h"
#include "store/search/read/concept_cache.h"
#include "store/search/read/hit_cache.h"
#include "store/search/read/result.h"

enum {
    FC_UNITS_MAX = 8,              /* words that rank; others only have to be there */
    FC_PLACES = 2 * FC_TIERS + 1,  /* where a word stands; behind that, one that means the same */
    FC_PLACE_NEAR = FC_PLACES - 1, /* and last, what is close to it: to fill a page up */
    FC_WORDS_MAX = 256,            /* forms of the words asked for, to mark in texts */
    FC_TYPOS_MAX = 64,             /* words close to one that was mistyped */
    FC_PHRASE_DOCS_MAX = 2000,     /* texts looked through for phrases */
};

/* What searches keep beside the replica they ask, for the next one; each NULL until it is wanted.
 */
struct fc_query_memory {
    struct fc_hit_cache *cache;
    struct fc_places *places;
    struct fc_values *values;
    struct fc_members *members;
    struct fc_concept_cache *concepts;
    struct fc_name_orders *orders;
    struct fc_unmerged_items *unmerged;
    struct fc_spellings *spellings;
    uint32_t names_read_max,
        names_kept_max; /* as of store/search/read/by_name.h; less, for tests */
    struct fc_docs *spoken[FC_STEM_LANGUAGES]; /* with texts in a language, as of a commit */
    uint64_t spoken_number;                    /* of that commit */
};

/* A row that waits to be merged: searched as it is. */
struct fc_unmerged {
    uint32_t doc;
    struct fc_terms terms;
    bool contested;
};
/* A word that ranks: where documents have it. */
struct fc_unit {
    struct fc_docs *tiers[FC_PLACES]; /* NULL: nowhere */
    uint32_t weight;
    uint16_t concept; /* that it means; FC_CONCEPT_NONE */
    bool needed;      /* what was found then was narrowed to what has it */
};
/* A form of a word that was asked for, to mark it. */
struct fc_form {
    uint8_t len;
    bool prefix;
    char text[FC_WORD_BYTES_MAX];
};
struct fc_phrase {
    uint16_t term; /* of the query */
    bool negated;
};
struct fc_run {
    struct fc_replica *replica;
    struct fc_index *index;
    struct fc_query_memory *memory;
    const struct fc_query *query;
    struct fc_txn *txn; /* as the index sees it */
    struct fc_kv_prefix_view side;
    struct fc_kv_cursor *cursor; /* of the index: what is looked up next is often near */
    uint32_t chunks;             /* that there are */
    struct fc_docs *seen, *found;
    struct fc_docs *base; /* found without the words of a search box; NULL: it has none */
    struct fc_docs *needs[FC_EXPANSION_WORDS_MAX]; /* of each of those words, what has it */
    uint32_t need_count;
    bool widened;   /* `found` may have documents without them */
    uint32_t whole; /* hits of the page that have all words; others follow */
    struct fc_docs *spoken[FC_STEM_LANGUAGES]; /* with texts in a language; NULL: not asked yet */
    struct fc_docs *open;              /* found by what is not chosen from facets; NULL: as found */
    struct fc_docs *chosen[FC_FACETS]; /* by what is; NULL: nothing */
    uint32_t counting;                 /* facets, at the moment */
    struct fc_unmerged *pending;
    uint32_t pending_count;
    struct fc_unmerged_items *unmerged; /* see store/search/read/unmerged.h */
    struct fc_unit units[FC_UNITS_MAX];
    uint32_t unit_count;
    uint32_t form_count;
    bool firsts[256]; /* bytes that forms begin with, and their capitals */
    struct fc_phrase phrases[FC_QUERY_TERMS_MAX];
    uint32_t phrase_count;
    struct fc_query_result *result;
    uint64_t number;   /* of the commit that is searched; 0: it may change, or is not counted */
    bool has_places;   /* memory->places is of this run */
    bool has_members;  /* the same of memory->members */
    bool has_concepts; /* and of memory->concepts */
    struct fc_docs *nobodys; /* could name a provider and do not; NULL: not looked up yet */
    enum fc_err err;         /* the first of those below that failed */
    struct fc_form forms[FC_WORDS_MAX]; /* last: not cleared */
};
struct fc_ranked { /* a document of the page, in its order */
    uint32_t score, doc;
};
/* A row of the index. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_run_get(struct fc_run *run, const struct fc_index_key *key,
                                   struct fc_span *row);
/* The row that a document's place is in, and what it is there. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_run_row(struct fc_run *run, uint32_t doc, struct fc_span *row);
FC_MUST_USE enum fc_err fc_run_doc(struct fc_run *run, uint32_t doc, struct fc_index_doc *out);
/* Memory that lives as long as the result; NULL, and run->err, without memory. */
void *fc_run_take(struct fc_run *run, size_t size);
struct fc_span fc_run_keep(struct fc_run *run, struct fc_span bytes);
struct fc_query_result *fc_run_result(void); /* an empty one; NULL without memory */
static inline struct fc_span fc_run_value(const struct fc_run *run,
                                          const struct fc_query_term *term)
{
    return fc_span(run->query->text + term->at, term->len);
}
/* Tells in the answer how else a word was looked for. Both are kept with the result. */
void fc_run_also(struct fc_run *run, struct fc_span typed, struct fc_span word,
                 const char *language);
/* Documents with texts in a language. */
FC_MUST_USE enum fc_err fc_run_spoken(struct fc_run *run, int language,
                                      const struct fc_docs **docs);
/* Adds those of `docs`, which may lose them, that have texts in any of some languages. */
FC_MUST_USE enum fc_err fc_run_spoken_any(struct fc_run *run, uint32_t languages,
                                          struct fc_docs *docs, struct fc_docs *to);
/* Says that rows of all chunks are about to be read (fc_kv_prefetch): an item's, in the chunks that
 * `chunks` has a bit for (fc_word_chunk). */
void fc_run_prefetch_item(struct fc_run *run, uint8_t tag, struct fc_span item, uint64_t chunks);
/* Adds documents that say an item, or all of a generation. */
FC_MUST_USE enum fc_err fc_run_item(struct fc_run *run, uint8_t tag, struct fc_span item,
                                    struct fc_docs *docs);
/* The same of one chunk's rows: of the item's, or of all whose keys begin so; and of rows that
 * wait. */
FC_MUST_USE enum fc_err fc_run_item_chunk(struct fc_run *run, uint8_t tag, uint32_t chunk,
                                          struct fc_span item, struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_run_prefix_chunk(struct fc_run *run, uint32_t chunk,
                                            struct fc_index_key from, struct fc_docs *docs);
void fc_run_pending(struct fc_run *run, uint8_t tag, struct fc_span item, bool prefix,
                    struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_run_generation(struct fc_run *run, uint32_t generation,
                                          struct fc_docs *docs);
/* Says that documents are about to be read: their entries, and perhaps their contents. */
void fc_run_prefetch_docs(struct fc_run *run, const uint32_t *docs, size_t count, bool contents);
/* An entry; its row is borrowed from the store, in which nothing is written meanwhile. */
FC_MUST_USE enum fc_err fc_run_entry(struct fc_run *run, const struct fc_index_doc *place,
                                     struct fc_entry *entry);
/* What the document says, borrowed until the next one is asked for; NULL: it is not here. */
FC_MUST_USE enum fc_err fc_run_cached_hit(struct fc_run *run, const struct fc_index_doc *place,
                                          const struct fc_entry *entry, struct fc_buf *plain,
                                          const struct fc_cached_hit **cached);
/* A text as one line that is not too long; kept with the result. */
struct fc_span fc_run_one_line(struct fc_run *run, struct fc_span text);
/* The name that a document says it has, in one line; empty: none, or it is not here. */
FC_MUST_USE enum fc_err fc_run_name(struct fc_run *run, uint32_t doc, struct fc_span *name);
/* Whether that is, folded, what is given; nothing is kept. */
FC_MUST_USE enum fc_err fc_run_is_named(struct fc_run *run, uint32_t doc, struct fc_span folded,
                                        bool *is);
/* Reads a document's text: `plain` is cleared first, empty when the content is not here. */
FC_MUST_USE enum fc_err fc_run_content(struct fc_run *run, uint32_t doc, struct fc_buf *plain);

#endif
