/* The interpreter: it rewrites a buyer's sentence, such as "4 cores in Germany under 50 euros",
 * into the syntax of queries. README.md describes its steps and its word tables. */
#ifndef FC_NODE_FORMATS_SENTENCE_SENTENCE_H
#define FC_NODE_FORMATS_SENTENCE_SENTENCE_H

#include "store/search/read/query_result.h"

enum {
    FC_SENTENCE_BYTES_MAX = 800, /* a longer text is searched as words */
    FC_SENTENCE_PARTS_MAX = 48,  /* and so is one with more parts */
    FC_SENTENCE_LOOKUPS_MAX = 16,
    FC_SENTENCE_LOOKUP_HITS = 5,
};

/* A wish between these brackets is not applied, whatever else the text has. Links write it so, as
 * the remaining filters may be too few to make a sentence. A search for words ignores the signs. */
#define FC_SENTENCE_UNAPPLIED_OPEN  "⟦"
#define FC_SENTENCE_UNAPPLIED_CLOSE "⟧"

struct fc_sentence_hit {
    char provider[128];
    double vcpu, ram, gpus; /* 0 if it is not stated */
};

/* What a search of the catalogue has found. */
struct fc_sentence_found {
    bool has_match; /* its total is not 0 */
    struct fc_sentence_hit hits[FC_SENTENCE_LOOKUP_HITS];
    size_t hit_count;
};

/* For a lookup function. A partial hit, or one beyond FC_SENTENCE_LOOKUP_HITS, is ignored. */
void fc_sentence_found_add(struct fc_sentence_found *found, const struct fc_query_hit *hit);

struct fc_sentence_request {
    struct fc_span text;
    const char *language; /* the reader's, such as "de"; may be empty */
    /* Filters and options that apply beside the text, such as a page's parameters, in the syntax of
     * queries. They count like typed ones, but are not among the parts. */
    struct fc_span filters;
    /* Runs an ordinary search as the reader, so that restricted offers cannot leak, and adds up to
     * `limit` hits to `found`. */
    enum fc_err (*lookup)(void *ctx, const char *query, uint32_t limit,
                          struct fc_sentence_found *found);
    void *ctx;
};

enum fc_sentence_part_kind {
    FC_PART_REQUIREMENT, /* words that became a filter or an order */
    FC_PART_VERBATIM,    /* a filter, a quotation or an operator that was typed as such */
    FC_PART_WORD,        /* a word that remains a word */
    FC_PART_DEFAULT,     /* the order or the currency, which nobody typed */
    FC_PART_NOT_APPLIED,
};

struct fc_sentence_part {
    enum fc_sentence_part_kind kind;
    uint16_t at, len; /* its bytes in the text; a default has none. Parts may overlap */
    char *query;      /* empty if it is not applied */
    /* The second reading of a default, or what the reader may have meant by something that is not
     * applied. It may be empty. */
    char *other;
};

struct fc_sentence {
    /* If this is false, the text is no sentence about services. It is then searched as it is, and
     * the other members are empty. */
    bool is_read;
    char *query; /* the queries of all parts */
    /* In the order of the text, with the defaults last. */
    struct fc_sentence_part parts[FC_SENTENCE_PARTS_MAX];
    size_t part_count;
};

/* The result depends only on the request and on what the lookups find. Returns FC_E_NOMEM, or the
 * error of a lookup. Call fc_sentence_finish in either case. */
enum fc_err fc_interpret(const struct fc_sentence_request *request, struct fc_sentence *out);
void fc_sentence_finish(struct fc_sentence *sentence);

/* Whether it has a part of this kind. */
bool fc_sentence_has(const struct fc_sentence *sentence, enum fc_sentence_part_kind kind);

#endif
