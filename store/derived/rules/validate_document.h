/* Validates one document under a rule set (protocol.md, section 11.11). The result depends only on
 * the document and the rules: not on the operator's contexts, other entries, a clock, or what the
 * validator has seen before. */
#ifndef FC_STORE_DERIVED_RULES_VALIDATE_DOCUMENT_H
#define FC_STORE_DERIVED_RULES_VALIDATE_DOCUMENT_H

#include "store/derived/rules/ruleset.h"
#include "store/rdf/shacl/report/violation.h"
#include "store/util/json/json.h"

/* Raise this when the same document and rules can give a different result. */
enum { FC_JUDGE_VERSION = 1 };
enum { FC_JUDGE_RESULTS_MAX = 200 }; /* further results are counted, but not described */
enum { FC_JUDGE_PART_BYTES_MAX = 128 * 1024 * 1024 }; /* of all parts of one entry */

enum fc_judged {
    FC_JUDGED_CONFORMS = 1, /* no result has the severity sh:Violation */
    FC_JUDGED_VIOLATES,
    FC_JUDGED_NO_RULE,   /* no shape targets anything in an entry of this kind */
    FC_JUDGED_UNCHECKED, /* see `reason` */
};
/* Returns "conforms", "violates", "no_rule" or "unchecked". */
const char *fc_judged_name(enum fc_judged outcome);

struct fc_judgement { /* valid until the validator's next document */
    enum fc_judged outcome;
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
    /* For an entry with parts (store/core/record/part.h): its key, and a function that appends a
     * part's content. If that returns FC_E_MISSING or FC_E_WITHHELD, the reason is "missing_part".
     * If `part` is NULL, parts are ignored. */
    struct fc_span key;
    enum fc_err (*part)(void *ctx, struct fc_span key, struct fc_buf *content);
    void *ctx;
};

/* A validator belongs to one thread at a time, and holds a reference to the rules. Reuse it for
 * many documents, because it caches compiled contexts. Creating one fails only with FC_E_NOMEM. */
struct fc_judge;
FC_MUST_USE enum fc_err fc_judge_create(struct fc_ruleset *rules, struct fc_judge **out);
void fc_judge_destroy(struct fc_judge *validator); /* NULL is fine */

/* Validates a document. Any content gives a result; the call fails only with FC_E_NOMEM or another
 * error from `input->part`. */
FC_MUST_USE enum fc_err fc_judge_document(struct fc_judge *validator,
                                          const struct fc_judge_input *input,
                                          struct fc_judgement *out);

/* Writes the members "verdict", "kind", "reason", "detail", "violations", "warnings", "external"
 * and "results" into an open object. */
void fc_judgement_json(struct fc_json *json, const struct fc_judgement *result);
/* Whether strict publishing refuses the document: it violates the rules or cannot be checked. */
bool fc_judgement_fails(const struct fc_judgement *result);

#endif
