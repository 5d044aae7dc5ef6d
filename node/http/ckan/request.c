#include "node/http/ckan/request.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>

#include "node/http/syntax/text.h"
#include "store/util/ascii.h"
#include "store/util/json/view.h"
#include "store/util/pack.h"
#include "store/util/url.h"

enum fc_err fc_ckan_refuse(struct fc_ckan_request *request, enum fc_ckan_error error,
                           const char *parameter, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    (void)vsnprintf(request->message, sizeof request->message, format, args);
    va_end(args);

    /* A long message may have been cut inside a character. */
    size_t len = strlen(request->message);
    while (!fc_utf8_valid(fc_span(request->message, len)))
        request->message[--len] = '\0';

    request->refused = true;
    request->error = error;
    request->bad_parameter = parameter;
    return FC_E_ARG;
}

/* Looks a parameter up in the action's list of accepted ones, such as "q fq* include_drafts?".
 * Returns the character after its name: '*' for a list, '?' or '!' for a flag, or ' ' for a plain
 * value. Returns 0 if the action has no such parameter. */
static char find_parameter_suffix(const struct fc_ckan_request *request, const char *name)
{
    const char *at = request->action->parameters;
    for (at += strspn(at, " "); *at; at += strspn(at, " ?!*")) {
        size_t len = strcspn(at, " ?!*");
        if (fc_span_eq(fc_span(at, len), fc_span_str(name))) {
            if (at[len] == '\0')
                return ' ';
            return at[len];
        }
        at += len;
    }
    return 0;
}

/* Validates and stores one value; an empty one counts as absent. `name` must live as long as the
 * request. */
static enum fc_err add_value(struct fc_ckan_request *request, const char *name,
                             struct fc_span value)
{
    char suffix = find_parameter_suffix(request, name);
    bool flag = false;
    if (strcmp(name, "_") == 0)
        return FC_OK; /* jQuery's cache buster */
    if (!suffix) {
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, name,
                              "%s does not support the parameter \"%.100s\" on this node.",
                              request->action->name, name);
    }
    if (value.len == 0)
        return FC_OK;
    if (!fc_utf8_valid(value) || memchr(value.data, 0, value.len))
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, name, "Must be UTF-8 text.");
    if (request->parameter_count == FC_CKAN_PARAMETERS_MAX) {
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, name,
                              "A request may have at most %d values.", FC_CKAN_PARAMETERS_MAX);
    }
    if (suffix != '*' && fc_ckan_param_text(request, name, 0))
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, name, "Must have only one value.");

    const char *copy = fc_arena_copy(&request->arena, value);
    if (!copy)
        return FC_E_NOMEM;
    request->parameters[request->parameter_count].name = name;
    request->parameters[request->parameter_count++].value = copy;

    /* '?' and '!' mark boolean flags, and a '!' flag must be false. */
    if ((suffix == '?' || suffix == '!') && !fc_ckan_param_bool(request, name, &flag))
        return FC_E_ARG;
    if (suffix == '!' && flag) {
        return fc_ckan_refuse(request, FC_CKAN_VALIDATION, name,
                              "This node supports only the value false.");
    }
    return FC_OK;
}

/* Stores a JSON value as text. Each item of an array becomes a value of its own. */
static enum fc_err add_json(struct fc_ckan_request *request, const char *name,
                            const struct fc_json_view *value)
{
    enum fc_err err = FC_OK;
    switch (value->kind) {
    case FC_JSON_NONE:
    case FC_JSON_NULL:
        return FC_OK;
    case FC_JSON_BOOL:
        return add_value(request, name, fc_span_str(value->truth ? "true" : "false"));
    case FC_JSON_INT:
    case FC_JSON_REAL:
    case FC_JSON_TEXT:
        return add_value(request, name, value->text);
    case FC_JSON_ARRAY:
        for (const struct fc_json_view *item = value->first; item && err == FC_OK;
             item = item->next) {
            err = add_json(request, name, item);
        }
        return err;
    case FC_JSON_OBJECT:
        break;
    }
    return fc_ckan_refuse(request, FC_CKAN_VALIDATION, name, "Must not be an object.");
}

static enum fc_err parse_json(struct fc_ckan_request *request, struct fc_span text,
                              const struct fc_json_view **value)
{
    struct fc_error error = {};
    enum fc_err err = fc_json_view_read(&request->arena, text, nullptr, value, &error);
    if (err == FC_OK || err == FC_E_NOMEM)
        return err;
    return fc_ckan_refuse(request, FC_CKAN_BAD_REQUEST, nullptr,
                          "The JSON is not valid at line %u, column %u: %s.", error.line,
                          error.column, error.text);
}

