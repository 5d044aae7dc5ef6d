#include "node/http/server/rules.h"

#include <inttypes.h>

#include "store/derived/rules/cache.h"

bool fc_http_ruleset(struct fc_http_call *call, struct fc_ruleset **rules)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_error error;
    *rules = nullptr;
    if (!replica)
        return false;
    enum fc_err err = fc_ruleset_in_force(replica, true, rules, &error);
    if (err == FC_E_AGAIN) {
        fc_http_set(call, "Retry-After", "5");
        fc_http_fail(call, 503, "RULES_ARRIVING", "The rule set has not reached this node yet.");
    } else if (err != FC_OK && err != FC_E_MISSING) {
        fc_http_fail(call, 503, "RULES_UNUSABLE", "This node cannot load the rule set: %s.",
                     error.text);
    }
    /* FC_E_MISSING means that the federation has no rule set, which is not an error. */
    return err == FC_OK || err == FC_E_MISSING;
}

bool fc_http_validate(struct fc_http_call *call, const struct fc_judge_input *input,
                      struct fc_http_validation *out)
{
    struct fc_ruleset *rules = nullptr;
    enum fc_err err = FC_OK;
    /* Create the validator, unless `out` has one from an earlier document. */
    if (!out->validator && !fc_http_ruleset(call, &rules))
        return false;
    if (rules) {
        out->rules = fc_ruleset_hash(rules);
        err = fc_document_validator_create(rules, &out->validator);
        fc_ruleset_release(rules);
    }

    out->result = (struct fc_conformance){FC_CONFORMANCE_NO_RULE, "", "", ""};
    if (err == FC_OK && out->validator)
        err = fc_document_validator_run(out->validator, input, &out->result);
    if (err != FC_OK)
        fc_http_fail_err(call, err, "the document cannot be validated");
    return err == FC_OK;
}

void fc_http_validation_finish(struct fc_http_validation *validation)
{
    fc_document_validator_destroy(validation->validator);
    *validation = (struct fc_http_validation){};
}

char *fc_http_validation_text(const struct fc_conformance *result,
                              char out[FC_HTTP_VALIDATION_TEXT_BYTES])
{
    enum { LIST_BYTES = FC_HTTP_VALIDATION_TEXT_BYTES - 32 }; /* the rest is for the count */
    const bool unchecked = result->outcome == FC_CONFORMANCE_UNCHECKED;
    /* An unchecked document has one item to list: the reason. */
    const uint32_t count = unchecked ? 1 : result->violations;
    uint32_t shown = 0;

    size_t len = (size_t)snprintf(out, LIST_BYTES, "The document %s the federation's rules",
                                  unchecked ? "cannot be checked against" : "does not conform to");
    /* List as many items as fit. `results` may hold fewer than all violations. The 2 is for the
     * separator and its space. */
    for (; shown < count && (unchecked || shown < result->result_count); shown++) {
        const char *text = unchecked ? result->detail : result->results[shown].problem;
        if (len + strlen(text) + 2 >= LIST_BYTES)
            break;
        len += (size_t)snprintf(out + len, LIST_BYTES - len, "%s %s", shown ? ";" : ":", text);
    }

    if (shown < count && !unchecked)
        len += (size_t)snprintf(out + len, FC_HTTP_VALIDATION_TEXT_BYTES - len,
                                " (%" PRIu32 " violations in all)", count);
    (void)snprintf(out + len, FC_HTTP_VALIDATION_TEXT_BYTES - len, ".");
    return out;
}

static void refuse_nonconforming(struct fc_http_call *call,
                                 const struct fc_http_validation *validation)
{
    char text[FC_HTTP_VALIDATION_TEXT_BYTES];
    struct fc_buf body = {};
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "type", "about:blank");
    fc_json_text(json, "title", "Unprocessable Content");
    fc_json_uint(json, "status", 422);
    fc_json_text(json, "code", "NONCONFORMING");
    fc_json_text(json, "detail", fc_http_validation_text(&validation->result, text));
    fc_json_object(json, "validation");
    fc_json_hash(json, "rules", &validation->rules);
    fc_conformance_json(json, &validation->result);
    fc_json_end(json);
    fc_json_end(json);

    enum fc_err err = fc_json_write(json, &body);
    if (err == FC_OK)
        fc_http_reply(call, 422, "application/problem+json", &body);
    else
        fc_http_fail_err(call, err, nullptr);
    fc_json_destroy(json);
    fc_buf_finish(&body);
}

static bool check_conformance(struct fc_http_call *call, struct fc_span document)
{
    struct fc_http_validation validation = {};
    bool passes =
        fc_http_validate(call, &(struct fc_judge_input){.content = document}, &validation);
    if (passes && fc_conformance_fails(&validation.result)) {
        refuse_nonconforming(call, &validation);
        passes = false;
    }
    fc_http_validation_finish(&validation);
    return passes;
}

bool fc_http_conforms_if_strict(struct fc_http_call *call, struct fc_span document)
{
    bool strict = false;
    if (!fc_http_query_bool(call, "strict", &strict))
        return false;
    return !strict || check_conformance(call, document);
}
