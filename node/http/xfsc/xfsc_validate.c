/* Validation against the federation's rule set in the XFSC Federated Catalogue API: the route POST
 * /assets/validate for published assets, and the verifySchema parameter for uploads. An asset is an
 * entry, and a schema is one of the rule set's files. */
#include <stdlib.h>

#include "node/http/server/rules.h"
#include "node/http/xfsc/xfsc.h"

enum { ASSETS_PER_REQUEST = 20 }; /* at most, as in XFSC */

/* If the query sets verifySchema or strict, validates the document against the federation's rules.
 * Returns false after sending an error response, as it does if the document violates them.
 *
 * After a validation, `*judged` is true only if some shapes applied and the document conforms to
 * them. `judged` may be NULL. */
bool fc_xfsc_check_schema(struct fc_http_call *call, struct fc_span content, bool *judged)
{
    struct fc_http_validation result = {};
    char text[FC_HTTP_VALIDATION_TEXT_BYTES];
    bool verify = false, strict = false;
    if (!fc_xfsc_query_bool(call, "verifySchema", &verify) ||
        !fc_xfsc_query_bool(call, "strict", &strict))
        return false;
    if (!verify && !strict)
        return true;

    bool passes = fc_http_validate(call, &(struct fc_judge_input){.content = content}, &result);
    if (passes && fc_conformance_fails(&result.result)) {
        fc_xfsc_refuse(call, 422, "verification_error", "Schema error: %s",
                       fc_http_validation_text(&result.result, text));
        passes = false;
    }
    if (judged)
        *judged = result.result.outcome == FC_CONFORMANCE_CONFORMS;
    fc_http_validation_finish(&result);
    return passes;
}

/* The state of a POST /assets/validate. Assets are validated one at a time, with a pause for other
 * clients in between. */
struct request {
    struct fc_json_value *body;
    const struct fc_json_value *assets, *schemas; /* the lists of ids in `body` */
    struct fc_ruleset *rules;
    struct fc_http_validation validation;
    struct fc_json *violations; /* a JSON array to which each asset's violations are appended */
    size_t next;                /* index into `assets` */
    unsigned kinds; /* the kinds of the assets so far: a mask of 1 << fc_ruleset_kind_index */
    bool violated;  /* at least one asset violates the rules */

    /* The asset being validated. */
    struct fc_replica *replica;
    struct fc_hash participant;
    struct fc_buf key, content;
    bool found;
};

static void destroy_request(void *kept)
{
    struct request *request = kept;
    fc_json_free(request->body);
    fc_ruleset_release(request->rules);
    fc_http_validation_finish(&request->validation);
    fc_json_destroy(request->violations);
    fc_buf_finish(&request->key);
    fc_buf_finish(&request->content);
    free(request);
}

/* Reads a document from the asset's feed. The validator also calls it for other entries there. */
static enum fc_err read_content(void *ctx, struct fc_span key, struct fc_buf *content)
{
    const struct request *request = ctx;
    const struct fc_hash key_hash = fc_key_hash(key);
    return fc_replica_content(request->replica, &request->participant, &key_hash, content);
}

/* Remembers the first matching entry whose content this node has. */
static enum fc_err select_first_present(void *ctx, const struct fc_hash *participant,
                                        const struct fc_entry *entry)
{
    struct request *request = ctx;
    if (request->found || entry->state != FC_CONTENT_PRESENT)
        return FC_OK;
    request->found = true;
    request->participant = *participant;
    fc_buf_append(&request->key, entry->key.data, entry->key.len);
    return fc_buf_check(&request->key);
}

/* Finds an asset, and reads it into the request. Returns false after sending an error response. */
static bool load_asset(struct fc_http_call *call, struct request *request, const char *id)
{
    struct fc_hash caller;
    const bool has_caller = fc_xfsc_caller(call, request->replica, &caller);
    request->found = false;
    fc_buf_clear(&request->key);
    fc_buf_clear(&request->content);

    /* fc_xfsc_called visits the entries that have the id as their key or subject, the best first.
     * FC_E_BOUND only means that it did not visit them all. */
    enum fc_err err = fc_xfsc_called(request->replica, fc_span_str(id),
                                     has_caller ? &caller : nullptr, select_first_present, request);
    if (request->found && (err == FC_OK || err == FC_E_BOUND))
        err = read_content(request, fc_buf_span(&request->key), &request->content);
    if (err != FC_OK)
        fc_xfsc_refuse_err(call, err, "The asset cannot be read");
    else if (!request->found)
        fc_http_fail(call, 404, "not_found_error", "No feed has an asset with the id %s.", id);
    return err == FC_OK && request->found;
}

