/* EDC's QuerySpec, as it arrives in the filter of a CatalogRequestMessage, and whether an offer
 * matches it. What is not known is refused, never passed over (Dataspace Protocol 2025-1, 5.2). */
#ifndef FC_NODE_HTTP_DSP_QUERY_H
#define FC_NODE_HTTP_DSP_QUERY_H

#include "node/formats/dsp/dataset.h"
#include "store/util/bytes.h"

/* Parser for a criterion's operandLeft (EDC): one of this node's field names ("name"), a property
 * as an IRI or with a well-known prefix, or a property path in EDC's syntax:
 * 'http://purl.org/dc/terms/type'.'@id'. */

/* Fields that the index has for every entry, whatever its vocabulary. */
enum fc_dsp_field {
    FC_DSP_NO_FIELD, /* not indexed: only in the document */
    FC_DSP_ID,
    FC_DSP_NAME,
    FC_DSP_DESCRIPTION,
    FC_DSP_KEYWORD,
    FC_DSP_THEME,
    FC_DSP_PROVIDER,
    FC_DSP_PARTICIPANT, /* the feed's owner: 64 hex digits */
    FC_DSP_KIND,
    FC_DSP_TYPE, /* also matches the kind */
    FC_DSP_CONTENT_TYPE,
    FC_DSP_COUNTRY,
    FC_DSP_LICENSE,
    FC_DSP_LANGUAGE,
    FC_DSP_ENDPOINT,
    FC_DSP_ISSUER,
    FC_DSP_VALID_UNTIL,
};
enum { FC_DSP_WAY_MAX = 4 };

/* Returns NULL, or an error message that continues a sentence about the operand. Appends to `way`
 * the path in the document, one step per line: property IRIs, optionally ending in "@id", "@type"
 * or "@value". Appends nothing if the document need not be checked. */
const char *fc_dsp_operand_read(const char *text, enum fc_dsp_field *field, struct fc_buf *way);

enum {
    FC_DSP_CRITERIA_MAX = 16,
    FC_DSP_PATTERN_BYTES_MAX = 256,       /* of "like" and "ilike" */
    FC_DSP_RIGHT_MAX = 1000,              /* values of "in" */
    FC_DSP_RIGHTS_MAX = 2000,             /* of all criteria together */
    FC_DSP_FILTER_BYTES_MAX = 192 * 1024, /* of a filter, compact */
    FC_DSP_SOUGHT_VALUES = 100, /* with more, parsing a document is faster than searching it */
    FC_DSP_OFFSET_MAX = 100000000,
    FC_DSP_PAGE_DEFAULT = 50,
    FC_DSP_PAGE_MAX = 500,
};
enum fc_dsp_operator {
    FC_DSP_EQUAL,
    FC_DSP_NOT_EQUAL,
    FC_DSP_IN,
    FC_DSP_NOT_IN,
    FC_DSP_LIKE,
    FC_DSP_ILIKE,
    FC_DSP_CONTAINS,
    FC_DSP_LESS,
    FC_DSP_LESS_OR_EQUAL,
    FC_DSP_GREATER,
    FC_DSP_GREATER_OR_EQUAL,
};
struct fc_dsp_criterion {
    enum fc_dsp_field field;
    const char *way; /* of fc_dsp_operand_read: documents count as well; NULL: they do not */
    enum fc_dsp_operator op;
    const char *rights[FC_DSP_RIGHT_MAX]; /* texts, as the query owns them */
    size_t right_count;
    /* Set by fc_dsp_criterion_prepare, which also sorts `rights`; the query owns them. */
    struct fc_dsp_like *like, *words; /* a pattern, and one of only its ASCII words */
    double *numbers;                  /* the values that are numbers, sorted */
    size_t number_count;
};
struct fc_dsp_query {
    uint64_t offset, limit;
    bool has_offset; /* even if it is 0 */
    struct fc_dsp_criterion criteria[FC_DSP_CRITERIA_MAX];
    size_t count;
    struct fc_buf filter; /* compact, as it was given; empty: none */
    struct fc_hash hash;  /* of its criteria: the same question */
    char **owned;
    size_t owned_count, owned_cap;
};

/* `filter` is the member of the message, or NULL. FC_E_FORMAT with a sentence in `fault`;
 * FC_E_NOMEM. Finish it either way. */
enum fc_err fc_dsp_query_read(const struct fc_json_value *filter,
                              struct fc_dsp_query *out, struct fc_error *fault);
/* The same of a whole CatalogRequestMessage, whose shape is checked. FC_E_JSON. */
enum fc_err fc_dsp_message_read(struct fc_span body, struct fc_dsp_query *out,
                                struct fc_error *fault);
void fc_dsp_query_finish(struct fc_dsp_query *query);

/* node/http/dsp/match.c */
enum fc_err fc_dsp_criterion_prepare(struct fc_dsp_criterion *criterion); /* _NOMEM */
/* `cost_ns` grows by an estimate of the work done, which is the same on every machine. */
bool fc_dsp_query_matches(const struct fc_dsp_query *query, const struct fc_dsp_offer *offer,
                          uint64_t *cost_ns);
/* Whether an offer in the feed of a participant may match. */
bool fc_dsp_query_may_match(const struct fc_dsp_query *query, const struct fc_hash *participant);
/* Whether one of these bytes may: quick, so that many are looked at before one is read. */
bool fc_dsp_query_may_match_bytes(const struct fc_dsp_query *query, struct fc_span content,
                                  uint64_t *cost_ns);

#endif
