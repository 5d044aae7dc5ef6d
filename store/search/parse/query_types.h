/* Search queries: the structured form, which programs build directly, and the parser for the text
 * syntax (docs/use/searching.md).
 *
 * A query is a list of clauses that must all match. A clause is a list of terms of which one must
 * match or, if negated, none may. A query with only negated clauses starts from the whole
 * catalogue. */
#ifndef FC_STORE_SEARCH_PARSE_QUERY_TYPES_H
#define FC_STORE_SEARCH_PARSE_QUERY_TYPES_H

#include "store/index/postings/index.h"
#include "store/model/description/document.h"

enum {
    FC_QUERY_TEXT_BYTES_MAX = 3072, /* of all its values together */
    FC_QUERY_TERMS_MAX = 160,
    FC_QUERY_CLAUSES_MAX = 160,
    FC_QUERY_TYPED_TERMS_MAX = 64,   /* for typed text, leaving room for filters */
    FC_QUERY_TYPED_BYTES_MAX = 1024, /* beside it */
    FC_QUERY_LIMIT_MAX = 200,
    FC_QUERY_OFFSET_MAX = 10000, /* for offset paging; cursors have no such limit */
    FC_QUERY_FACET_VALUES_MAX = 100,
    FC_QUERY_CURSOR_BYTES_MAX = 160,
    FC_QUERY_MARKS_MAX = 16,
    FC_QUERY_SNIPPET_BYTES = 240, /* approximate; at most twice that */
    FC_QUERY_ALSO_MAX = 64,
    FC_QUERY_DECLINED_MAX = 32,
    FC_QUERY_VIEWS_MAX = 8, /* private views in one search */
};

/* The field that a term is searched in. ANY is name, keyword, provider and description together. */
enum fc_query_field {
    FC_QUERY_ANY,
/* VALID_FROM and VALID_UNTIL take only RANGE, in days.
 * Filters take EQUAL, with a value as it is typed. Dates also take RANGE, and a place or a
 * participant takes WORD.
 * PROVIDER is a text: the words of its name and IRI or, with EQUAL, the IRI or name itself. */
#define FC_QUERY_ENUM(id, ...) FC_QUERY_##id,
    FC_FIELD_TABLE(FC_QUERY_ENUM) FC_FILTER_TABLE(FC_QUERY_ENUM) FC_FACET_TABLE(FC_QUERY_ENUM)
#undef FC_QUERY_ENUM
};
enum { FC_QUERY_FIELDS = FC_QUERY_RESTRICTED + 1, FC_QUERY_FIRST_FACET = FC_QUERY_FIELDS - FC_FACETS };
const char *fc_query_field_name(enum fc_query_field field); /* its name in queries; "" for ANY */
/* The key of the message in node/web/i18n that names the field on the page; NULL for ANY. */
const char *fc_query_field_message(enum fc_query_field field);
/* FC_E_MISSING when there is no such field. */
enum fc_err fc_query_field_find(struct fc_span name, enum fc_query_field *field);

enum fc_query_match {
    FC_QUERY_WORD,   /* all words of the value, folded, in any inflection */
    FC_QUERY_EXACT,  /* the word as typed, folded but not stemmed */
    FC_QUERY_PREFIX, /* words with this prefix */
    FC_QUERY_TYPO,   /* words at most 1 (from 4 letters) or 2 (from 8) edits away */
    FC_QUERY_PHRASE, /* consecutive words in one text; the only term in its clause */
    FC_QUERY_EQUAL,  /* the whole value; what NAME, facets and KEY take */
    FC_QUERY_RANGE,  /* low..high, both included */
};

struct fc_query_term {
    enum fc_query_field field;
    enum fc_query_match match;
    uint16_t at, len;  /* the value's position in the query's text */
    int32_t low, high; /* RANGE: days since 1970-01-01 */
};
struct fc_query_clause {
    uint16_t first, count; /* terms */
    bool negated;
    bool chosen;  /* a facet selection; that facet is counted as if nothing were selected */
    bool instead; /* an alternative to all earlier clauses: its matches are added */
    bool typed; /* a search box word: it also matches synonyms in any language, and if there are few
                   hits, documents with most of these words fill the page */
};