static void add_violations(struct fc_json *json, const struct fc_conformance *verdict)
{
    static const char *const severities[] = {"VIOLATION", "WARNING", "INFO"};
    char text[2048];
    for (uint32_t i = 0; i < verdict->result_count; i++) {
        const struct fc_violation *violation = &verdict->results[i];
        (void)snprintf(text, sizeof text, "%s. %s", violation->problem, violation->fix);
        fc_json_object(json, nullptr);
        if (violation->focus)
            fc_json_text(json, "focusNode", violation->focus);
        if (violation->path)
            fc_json_text(json, "resultPath", violation->path);
        /* If the text was truncated, give only the problem, without the suggested fix. */
        bool fits = strlen(text) + 1 < sizeof text;
        fc_json_text(json, "message", fits ? text : violation->problem);
        fc_json_text(json, "severity", severities[violation->severity]);
        if (violation->shape)
            fc_json_text(json, "sourceShape", violation->shape);
        fc_json_end(json);
    }
}

/* Whether the file has shapes for the kind (dataset, service, ...) of any asset validated so
 * far. */
static bool is_applied(const struct request *request, const struct fc_ruleset_file *file)
{
    return file->role == FC_RULESET_SHAPES && (file->kinds & request->kinds);
}

static const char *text_at(const struct fc_json_value *list, size_t index)
{
    return fc_json_as_text(fc_json_at(list, index));
}

/* This node always validates against the whole rule set. So if the client lists schemaIds, the list
 * must include every file whose shapes were applied. Returns false after sending an error
 * response. */
static bool check_all_shapes_named(struct fc_http_call *call, const struct request *request)
{
    const struct fc_ruleset_files *files = fc_ruleset_files(request->rules);
    const size_t count = fc_json_count(request->schemas);
    for (uint32_t i = 0; i < files->count && count > 0; i++) {
        const struct fc_ruleset_file *file = &files->items[i];
        bool missing = is_applied(request, file);
        for (size_t j = 0; j < count && missing; j++)
            missing = !fc_span_eq(file->name, fc_span_str(text_at(request->schemas, j)));
        if (missing) {
            fc_xfsc_refuse(call, 400, "client_error",
                           "The shapes for a kind of asset apply together: add %.*s to schemaIds, "
                           "or use validateAgainstAllSchemas.",
                           (int)file->name.len, (const char *)file->name.data);
            return false;
        }
    }
    return true;
}

static void reply_report(struct fc_http_call *call, struct request *request)
{
    const struct fc_ruleset_files *files = fc_ruleset_files(request->rules);
    struct fc_buf violations = {};
    fc_json_end(request->violations);
    if (fc_json_write(request->violations, &violations) != FC_OK) {
        fc_buf_finish(&violations);
        fc_xfsc_refuse_err(call, FC_E_NOMEM, "The report cannot be written");
        return;
    }

    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_array(json, "assetIds");
    for (size_t i = 0; i < fc_json_count(request->assets); i++)
        fc_json_text(json, nullptr, text_at(request->assets, i));
    fc_json_end(json);
    fc_json_array(json, "schemaIds");
    for (uint32_t i = 0; i < files->count; i++)
        if (is_applied(request, &files->items[i]))
            fc_json_span(json, nullptr, files->items[i].name);
    fc_json_end(json);

    fc_json_bool(json, "conforms", !request->violated);
    fc_json_time(json, "validatedAt", fc_http_now_ms(call));
    /* XFSC's format requires an id here. Results are not stored, so it is always 0. */
    fc_json_array(json, "validationResultIds");
    fc_json_uint(json, nullptr, 0);
    fc_json_end(json);
    fc_json_object(json, "report");
    fc_json_bool(json, "conforms", !request->violated);
    /* Insert the finished array verbatim. */
    fc_json_made(json, "violations", fc_buf_span(&violations));
    fc_json_end(json);
    fc_json_end(json);
    fc_http_reply_json(call, 200, json);
    fc_buf_finish(&violations);
}

