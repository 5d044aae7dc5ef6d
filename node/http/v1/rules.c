/* The federation's rule set over HTTP: GET /v1/rules describes it, GET /v1/rules/files/{name}
 * serves its files, and POST /v1/validate checks a document against it. */
#include <stdlib.h>

#include "node/http/server/rules.h"
#include "node/http/v1/v1.h"
#include "store/derived/rules/ruleset_summary.h"
#include "store/model/document/envelope.h"
#include "store/util/append.h"
#include "store/util/text_encoding.h"

static void get_rules(struct fc_http_call *call)
{
    struct fc_replica *replica = fc_http_replica(call);
    struct fc_ruleset_status status = {};
    char href[FC_HTTP_BASE_BYTES + 32];
    if (!replica)
        return;
    /* The ruling is the governors' decision on which rule set is in force. Loading that set may
     * fail, which the response reports. `true` waits for it to load. */
    (void)fc_ruleset_ruling(fc_replica_ledger(replica), &status.ruling);
    status.err = fc_ruleset_in_force(replica, true, &status.rules, &status.error);
    (void)snprintf(href, sizeof href, "%s/v1/rules/files/", fc_http_root(call));

    struct fc_json *json = fc_json_create();
    fc_ruleset_status_json(json, &status, href);
    fc_http_reply_json(call, 200, json);
    fc_ruleset_release(status.rules);
}

void fc_http_reply_ruleset_file(struct fc_http_call *call, const struct fc_ruleset *rules,
                                const struct fc_ruleset_file *file)
{
    const struct fc_hash hash = fc_ruleset_hash(rules);
    struct fc_buf body = {};
    char tag[33];
    /* The ETag is the first half of the rule set's hash. */
    fc_hex(hash.b, 16, tag);
    fc_http_etag(call, tag);
    /* A browser would run scripts in an XML file. */
    fc_http_set(call, "Content-Security-Policy", "default-src 'none'; sandbox");
    fc_buf_put(&body, file->content);
    if (body.failed)
        fc_http_fail_err(call, FC_E_NOMEM, nullptr);
    else
        fc_http_reply_as(call, 200, file->media_type, &body);
    fc_buf_finish(&body);
}

static void get_file(struct fc_http_call *call)
{
    struct fc_ruleset *rules;
    if (!fc_http_ruleset(call, &rules))
        return;
    const struct fc_ruleset_file *file =
        rules ? fc_ruleset_files_find(fc_ruleset_files(rules), fc_http_param(call, "name"))
              : nullptr;
    if (file)
        fc_http_reply_ruleset_file(call, rules, file);
    else
        fc_http_fail(call, 404, "MISSING", "The rule set in force has no such file.");
    fc_ruleset_release(rules);
}

/* The state of a POST /v1/validate. post_validate attaches it to the call, validate fills it in on
 * a job thread, and reply_validated sends the result. */
struct validation {
    struct fc_ruleset *rules; /* NULL if the federation has none */
    struct fc_span body;
    struct fc_buf response;
    enum fc_err err;
    struct fc_error syntax_error; /* set if `err` is FC_E_JSON */
};

static void destroy_validation(void *kept)
{
    struct validation *job = kept;
    fc_ruleset_release(job->rules);
    fc_buf_finish(&job->response);
    free(job);
}

static enum fc_err write_response(struct validation *job, const struct fc_conformance *verdict)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    if (job->rules) {
        const struct fc_hash hash = fc_ruleset_hash(job->rules);
        fc_json_hash(json, "rules", &hash);
    } else {
        fc_json_null(json, "rules");
    }
    fc_conformance_json(json, verdict);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, &job->response);
    fc_json_destroy(json);
    return err;
}

/* Tells a body that is no document at all from a document with defects. Returns FC_E_JSON if the
 * text is neither JSON nor a JWT, which the client gets as status 400. Returns FC_OK for other
 * defects, because the verdict reports them.
 *
 * The second argument of fc_envelope_open selects strict parsing. */
static enum fc_err check_syntax(struct fc_span text, struct fc_error *error)
{
    struct fc_arena arena = {};
    struct fc_envelope envelope;
    enum fc_err err = fc_envelope_open(text, false, &arena, &envelope, error);
    /* The first reading was lenient. If it found no JSON at all, read again strictly, because only
     * that reports the line and column. A limit exceeded there counts as a syntax error. */
    if (err == FC_E_JSON && !envelope.root)
        err = fc_envelope_open(text, true, &arena, &envelope, error);
    else if (err != FC_E_NOMEM)
        err = FC_OK;
    fc_arena_finish(&arena);
    return err == FC_E_BOUND ? FC_E_JSON : err;
}

/* Runs on a job thread. */
static void validate(void *kept)
{
    struct validation *job = kept;
    struct fc_conformance verdict = {FC_CONFORMANCE_NO_RULE, "", "", ""};
    struct fc_judge_input input = {};
    struct fc_document_validator *validator = nullptr;
    struct fc_buf decoded = {};

    /* Convert the body to UTF-8. */
    enum fc_err err = fc_decode(job->body, &decoded, &input.content);
    if (err == FC_OK)
        err = check_syntax(input.content, &job->syntax_error);
    if (err == FC_OK && job->rules)
        err = fc_document_validator_create(job->rules, &validator);
    if (validator)
        err = fc_document_validator_run(validator, &input, &verdict);
    job->err = err == FC_OK ? write_response(job, &verdict) : err;
    fc_document_validator_destroy(validator);
    fc_buf_finish(&decoded);
}

static void reply_validated(struct fc_http_call *call)
{
    struct validation *job = fc_http_kept(call);
    char position[64] = "";
    if (job->syntax_error.line > 0) {
        (void)snprintf(position, sizeof position, "line %u, column %u: ", job->syntax_error.line,
                       job->syntax_error.column);
    }
    if (job->err == FC_OK) {
        fc_http_reply(call, 200, "application/json", &job->response);
    } else if (job->err == FC_E_JSON) {
        fc_http_fail(call, 400, fc_err_name(job->err),
                     "The body is neither JSON nor a JWT (%s%s). To check Turtle or RDF/XML, use "
                     "fedcat validate.",
                     position, job->syntax_error.text);
    } else {
        fc_http_fail_err(call, job->err, "the document cannot be validated");
    }
}

static void post_validate(struct fc_http_call *call)
{
    struct validation *job = fc_http_keep_new(call, sizeof *job, destroy_validation);
    if (!job)
        return;
    job->body = fc_http_body(call);
    if (job->body.len == 0)
        fc_http_fail(call, 400, "FORMAT", "Send the document as the body.");
    else if (fc_http_ruleset(call, &job->rules))
        fc_http_work(call, validate, reply_validated);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/v1/rules", get_rules, 0, FC_HTTP_READER},
    {FC_HTTP_GET, "/v1/rules/files/{name}", get_file, 0, FC_HTTP_READER},
    {FC_HTTP_POST, "/v1/validate", post_validate, FC_CONTENT_BYTES_MAX,
     FC_HTTP_READER | FC_HTTP_NO_CHANGE},
};

const struct fc_http_group fc_api_v1_rules = {"rules", routes, sizeof routes / sizeof routes[0]};