enum fc_query_sort {
    FC_QUERY_BEST,   /* by field and rarity, then newest arrival first */
    FC_QUERY_NEWEST, /* in order of arrival at this node */
    FC_QUERY_OLDEST,
    FC_QUERY_NAME_UP, /* in the collation of the reader's language */
    FC_QUERY_NAME_DOWN,
    FC_QUERY_MODIFIED_DOWN, /* by the data's own date, the latest first; undated entries last */
    FC_QUERY_MODIFIED_UP,
    /* In the unit of a price filter. Without one, by unit, then by currency, then by amount. Entries
     * without such a price come last. */
    FC_QUERY_PRICE_UP,
    FC_QUERY_PRICE_DOWN,
    /* By currency, then by monthly cost. Offers that are not current follow, and then entries
     * without such a cost. */
    FC_QUERY_MONTHLY_UP,
    FC_QUERY_MONTHLY_DOWN,
    /* The remaining orders are by size, and put the cheaper of two equals first. The first four are
     * by the monthly cost of one vCPU or one GB of RAM. */
    FC_QUERY_PER_VCPU_UP,
    FC_QUERY_PER_VCPU_DOWN,
    FC_QUERY_PER_GB_UP,
    FC_QUERY_PER_GB_DOWN,
    /* Each attribute has two more values: ascending, then descending. Only quantities are sorted by. */
    FC_QUERY_BY_ATTRIBUTE,
    FC_QUERY_SORTS = FC_QUERY_BY_ATTRIBUTE + 2 * FC_ATTRIBUTES,
};
static inline bool fc_sort_is_by_size(enum fc_query_sort sort)
{
    return sort >= FC_QUERY_PER_VCPU_UP;
}
/* See store/search/run/steps/collapse.h. fc_query_collapse says what FC_COLLAPSE_AUTO does. */
enum fc_collapse { FC_COLLAPSE_NONE, FC_COLLAPSE_SERVICE, FC_COLLAPSE_PROVIDER, FC_COLLAPSE_AUTO };
bool fc_collapse_find(struct fc_span name, enum fc_collapse *collapse); /* such as "service" */
#define FC_QUERY_SORT_NAMES                                                                        \
    "best, newest, oldest, name, -name, modified, -modified, price, -price, monthly, -monthly, per-vcpu, -per-vcpu, per-gb, -per-gb, or a quantity such as ram or -vcpu"
bool fc_query_sort_find(struct fc_span name, enum fc_query_sort *sort); /* false: no such order */

const char *fc_facet_name(enum fc_facet facet);
/* The field that filters by a facet, with EQUAL, and the reverse; FC_FACETS: the field has none. */
enum fc_query_field fc_facet_field(enum fc_facet facet);
enum fc_facet fc_field_facet(enum fc_query_field field);

/* The attribute that a field filters by; FC_ATTRIBUTES: none. */
static inline enum fc_attribute fc_field_attribute(enum fc_query_field field)
{
    const unsigned at = (unsigned)field - (FC_QUERY_VARIANT_OF + 1U);
    return at < FC_ATTRIBUTES ? (enum fc_attribute)at : FC_ATTRIBUTES;
}
static inline enum fc_query_field fc_attribute_field(enum fc_attribute attribute)
{
    return (enum fc_query_field)(FC_QUERY_VARIANT_OF + 1U + attribute);
}
/* Whether it is near, variant-of or an attribute. */
static inline bool fc_query_is_machine(enum fc_query_field field)
{
    return field >= FC_QUERY_NEAR && field <= FC_QUERY_VARIANT_OF + FC_ATTRIBUTES;
}

/* Caller-allocated; nothing to free. */
struct fc_query {
    struct fc_query_clause clauses[FC_QUERY_CLAUSES_MAX];
    struct fc_query_term terms[FC_QUERY_TERMS_MAX];
    struct { /* expansions to exclude, stored in the text */
        uint16_t at, len;
    } declined[FC_QUERY_DECLINED_MAX];
    uint16_t clause_count, term_count, text_len, declined_count;
    char text[FC_QUERY_TEXT_BYTES_MAX];
    enum fc_query_sort sort;
    uint32_t limit;        /* hits wanted, up to FC_QUERY_LIMIT_MAX; 0: counts only */
    uint32_t offset;       /* hits to skip; not with a cursor */
    uint32_t facets;       /* 1 << enum fc_facet: those to count */
    uint32_t attributes;   /* 1 << enum fc_attribute: the same */
    enum fc_collapse collapse;
    /* If there are fewer groups than this, each lists several matches, as far as they fit. */
    uint32_t fill_to;
    unsigned currency; /* the rank of the currency to convert monthly costs to; 0: none */
    /* Lists the entries that state nothing about this filter's fact, instead of those that pass it.
     * FC_QUERY_ANY: none. */
    enum fc_query_field unstated;
    uint32_t facet_values; /* values per facet; 0: 20 */
    char language[FC_DOCUMENT_LANGUAGE_BYTES]; /* the reader's, to stem and sort by; empty: any */
    char languages[FC_LANGUAGE_LIST_BYTES]; /* of names and snippets: "fr-CH,de"; else `language` */
    bool loose;    /* match:all: keep loose matches, and fill the page with partial hits */
    bool snippets; /* read the documents of hits for names and snippets */
    bool together; /* merge entries that hold the same dataset into one hit that lists them all
                      (store/search/read/duplicates.h); `total` still counts entries */
    /* Leave out addresses, prices, labels and the like, unless it asks for a key or their kind. */
    bool hide_supporting;
    bool is_for_feed; /* those come last in the order by arrival too, as they do by relevance */
    uint64_t now_ms; /* at which certificates and prices must be valid; 0: none that has an end counts */
    struct fc_span cursor; /* from the previous page; empty: the first page. Borrowed */
};

