/* Lets HTTP handlers get the federation's current rule set (its SHACL shapes), and validate
 * documents against it. */
#ifndef FC_NODE_HTTP_SERVER_RULES_H
#define FC_NODE_HTTP_SERVER_RULES_H

#include "node/http/server/http.h"
#include "store/derived/rules/document_validator.h"

/* Sets `*rules` to the rule set in force, or to NULL if there is none. The caller releases it with
 * fc_ruleset_release. If it has not arrived or cannot be loaded, answers the call with 503 and
 * returns false. */
bool fc_http_ruleset(struct fc_http_call *call, struct fc_ruleset **rules);

/* Answers 200 with one of the rule set's files. Defined in node/http/v1/rules.c. */
void fc_http_reply_ruleset_file(struct fc_http_call *call, const struct fc_ruleset *rules,
                                const struct fc_ruleset_file *file);

/* The result of validating a document. Zero-initialise it, and free it with
 * fc_http_validation_finish. */
struct fc_http_validation {
    /* Owns the memory of `result`. NULL if there is no rule set. */
    struct fc_document_validator *validator;
    struct fc_hash rules; /* the hash of the rule set that was used */
    struct fc_conformance result;
};

/* Validates the document in `input`, on this thread. A handler may pass the same `out` for several
 * documents, which reuses the validator and replaces the result. Returns false if it has answered
 * the call with an error. A document that violates the rules is not an error. */
bool fc_http_validate(struct fc_http_call *call, const struct fc_judge_input *input,
                      struct fc_http_validation *out);
void fc_http_validation_finish(struct fc_http_validation *validation);
enum { FC_HTTP_VALIDATION_TEXT_BYTES = 500 };

/* Writes one sentence with the first violations, or with the reason why the document cannot be
 * checked. Returns `out`. */
char *fc_http_validation_text(const struct fc_conformance *result,
                              char out[FC_HTTP_VALIDATION_TEXT_BYTES]);

/* Validates the document if the query has strict=true. Returns false if it has answered the call:
 * with 422 and the result if the document violates the rules or cannot be checked, or with another
 * error. */
bool fc_http_conforms_if_strict(struct fc_http_call *call, struct fc_span document);

#endif
