/* The state of a running search, and its access to the index and documents. */
#ifndef FC_STORE_SEARCH_READ_SEARCH_RUN_H
#define FC_STORE_SEARCH_READ_SEARCH_RUN_H

#include "store/derived/offers/lookup.h"
#include "store/derived/rules/verdict_sets.h"
#include "store/search/parse/expansion.h"
#include "store/search/parse/first_letters.h"
#include "store/search/read/entry_cache.h"
#include "store/search/read/hit_cache.h"
#include "store/search/read/postings_cache.h"
#include "store/search/read/query_result.h"

enum {
    FC_UNITS_MAX = 8,              /* words that affect ranking; others only have to match */
    FC_PLACES = 2 * FC_TIERS + 2,  /* the tiers of a word itself; then those of its synonyms */
    FC_PLACE_NEAR = FC_PLACES - 2, /* then, to fill a page, related concepts in the name */
    FC_PLACE_FAR = FC_PLACES - 1,  /* and in other texts */
    FC_WORDS_MAX = 256,            /* forms of the query words, for highlighting */
    FC_FORMS_AT_ONCE = 64,         /* forms of a word that are looked up together */
    FC_PHRASE_DOCS_MAX = 2000,     /* matches whose phrases are all checked */
};

/* Caches kept with the replica between searches; each pointer is NULL until first used. */
struct fc_query_memory {
    struct fc_cache words, concepts, spellings, filters, periods;
    struct fc_hit_cache *cache;
    struct fc_entry_cache *entries;
    struct fc_places *places;
    struct fc_values *values;
    struct fc_members *members;
    struct fc_key_columns *keys;
    struct fc_name_walks *walks;
    struct fc_unmerged_items *unmerged;
    /* As in store/search/read/sort_by_name.h; smaller in tests. */
    uint32_t names_read_max, names_collated_max, names_walked_max;
    struct fc_spoken *spoken;
    struct fc_copies *copies;
    uint64_t truncated, truncated_number; /* as in the result, and the commit it was counted in */
    struct fc_identities identities; /* only in the public replica's */
    struct fc_offers_state offers;
    uint64_t offers_number; /* the commit that they are of */
};