/* Validates one asset, and then yields or sends the report. While the search index is being
 * rebuilt, fc_xfsc_ready suspends the request and calls this again. */
static void validate_next_asset(struct fc_http_call *call)
{
    struct request *request = fc_http_kept(call);
    const struct fc_conformance *verdict = &request->validation.result;
    const char *id = text_at(request->assets, request->next);
    char text[FC_HTTP_VALIDATION_TEXT_BYTES];
    request->replica = fc_http_replica(call);
    if (!request->replica || !fc_xfsc_ready(call, request->replica, validate_next_asset) ||
        !load_asset(call, request, id))
        return;

    const struct fc_judge_input input = {fc_buf_span(&request->content), fc_buf_span(&request->key),
                                         read_content, request};
    if (!fc_http_validate(call, &input, &request->validation))
        return;
    if (verdict->outcome == FC_CONFORMANCE_UNCHECKED) {
        fc_http_fail(call, 422, "verification_error", "%.100s: %s", id,
                     fc_http_validation_text(verdict, text));
        return;
    }

    const int kind = fc_ruleset_kind_index(fc_span_str(verdict->kind));
    if (kind >= 0)
        request->kinds |= 1U << kind;
    request->violated = request->violated || verdict->outcome == FC_CONFORMANCE_VIOLATES;
    add_violations(request->violations, verdict);

    request->next++;
    if (request->next < fc_json_count(request->assets))
        fc_http_pause(call, validate_next_asset);
    else if (check_all_shapes_named(call, request))
        reply_report(call, request);
}

/* An absent or null value counts as an empty list. */
static bool is_list_of_texts(const struct fc_json_value *list)
{
    for (size_t i = 0; i < fc_json_count(list); i++)
        if (!text_at(list, i))
            return false;
    enum fc_json_kind kind = fc_json_kind(list);
    return kind == FC_JSON_ARRAY || kind == FC_JSON_NULL || kind == FC_JSON_NONE;
}

/* Returns false after sending an error response. */
static bool read_request(struct fc_http_call *call, struct request *request)
{
    const char *problem = nullptr;
    if (fc_json_parse(fc_http_body(call), &request->body, nullptr) != FC_OK)
        request->body = nullptr;
    request->assets = fc_json_get(request->body, "assetIds");
    request->schemas = fc_json_get(request->body, "schemaIds");
    const size_t asset_count = fc_json_count(request->assets),
                 schemas = fc_json_count(request->schemas);
    const bool use_all_schemas =
        fc_json_as_bool(fc_json_get(request->body, "validateAgainstAllSchemas"));

    if (asset_count == 0 || asset_count > ASSETS_PER_REQUEST || !is_list_of_texts(request->assets))
        problem = "The body must be a JSON object whose assetIds lists 1 to 20 ids.";
    else if (!is_list_of_texts(request->schemas) || (use_all_schemas && schemas > 0))
        problem = "Give either a list of schemaIds or validateAgainstAllSchemas.";
    if (problem)
        fc_xfsc_refuse(call, 400, "client_error", "%s", problem);
    if (problem || !fc_http_ruleset(call, &request->rules))
        return false;

    if (!use_all_schemas && schemas == 0)
        problem = "No schemas are named: give schemaIds, or set validateAgainstAllSchemas to true.";
    else if (!request->rules || fc_ruleset_kinds(request->rules) == 0)
        problem = "The federation's rules have no shapes.";
    for (size_t i = 0; i < schemas && !problem; i++)
        if (!fc_ruleset_files_find(fc_ruleset_files(request->rules),
                                   fc_span_str(text_at(request->schemas, i))))
            problem = "schemaIds names a schema that is not in force; see /schemas.";
    if (problem)
        fc_xfsc_refuse(call, 404, "not_found_error", "%s", problem);
    return !problem;
}

/* POST /xfsc/assets/validate */
void fc_xfsc_validate(struct fc_http_call *call)
{
    struct request *request = fc_xfsc_keep_new(call, sizeof *request, destroy_request);
    if (!request)
        return;
    request->violations = fc_json_create();
    fc_json_array(request->violations, nullptr);
    if (read_request(call, request))
        validate_next_asset(call);
}