/* Codes for query warnings, so that clients can translate them. */
#define FC_QUERY_NOTE_TABLE(X)                                                                     \
    X(NONE, "")                                                                                    \
    X(LONG, "long")                                                                                \
    X(DATE, "date")                                                                                \
    X(SORT, "sort")                                                                                \
    X(LIST, "list")                                                                                \
    X(VALUE, "value")                                                                              \
    X(FIELD, "field")                                                                              \
    X(CURRENCY, "currency")                                                                        \
    X(INVALID, "invalid") \
    X(TOWN, "town")                                                                                \
    X(TOWNS, "towns")                                                                              \
    X(RATES, "rates")                                                                              \
    X(NO_RATE, "no_rate")                                                                          \
    X(PRICE_UNIT, "price_unit")                                                                    \
    X(SENTENCE, "sentence")                                                                        \
    X(UNKNOWN, "unknown")                                                                          \
    X(BLANK, "blank") X(APART, "apart") X(OR, "or") X(EMPTY, "empty") X(ENCODING, "encoding")
#define FC_QUERY_NOTE_ENUM(id, name) FC_QUERY_NOTE_##id,
enum fc_query_note { FC_QUERY_NOTE_TABLE(FC_QUERY_NOTE_ENUM) };
#undef FC_QUERY_NOTE_ENUM
const char *fc_query_note_name(enum fc_query_note note);

struct fc_query_fault {
    uint16_t at, len; /* the byte range in the text */
    enum fc_query_note note;
    const char *meant; /* a field name or a field's values; may be NULL */
    char text[256]; /* what is wrong and what to do; with FC_OK a warning to show with the hits, or
                       empty */
};

/* Empty: everything, best first, 20 hits, with snippets, no facets. */
void fc_query_init(struct fc_query *query);
/* Parses `text` and adds its clauses. Text beyond the limits is dropped, which `fault` reports
 * unless NULL. FC_E_FORMAT: it is not UTF-8. */
enum fc_err fc_query_parse(struct fc_query *query, struct fc_span text,
                           struct fc_query_fault *fault);
/* Brings a note up to date with the whole query, after filters have been added to the text's. */
void fc_query_review_note(const struct fc_query *query, struct fc_query_fault *note);
/* Validates and normalises a filter's value. Case is ignored, and '-' or '_' may replace a space.
 * False: the field has a closed list of values or a syntax, and the value is not valid. */
bool fc_query_value(enum fc_query_field field, struct fc_span value, struct fc_span *known);
/* What such a field needs, to follow "must be". */
struct fc_query_advice {
    char text[160];
};
struct fc_query_advice fc_query_advice(enum fc_query_field field);
/* Whether the field is a facet of the form FC_FACET_AS_SET. */
bool fc_query_is_set(enum fc_query_field field);
/* Converts a byte offset in a text to a character offset. */
uint32_t fc_query_character(struct fc_span text, uint16_t at);
/* Query building: adds a clause, and terms to the last clause. FC_E_BOUND; FC_E_ARG if the field
 * does not support the match type, or a value is empty or not UTF-8. */
enum fc_err fc_query_clause(struct fc_query *query, bool negated);
enum fc_err fc_query_choice(struct fc_query *query); /* a clause of a facet's values */
enum fc_err fc_query_term(struct fc_query *query, enum fc_query_field field,
                          enum fc_query_match match, struct fc_span value);
/* Excludes `word`, which an earlier result listed, from query expansion. */
enum fc_err fc_query_decline(struct fc_query *query, struct fc_span word);
/* Makes typed words match without expansion, like terms added by programs. */
void fc_query_demand(struct fc_query *query);
/* The default match type of a field with fixed values: the whole value, or its words for a
 * participant that is not given by id. */
enum fc_query_match fc_query_match_of(enum fc_query_field field, struct fc_span value);
/* The same for a value that was typed rather than chosen: a place is also found by its words. */
enum fc_query_match fc_query_typed_match(enum fc_query_field field, struct fc_span value);
bool fc_query_has_field(const struct fc_query *query, enum fc_query_field field); /* in any term */
bool fc_query_is_about_law(const struct fc_query *query);
/* Set `currency` and `unstated` from their values as typed. False: the value is not valid. */
bool fc_query_set_currency(struct fc_query *query, struct fc_span code);
bool fc_query_set_unstated(struct fc_query *query, struct fc_span filter);
#define FC_QUERY_CURRENCY_ADVICE "a European or other major currency, such as EUR, CHF or USD"
#define FC_QUERY_UNSTATED_ADVICE                                                                   \
    "a filter of the query on an attribute, a place, the law or the monthly cost, such as arch"
/* Whether a value contains anything searchable. */
bool fc_query_has_word(struct fc_span value);
enum fc_err fc_query_range(struct fc_query *query, enum fc_query_field field,
                           int32_t low_day, int32_t high_day);

#endif