/* A pending (unmerged) row, which is searched directly. */
struct fc_unmerged {
    uint32_t doc;
    struct fc_terms terms;
    bool contested;
};
/* A ranking word, and the documents that have it. */
struct fc_unit {
    struct fc_docs *tiers[FC_PLACES]; /* NULL: no matches */
    struct fc_docs *alike; /* those with a synonym that counts as the word itself; may be NULL */
    uint32_t weight;
    struct fc_span typed; /* owned by the result */
    uint16_t group;       /* see struct fc_origin */
    uint16_t concept;     /* its concept, or FC_CONCEPT_NONE */
    uint16_t alone;       /* as in struct fc_expansion_word; only beside a concept */
    uint16_t others[FC_EXPANSION_OTHERS]; /* as in struct fc_expansion_word; only if `needed` */
    bool needed; /* the matches so far were narrowed to documents that have it */
};
/* A form of a query word, for highlighting. */
struct fc_form {
    uint8_t len;
    bool prefix;
    char text[FC_WORD_BYTES_MAX];
};
/* A word of a hit's text that was compared with the forms. */
struct fc_tried_word {
    uint64_t text[2]; /* padded with zeros */
    int language;
    bool matches;
};
enum { FC_TRIED_WORDS = 128 };
/* Where a form comes from, to explain hits. */
struct fc_origin {
    struct fc_span expansion; /* valid during the search */
    enum fc_query_via via;
    uint16_t group;    /* numbers the query's words; those of one phrase share a number */
    int language;      /* of the expansion; -1: any */
    uint8_t following; /* how many of the next forms continue this one's phrase */
};
/* A value of a filter that a query word names, and the documents that have it. */
struct fc_run_property {
    struct fc_span typed;
    enum fc_query_field field;
    const char *value; /* static; empty: any value */
    struct fc_docs *docs;
    uint16_t group;
};
_Static_assert((int)FC_UNITS_MAX <= (int)FC_QUERY_REASONS, "every ranking word can be explained");
struct fc_phrase {
    struct fc_span text;
    enum fc_query_field field;
    bool negated;
    struct fc_docs *unchecked; /* see store/search/run/phrases.h */
};
struct fc_run_text {     /* a document as it was indexed; all zero is empty */
    struct fc_buf plain; /* empty: the content is missing, or was not needed */
    struct fc_offer_extras extras;
};
struct fc_search_run {
    /* See store/search/read/joint_search.h. */
    struct fc_search_run *joint; /* the run that this one is a part of; or itself */
    struct fc_search_run *parts[1 + FC_QUERY_VIEWS_MAX]; /* the public one first; or only itself */
    uint32_t part_count;
    uint32_t view;          /* its place among the parts */
    struct fc_docs *shown;  /* a part's share of the joint run's `seen` */
    struct fc_docs *copies; /* its documents that an earlier view has too; NULL: none */
    uint32_t languages;     /* that any part has texts in */
    uint64_t epoch;         /* of all parts' indexes */
    struct fc_replica_read read;
    struct fc_replica *replica;
    struct fc_index *index;
    struct fc_query_memory *memory;
    const struct fc_query *query;
    const struct fc_thesaurus *thesaurus; /* the operator's; NULL: none, or not needed */
    struct fc_txn *txn;                   /* as the index sees it */
    struct fc_kv_prefix_view side;
    struct fc_kv_cursor *cursor; /* on the index: consecutive lookups are often close together */
    uint32_t chunks;             /* that there are */
    uint32_t *merged_chunks;     /* those that still have merged documents, ascending */
    size_t merged_count;
    uint32_t first_tailed;       /* the first chunk with tail rows, if `knows_tails` */
    bool knows_tails;
    struct fc_docs *seen, *found;
    struct fc_docs *supporting, *off_sale; /* see store/search/run/steps/tiers.h */
    struct fc_verdict_sets verdicts;
    struct fc_docs *base; /* matches without the search box words; NULL: there are no such words */
    struct fc_docs *needs[FC_EXPANSION_WORDS_MAX]; /* the matches of each of those words */
    uint32_t need_count;
    bool widened;                      /* `found` may have documents without them */
    uint32_t whole;                    /* hits of the page that have all words; others follow */
    struct fc_docs *open;              /* matches without facet selections; NULL: same as `found` */
    struct fc_docs *chosen[FC_FACETS]; /* matches of the facet selections; NULL: none */
    struct fc_unjudged *unjudged;      /* see store/search/run/filters/unjudged.h; may be NULL */
    struct fc_dated_prices *dated_prices; /* NULL until they are needed */
    uint32_t counting;                 /* facets, at the moment */
    uint32_t facet_docs_loaded;        /* into the facet cache, by this search */
    struct fc_unmerged *pending;
    uint32_t pending_count;
    struct fc_unmerged_items *unmerged; /* see store/search/read/unmerged.h */
    struct fc_unit units[FC_UNITS_MAX];
    uint32_t unit_count;
    uint32_t form_count;
    struct fc_origin origin; /* of the forms that are added next */
    uint32_t word_languages; /* in which the next word is stemmed; 0: all */
    struct fc_run_property properties[FC_QUERY_FILTERS];
    uint32_t property_count;
    struct fc_firsts firsts; /* of the forms */
    struct fc_tried_word tried[FC_TRIED_WORDS];
    uint32_t phrase_count;
    uint64_t phrase_bytes; /* read so far to check them */
    struct fc_run_text phrase_text;
    struct fc_phrase_slice *slice; /* see store/search/run/subset.h; may be NULL */
    struct fc_query_result *result;
    uint64_t number;   /* of the commit being searched; 0: it may change, or has no number */
    bool has_places;   /* memory->places is of this run */
    bool has_members;  /* the same for memory->members */
    bool has_concepts; /* and of memory->concepts */
    bool has_periods;  /* and of memory->periods */
    bool has_spoken;   /* and of memory->spoken */
    struct fc_docs
        *nobodys;    /* documents that could name a provider but do not; NULL: not looked up yet */
    enum fc_err err; /* the first error from the functions below */
    struct fc_form forms[FC_WORDS_MAX]; /* from here on: not cleared */
    struct fc_origin origins[FC_WORDS_MAX];
    struct fc_phrase phrases[FC_QUERY_TERMS_MAX + FC_EXPANSION_WORDS_MAX];
};
struct fc_ranked { /* a document of the page, in its order */
    uint32_t score, doc;
    uint32_t tie; /* decides between equal scores, the higher first; only in the orders by size */
};
/* Of the functions below, a joint run can use those for the result, fc_run_item,
 * fc_run_prefetch_docs, fc_run_is_named and fc_run_content. The others need a part. */

/* A row of the index. FC_E_MISSING. */
enum fc_err fc_run_get(struct fc_search_run *run, const struct fc_index_key *key,
                       struct fc_span *row);
/* The row that holds a document, and the document's record in it. FC_E_MISSING. */
enum fc_err fc_run_row(struct fc_search_run *run, uint32_t doc, struct fc_span *row);
enum fc_err fc_run_doc(struct fc_search_run *run, uint32_t doc,
                       struct fc_index_doc *out);