static enum fc_err add_parameter(struct fc_ckan_request *request, struct fc_span name,
                                 const struct fc_json_view *value)
{
    const char *copy = fc_arena_copy(&request->arena, name);
    if (!copy)
        return FC_E_NOMEM;
    if (strlen(copy) != name.len || !fc_utf8_valid(name)) {
        return fc_ckan_refuse(request, FC_CKAN_BAD_REQUEST, nullptr,
                              "A parameter's name must be UTF-8 text.");
    }

    /* A list may be a JSON array inside a string: facet.field=["tags"] */
    bool is_encoded_list = value->kind == FC_JSON_TEXT &&
                           find_parameter_suffix(request, copy) == '*' &&
                           fc_ascii_begins(value->text, "[");
    if (!is_encoded_list)
        return add_json(request, copy, value);
    enum fc_err err = parse_json(request, value->text, &value);
    if (err != FC_OK)
        return err;
    return add_json(request, copy, value);
}

/* Reads the parameters of a query string or URL-encoded form. Each value is wrapped as a JSON
 * string, so that it takes the same path as those of a JSON body. */
static enum fc_err read_form(struct fc_ckan_request *request, struct fc_span rest)
{
    struct fc_buf name = {}, value = {};
    struct fc_span raw_name, raw_value;
    enum fc_err err = FC_OK;
    while (err == FC_OK && fc_query_next(&rest, &raw_name, &raw_value)) {
        fc_buf_clear(&name);
        fc_buf_clear(&value);
        err = fc_percent_decode(raw_name, true, &name);
        if (err == FC_OK)
            err = fc_percent_decode(raw_value, true, &value);
        if (err == FC_E_FORMAT) {
            err = fc_ckan_refuse(request, FC_CKAN_BAD_REQUEST, nullptr,
                                 "A parameter has an invalid percent escape; write %% as %%25.");
        }
        if (err == FC_OK && name.len > 0) {
            const struct fc_json_view text = {.kind = FC_JSON_TEXT, .text = fc_buf_span(&value)};
            err = add_parameter(request, fc_buf_span(&name), &text);
        }
    }
    fc_buf_finish(&name);
    fc_buf_finish(&value);
    return err;
}

enum fc_err fc_ckan_request_read(struct fc_ckan_request *request)
{
    const struct fc_json_view *object = nullptr;
    struct fc_span body = fc_http_body(request->call);
    enum fc_err err = read_form(request, fc_http_query_string(request->call));
    if (fc_ascii_begins(body, "\xef\xbb\xbf")) /* a byte order mark */
        body = fc_span(body.data + 3, body.len - 3);
    body = fc_ascii_strip(body);
    if (err != FC_OK || body.len == 0)
        return err;

    /* Refuse a JSON array, and multipart/form-data, which is what fc_is_form tests for. */
    if (body.data[0] == '[' || fc_is_form(fc_http_header(request->call, "Content-Type"))) {
        return fc_ckan_refuse(request, FC_CKAN_BAD_REQUEST, nullptr,
                              "The body must be a JSON object or a URL-encoded form.");
    }
    /* The body decides, not the Content-Type, because curl -d labels JSON as a form. */
    if (body.data[0] != '{')
        return read_form(request, body);

    err = parse_json(request, body, &object);
    if (err != FC_OK)
        return err;
    for (const struct fc_json_view *member = object->first; member && err == FC_OK;
         member = member->next) {
        err = add_parameter(request, member->name, member);
    }
    return err;
}

const char *fc_ckan_param_text(const struct fc_ckan_request *request, const char *name,
                               size_t index)
{
    for (size_t i = 0; i < request->parameter_count; i++) {
        if (strcmp(request->parameters[i].name, name) != 0)
            continue;
        if (index == 0)
            return request->parameters[i].value;
        index--;
    }
    return nullptr;
}

bool fc_ckan_param_bool(struct fc_ckan_request *request, const char *name, bool *out)
{
    const char *text = fc_ckan_param_text(request, name, 0);
    if (text && !fc_http_parse_bool(fc_span_str(text), out)) {
        (void)fc_ckan_refuse(request, FC_CKAN_VALIDATION, name, "Must be " FC_HTTP_BOOL_WORDS ".");
        return false;
    }
    return true;
}

bool fc_ckan_param_uint(struct fc_ckan_request *request, const char *name, uint64_t max,
                        uint64_t *out)
{
    const char *text = fc_ckan_param_text(request, name, 0);
    if (text && !fc_span_uint(fc_span_str(text), max, out)) {
        (void)fc_ckan_refuse(request, FC_CKAN_VALIDATION, name,
                             "Must be an integer from 0 to %" PRIu64 ".", max);
        return false;
    }
    return true;
}
