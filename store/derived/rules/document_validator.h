/* Validates one document under a rule set (protocol.md, section 11.11). The result depends only on
 * the document and the rules: not on the operator's contexts, other entries, a clock, or what the
 * validator has seen before. */
#ifndef FC_STORE_DERIVED_RULES_DOCUMENT_VALIDATOR_H
#define FC_STORE_DERIVED_RULES_DOCUMENT_VALIDATOR_H

#include "store/derived/rules/ruleset.h"
#include "store/rdf/shacl/report/violation.h"
#include "store/util/json/json.h"

/* Raise this when the same document and rules can give a different result. */
enum { FC_DOCUMENT_VALIDATOR_VERSION = 1 };
enum { FC_JUDGE_RESULTS_MAX = 200 }; /* further results are counted, but not described */
enum { FC_JUDGE_PART_BYTES_MAX = 128 * 1024 * 1024 }; /* of all parts of one entry */

enum fc_conformance_outcome {
    FC_CONFORMANCE_CONFORMS = 1, /* no result has the severity sh:Violation */
    FC_CONFORMANCE_VIOLATES,
    FC_CONFORMANCE_NO_RULE,   /* no shape targets anything in an entry of this kind */
    FC_CONFORMANCE_UNCHECKED, /* see `reason` */
};

/* Returns "conforms", "violates", "no_rule" or "unchecked". */
const char *fc_conformance_outcome_name(enum fc_conformance_outcome outcome);

struct fc_conformance { /* valid until the validator's next document */
    enum fc_conformance_outcome outcome;
    const char *kind; /* of the entry, as the rules see it; "" if it cannot be read */
    /* Why the document is unchecked: "unreadable", "unknown_context", "missing_part" or "limit". It
     * is "" for any other outcome. */
    const char *reason;
    const char *detail;            /* the reason in words; may hold text of the entry */
    uint32_t violations, warnings; /* `warnings` includes sh:Info */
    uint32_t external; /* constraints that were not checked, because they concern other documents */
    const struct fc_violation *results; /* violations first, in a deterministic order */
    uint32_t result_count;
};

struct fc_judge_input {
    struct fc_span content;
    /* A large dataset is split into a main entry and further entries, its parts
     * (store/core/record/part.h). To include them, set `key` to the main entry's key, and `part` to
     * a function that appends a part's content. If that returns FC_E_MISSING or FC_E_WITHHELD, the
     * document is unchecked, with the reason "missing_part". If `part` is NULL, parts are
     * ignored. */
    struct fc_span key;
    enum fc_err (*part)(void *ctx, struct fc_span key, struct fc_buf *content);
    void *ctx;
};

/* A validator belongs to one thread at a time, and holds a reference to the rules. Reuse it for
 * many documents, because it caches compiled contexts. Creating one fails only with FC_E_NOMEM. */
struct fc_document_validator;
enum fc_err fc_document_validator_create(struct fc_ruleset *rules,
                                         struct fc_document_validator **out);
void fc_document_validator_destroy(struct fc_document_validator *validator); /* NULL is fine */

/* Validates a document. Any content gives a result; the call fails only with FC_E_NOMEM or another
 * error from `input->part`. */
enum fc_err fc_document_validator_run(struct fc_document_validator *validator,
                                      const struct fc_judge_input *input,
                                      struct fc_conformance *out);

/* Writes the members "verdict", "kind", "reason", "detail", "violations", "warnings", "external"
 * and "results" into an open object. */
void fc_conformance_json(struct fc_json *json, const struct fc_conformance *result);

/* Whether strict publishing refuses the document: it violates the rules or cannot be checked. */
bool fc_conformance_fails(const struct fc_conformance *result);

#endif