/* Allocates memory owned by the result. Out of memory: returns NULL and sets run->err. */
void *fc_run_take(struct fc_search_run *run, size_t size);
struct fc_span fc_run_keep(struct fc_search_run *run, struct fc_span bytes);
struct fc_query_result *fc_run_result(void); /* an empty one; NULL without memory */
static inline struct fc_span fc_run_value(const struct fc_search_run *run,
                                          const struct fc_query_term *term)
{
    return fc_span(run->query->text + term->at, term->len);
}
/* Adds an expansion of a word to the result, which keeps both strings. */
void fc_run_also(struct fc_search_run *run, struct fc_span typed, struct fc_span word,
                 const char *language);
/* Documents with texts in a language. */
enum fc_err fc_run_spoken(struct fc_search_run *run, int language,
                          const struct fc_docs **docs);
/* Like fc_run_item_chunk and fc_run_pending, for documents with texts in any of the languages. */
enum fc_err fc_run_spoken_chunk(struct fc_search_run *run, uint8_t tier, uint32_t chunk,
                                struct fc_span term, uint32_t languages,
                                struct fc_docs *docs);
enum fc_err fc_run_spoken_pending(struct fc_search_run *run, uint8_t tier,
                                  struct fc_span term, uint32_t languages,
                                  struct fc_docs *docs);
/* An index term that counts only in texts of certain languages; 0 stands for all. */
struct fc_spoken_term {
    struct fc_span text;
    uint32_t languages;
};
/* Of the documents that have texts in several languages, keeps those that have one of the terms in
 * a text of its language and of the set's tier. The detail tier is not narrowed. */
enum fc_err fc_run_keep_spoken(struct fc_search_run *run,
                               const struct fc_spoken_term *terms, size_t count,
                               struct fc_docs *tiers[FC_TIERS]);
void fc_spoken_destroy(struct fc_spoken *spoken); /* NULL is fine */
/* Fills `merged_chunks`. Document numbers are never reused, so most chunks of an old index are
 * empty. */
enum fc_err fc_run_find_chunks(struct fc_search_run *run);
/* The first position in `merged_chunks` that has this chunk or a later one. */
size_t fc_run_chunk_position(const struct fc_search_run *run, uint32_t chunk);
/* Prefetches an item's rows (fc_kv_prefetch) in the chunks that `chunks` has a bit for
 * (fc_word_chunk). */
void fc_run_prefetch_item(struct fc_search_run *run, uint8_t tag, struct fc_span item,
                          uint64_t chunks);
/* Adds the documents that have an item, or all documents of a generation. */
enum fc_err fc_run_item(struct fc_search_run *run, uint8_t tag, struct fc_span item,
                        struct fc_docs *docs);
/* The same for one chunk's rows (the item's, or all with this key prefix), and for pending rows. */
enum fc_err fc_run_item_chunk(struct fc_search_run *run, uint8_t tag, uint32_t chunk,
                              struct fc_span item, struct fc_docs *docs);
enum fc_err fc_run_prefix_chunk(struct fc_search_run *run, uint32_t chunk,
                                struct fc_index_key from, struct fc_docs *docs);
void fc_run_pending(struct fc_search_run *run, uint8_t tag, struct fc_span item, bool prefix,
                    struct fc_docs *docs);
enum fc_err fc_run_generation(struct fc_search_run *run, uint32_t generation,
                              struct fc_docs *docs);
/* Prefetches the entries of documents, and optionally their contents. */
void fc_run_prefetch_docs(struct fc_search_run *run, const uint32_t *docs, size_t count,
                          bool contents);
/* An entry; its row is borrowed from the store, which must not be written meanwhile. */
enum fc_err fc_run_entry(struct fc_search_run *run, const struct fc_index_doc *place,
                         struct fc_entry *entry);
void fc_run_text_finish(struct fc_run_text *text);
/* The document's display fields, borrowed until the next call; NULL: its content is missing. Sets
 * `text->extras`. */
enum fc_err fc_run_cached_hit(struct fc_search_run *run, uint32_t doc,
                              const struct fc_index_doc *place,
                              const struct fc_entry *entry, struct fc_run_text *text,
                              const struct fc_cached_hit **cached);
/* A text as one line of limited length; owned by the result. */
struct fc_span fc_run_one_line(struct fc_search_run *run, struct fc_span text);
/* A document's name as one line; empty: it has none, or its content is missing. */
enum fc_err fc_run_name(struct fc_search_run *run, uint32_t doc, struct fc_span *name);
/* Whether that name, folded, equals the given one; nothing is allocated. */
enum fc_err fc_run_is_named(struct fc_search_run *run, uint32_t doc,
                            struct fc_span folded, bool *is);
/* Replaces `text` with a document's. */
enum fc_err fc_run_content(struct fc_search_run *run, uint32_t doc,
                           struct fc_run_text *text);
/* fc_document_index_cached of that. FC_E_MISSING: it has no content. */
enum fc_err fc_run_text_read(
    struct fc_search_run *part, const struct fc_run_text *text, struct fc_document *out,
    void (*each)(void *ctx, const struct fc_document_text *text), void *ctx);

#endif
