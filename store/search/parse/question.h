/* What is asked of the index. What a person types (docs/searching.md) becomes the structured form
 * that programs fill in themselves.
 *
 * A query is a list of clauses that all must hold; a clause is a list of terms of which one must
 * hold, or, negated, none may. With no clause that is not negated it is asked of the whole
 * catalogue. */
#ifndef FC_STORE_SEARCH_PARSE_QUESTION_H
#define FC_STORE_SEARCH_PARSE_QUESTION_H

#include "store/document/document.h"
#include "store/index/postings/index.h"

enum {
    FC_QUERY_TEXT_BYTES_MAX = 3072, /* of all its values together */
    FC_QUERY_TERMS_MAX = 160,
    FC_QUERY_CLAUSES_MAX = 160,
    FC_QUERY_TYPED_TERMS_MAX = 64,   /* of a text that someone typed, so that filters have room */
    FC_QUERY_TYPED_BYTES_MAX = 1024, /* beside it */
    FC_QUERY_LIMIT_MAX = 200,
    FC_QUERY_OFFSET_MAX = 10000, /* for callers that page by number: a cursor has no such end */
    FC_QUERY_FACET_VALUES_MAX = 100,
    FC_QUERY_CURSOR_BYTES_MAX = 160,
    FC_QUERY_MARKS_MAX = 16,
    FC_QUERY_SNIPPET_BYTES = 240, /* about; at most twice that */
    FC_QUERY_ALSO_MAX = 64,
    FC_QUERY_DECLINED_MAX = 32,
};

/* Where a term is looked for. ANY is name, keyword, provider and description together. */
enum fc_query_field {
    FC_QUERY_ANY,
    FC_QUERY_NAME,
    FC_QUERY_KEYWORD,     /* keywords and themes, as words */
    FC_QUERY_PROVIDER,    /* words of its name and IRI; EQUAL: the IRI or name itself */
    FC_QUERY_DESCRIPTION, /* and other text of the document */
/* Values, as fc_document has them; counted as facets. */
#define FC_QUERY_ENUM(id, ...) FC_QUERY_##id,
    FC_FACET_DOCUMENT_TABLE(FC_QUERY_ENUM)
#undef FC_QUERY_ENUM
        FC_QUERY_STATE,   /* active, deprecated, ended, revoked, contested */
    FC_QUERY_PARTICIPANT, /* hexadecimal id, 8 digits or more, or words of the legal name */
    FC_QUERY_VALID_FROM,  /* days; RANGE alone */
    FC_QUERY_VALID_UNTIL,
    FC_QUERY_KEY, /* the entry's key, as it is, or its hash in 64 digits */
};
enum { FC_QUERY_FIELDS = FC_QUERY_KEY + 1 };
const char *fc_query_field_name(enum fc_query_field field); /* as it is typed; "" for ANY */
/* FC_E_MISSING when there is no such field. */
FC_MUST_USE enum fc_err fc_query_field_find(struct fc_span name, enum fc_query_field *field);

enum fc_query_match {
    FC_QUERY_WORD,   /* all words of the value, folded, in any inflection */
    FC_QUERY_EXACT,  /* the word as typed, folded but not stemmed */
    FC_QUERY_PREFIX, /* words that begin so */
    FC_QUERY_TYPO,   /* words at most 1 (from 4 letters) or 2 (from 8) edits away */
    FC_QUERY_PHRASE, /* the words one after another in one text; alone in its clause */
    FC_QUERY_EQUAL,  /* the whole value; what NAME, facets and KEY take */
    FC_QUERY_RANGE,  /* low..high, both included */
};

struct fc_query_term {
    enum fc_query_field field;
    enum fc_query_match match;
    uint16_t at, len;  /* the value in the query's text */
    int32_t low, high; /* RANGE: days since 1970-01-01 */
};
struct fc_query_clause {
    uint16_t first, count; /* terms */
    bool negated;
    bool chosen;  /* from a facet's values, which are counted as though nothing were chosen */
    bool instead; /* of all clauses before it: what holds this one is found as well */
    bool typed;   /* a word of a search box: also found by what means the same in any language, and
                     where little is found, what has most of such words fills the page up */
};

enum fc_query_sort {
    FC_QUERY_BEST,   /* by field and rarity, then the newest here */
    FC_QUERY_NEWEST, /* in the order in which they came here */
    FC_QUERY_OLDEST,
    FC_QUERY_NAME_UP, /* in the order of the reader's language */
    FC_QUERY_NAME_DOWN,
};

const char *fc_facet_name(enum fc_facet facet);
enum fc_query_field fc_facet_field(enum fc_facet facet); /* what filters by it, with EQUAL */

/* In the caller's memory; nothing to free. */
struct fc_query {
    struct fc_query_clause clauses[FC_QUERY_CLAUSES_MAX];
    struct fc_query_term terms[FC_QUERY_TERMS_MAX];
    struct { /* words that typed ones are not to be found by, in the text */
        uint16_t at, len;
    } declined[FC_QUERY_DECLINED_MAX];
    uint16_t clause_count, term_count, text_len, declined_count;
    char text[FC_QUERY_TEXT_BYTES_MAX];
    enum fc_query_sort sort;
    uint32_t limit;        /* hits wanted, up to FC_QUERY_LIMIT_MAX; 0: counts alone */
    uint32_t offset;       /* hits left out before them; not together with a cursor */
    uint32_t facets;       /* 1 << enum fc_facet: those to count */
    uint32_t facet_values; /* of each; 0: 20 */
    char language[FC_DOCUMENT_LANGUAGE_BYTES]; /* of who reads: names and snippets are in it where
                                                  the document has them; empty: any */
    bool snippets;         /* read the contents of hits for names and snippets */
    bool together;         /* a dataset that several entries hold is one hit, which names them all
                              (store/search/read/duplicates.h); `total` counts entries all the same */
    struct fc_span cursor; /* from the page before; empty: from the first. Borrowed */
};

/* What there is to tell of a query, by name: for those who say it in another language. */
#define FC_QUERY_NOTE_TABLE(X)                                                                     \
    X(NONE, "")                                                                                    \
    X(LONG, "long")                                                                                \
    X(DATE, "date")                                                                                \
    X(SORT, "sort")                                                                                \
    X(LIST, "list")                                                                                \
    X(VALUE, "value")                                                                              \
    X(FIELD, "field")                                                                              \
    X(BLANK, "blank") X(APART, "apart") X(OR, "or") X(EMPTY, "empty") X(ENCODING, "encoding")
#define FC_QUERY_NOTE_ENUM(id, name) FC_QUERY_NOTE_##id,
enum fc_query_note { FC_QUERY_NOTE_TABLE(FC_QUERY_NOTE_ENUM) };
#undef FC_QUERY_NOTE_ENUM
const char *fc_query_note_name(enum fc_query_note note);

struct fc_query_fault {
    uint16_t at, len; /* bytes of the text that are meant */
    enum fc_query_note note;
    const char *meant; /* a field, or the values of one; or NULL */
    char text[200];    /* what is wrong and what to do; with FC_OK what to tell beside the hits, or
                          empty */
};

/* Empty: everything, best first, 20 hits, with snippets, no facets. */
void fc_query_init(struct fc_query *query);
/* Adds what `text` asks for, of whatever length: what no longer fits is left out, which `fault`, if
 * not NULL, says. FC_E_FORMAT: it is not UTF-8. */
FC_MUST_USE enum fc_err fc_query_parse(struct fc_query *query, struct fc_span text,
                                       struct fc_query_fault *fault);
/* The value as documents have it, of a field whose values are a closed list (kind, state): in any
 * case, with '-' or '_' for a blank. False: it is none of them, or no country. Other fields: as it
 * is. */
bool fc_query_value(enum fc_query_field field, struct fc_span value, struct fc_span *known);
const char *fc_query_values(enum fc_query_field field); /* that list in words; NULL: it is open */
/* How many characters a text has before one of its bytes. */
uint32_t fc_query_character(struct fc_span text, uint16_t at);
/* For programs: a clause, and terms for the clause added last. FC_E_BOUND; FC_E_ARG where the field
 * does not take such a match, or a value is empty or not UTF-8. */
FC_MUST_USE enum fc_err fc_query_clause(struct fc_query *query, bool negated);
FC_MUST_USE enum fc_err fc_query_choice(struct fc_query *query); /* a clause of a facet's values */
FC_MUST_USE enum fc_err fc_query_term(struct fc_query *query, enum fc_query_field field,
                                      enum fc_query_match match, struct fc_span value);
/* Typed words are not looked for as `word`, which an answer said that they were. */
FC_MUST_USE enum fc_err fc_query_decline(struct fc_query *query, struct fc_span word);
/* Words that were typed have to be there, as those of programs have. */
void fc_query_demand(struct fc_query *query);
/* How a value of a field with fixed ones is looked for, where nothing is said: as a whole, or of a
 * participant that is not named by its id, by its words. */
enum fc_query_match fc_query_match_of(enum fc_query_field field, struct fc_span value);
/* Whether there is anything to look for in a value. */
bool fc_query_has_word(struct fc_span value);
FC_MUST_USE enum fc_err fc_query_range(struct fc_query *query, enum fc_query_field field,
                                       int32_t low_day, int32_t high_day);

#endif
