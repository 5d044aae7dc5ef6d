/* API reference at /api: an index, and a page for each tag, operation and schema of the embedded
 * OpenAPI description. Its text is English in every language of the page.
 *
 * The description is ours and is tested, so its required members are not checked here. Each request
 * parses it anew, which spares every node the memory for pages that are rarely read. */
#include <string.h>

#include "node/http/html/api_schema.h"
#include "node/http/html/pages.h"
#include "node/http/v1/openapi.h"
#include "store/util/append.h"

struct reference {
    struct fc_html_page page;
    const struct fc_json_value *description;
    struct fc_span name; /* of the tag, operation or schema in the request's path */
};

/* An iterator over the operations, in the order of the description. It starts zeroed. */
struct operation {
    const char *path, *method;
    const struct fc_json_value *value, *path_item;
    void *path_cursor, *method_cursor;
};

static bool next_operation(const struct reference *reference, struct operation *at)
{
    const struct fc_json_value *paths = fc_json_get(reference->description, "paths");
    while (!at->path ||
           !(at->method = fc_json_next(at->path_item, &at->method_cursor, &at->value))) {
        at->path = fc_json_next(paths, &at->path_cursor, &at->path_item);
        at->method_cursor = nullptr;
        if (!at->path)
            return false;
    }
    return true;
}

static const char *tag_of(const struct operation *operation)
{
    return fc_json_as_text(fc_json_at(fc_json_get(operation->value, "tags"), 0));
}

static bool is_requested(const struct reference *reference, const char *name)
{
    return fc_span_eq(reference->name, fc_span_str(name));
}

static const struct fc_json_value *components(const struct reference *reference, const char *kind)
{
    return fc_json_get(fc_json_get(reference->description, "components"), kind);
}

/* Appends the links to the pages above this one, and its heading. `parent` is NULL for a page
 * directly below the index; else it is a name, and `folder` and `item` make up its path. */
static void put_heading(struct fc_html_page *page, const char *title, const char *parent,
                        const char *folder, const char *item)
{
    fc_buf_format(&page->title, "%s · API reference", title);
    fc_markup(&page->main, nullptr,
              "<nav class=\"small\" aria-label=\"Breadcrumb\"><a href=\"%s/api\">API reference</a>",
              page->root);
    if (parent)
        fc_markup(&page->main, nullptr, " / <a href=\"%s/api/%s%s\">%s</a>", page->root, folder,
                  item, parent);
    fc_markup(&page->main, nullptr, "</nav>\n<h1>%s</h1>\n", title);
}

static void begin_section(struct fc_html_page *page, const char *heading)
{
    fc_markup(&page->main, nullptr, "<section class=\"card stack\">\n<h2>%s</h2>\n", heading);
}

static void end_section(struct fc_html_page *page)
{
    fc_buf_text(&page->main, "</section>\n");
}

static void put_method_and_path(struct fc_html_page *page, const struct operation *operation)
{
    const bool is_get = strcmp(operation->method, "get") == 0;
    fc_markup(&page->main, nullptr, "<span class=\"badge %s\">", is_get ? "kind" : "warn");
    for (const char *at = operation->method; *at; at++) {
        const char capital = (char)(*at - 'a' + 'A');
        fc_markup_text(&page->main, fc_span(&capital, 1));
    }
    fc_markup(&page->main, nullptr, "</span> <code>%s%s</code>", page->root, operation->path);
}

static bool put_index(struct reference *reference)
{
    struct fc_html_page *page = &reference->page;
    const struct fc_json_value *info = fc_json_get(reference->description, "info");
    const struct fc_json_value *tags = fc_json_get(reference->description, "tags");
    fc_buf_text(&page->title, "API reference");
    fc_buf_text(&page->summary, fc_json_get_text(info, "summary"));
    fc_markup(&page->main, nullptr,
              "<h1>API reference</h1>\n<p class=\"lead\">%s. For programs, the same is in "
              "<a href=\"%s/v1/openapi.json\">openapi.json</a>.</p>\n",
              fc_json_get_text(info, "summary"), page->root);
    begin_section(page, "Operations by topic");
    fc_buf_text(&page->main, "<dl class=\"facts\">\n");
    for (size_t i = 0; i < fc_json_count(tags); i++) {
        const char *name = fc_json_get_text(fc_json_at(tags, i), "name");
        fc_markup(&page->main, nullptr, "<dt><a href=\"%s/api/tags/%s\">%s</a></dt>\n<dd>",
                  page->root, name, name);
        fc_api_schema_put_text(page, fc_json_get_text(fc_json_at(tags, i), "description"));
        fc_buf_text(&page->main, "</dd>\n");
    }
    fc_markup(&page->main, nullptr, "</dl>\n<p><a href=\"%s/api/schemas\">All schemas</a></p>\n",
              page->root);
    end_section(page);
    begin_section(page, "Using the API");
    fc_api_schema_put_text(page, fc_json_get_text(info, "description"));
    end_section(page);
    return true;
}

static void put_operation_list(struct reference *reference)
{
    struct fc_html_page *page = &reference->page;
    fc_buf_text(&page->main, "<div class=\"card\"><dl>\n");
    for (struct operation at = {}; next_operation(reference, &at);) {
        if (!is_requested(reference, tag_of(&at)))
            continue;
        fc_markup(&page->main, nullptr, "<dt><a href=\"%s/api/operations/%s\">%s</a></dt>\n<dd><p>",
                  page->root, fc_json_get_text(at.value, "operationId"),
                  fc_json_get_text(at.value, "summary"));
        put_method_and_path(page, &at);
        fc_buf_text(&page->main, "</p></dd>\n");
    }
    fc_buf_text(&page->main, "</dl></div>\n");
}

static bool put_tag(struct reference *reference)
{
    const struct fc_json_value *tags = fc_json_get(reference->description, "tags");
    for (size_t i = 0; i < fc_json_count(tags); i++) {
        const struct fc_json_value *tag = fc_json_at(tags, i);
        if (!is_requested(reference, fc_json_get_text(tag, "name")))
            continue;
        put_heading(&reference->page, fc_json_get_text(tag, "name"), nullptr, nullptr, nullptr);
        fc_api_schema_put_text(&reference->page, fc_json_get_text(tag, "description"));
        put_operation_list(reference);
        return true;
    }
    return false;
}

/* Appends a parameter or a response header, as an item of a <dl>. */
static void put_parameter(struct fc_html_page *page, const char *name, const char *place,
                          const struct fc_json_value *parameter)
{
    const struct fc_json_value *schema = fc_json_get(parameter, "schema");
    const struct fc_json_value *explode = fc_json_get(parameter, "explode");
    fc_api_schema_put_term(page, name, schema, place,
                           fc_json_as_bool(fc_json_get(parameter, "required")));
    fc_buf_text(&page->main, "<dd>");
    fc_api_schema_put_text(page, fc_json_get_text(parameter, "description"));
    fc_api_schema_put_details(page, schema);
    if (explode && fc_json_get(schema, "items")) {
        const char *advice = "Separate values with commas.";
        if (fc_json_as_bool(explode))
            advice = "Repeat the parameter for each value.";
        fc_markup(&page->main, nullptr, "<p class=\"small muted\">%s</p>\n", advice);
    }
    fc_api_schema_put_values(page, "Example", fc_json_get(parameter, "example"));
    fc_buf_text(&page->main, "</dd>\n");
}

static void put_parameters(struct fc_html_page *page, const struct fc_json_value *parameters)
{
    if (fc_json_count(parameters) == 0)
        return;
    begin_section(page, "Parameters");
    fc_buf_text(&page->main, "<dl>\n");
    for (size_t i = 0; i < fc_json_count(parameters); i++) {
        const struct fc_json_value *parameter = fc_json_at(parameters, i);
        put_parameter(page, fc_json_get_text(parameter, "name"), fc_json_get_text(parameter, "in"),
                      parameter);
    }
    fc_buf_text(&page->main, "</dl>\n");
    end_section(page);
}

/* Appends the description of a request body or a response, and its form in each media type. */
static void put_body(struct fc_html_page *page, const struct fc_json_value *body)
{
    const struct fc_json_value *content = fc_json_get(body, "content"), *form;
    void *cursor = nullptr;
    fc_api_schema_put_text(page, fc_json_get_text(body, "description"));
    for (const char *type; content && (type = fc_json_next(content, &cursor, &form));) {
        fc_markup(&page->main, nullptr, "<p class=\"small muted\"><code>%s</code>: ", type);
        fc_api_schema_put_type(page, fc_json_get(form, "schema"));
        fc_buf_text(&page->main, "</p>\n");
        fc_api_schema_put_details(page, fc_json_get(form, "schema"));
        fc_api_schema_put_example(page, fc_json_get(form, "example"));
    }
}

static void put_headers(struct fc_html_page *page, const struct fc_json_value *headers)
{
    const struct fc_json_value *header;
    void *cursor = nullptr;
    if (!headers)
        return;
    fc_buf_text(&page->main, "<dl>\n");
    for (const char *name; (name = fc_json_next(headers, &cursor, &header));)
        put_parameter(page, name, "header", header);
    fc_buf_text(&page->main, "</dl>\n");
}

static void put_responses(struct fc_html_page *page, const struct fc_json_value *responses)
{
    const struct fc_json_value *response;
    void *cursor = nullptr;
    begin_section(page, "Responses");
    fc_buf_text(&page->main, "<dl class=\"responses\">\n");
    for (const char *status; (status = fc_json_next(responses, &cursor, &response));) {
        fc_markup(&page->main, nullptr, "<dt><span class=\"badge %s\">%s</span></dt>\n<dd>",
                  status[0] < '4' ? "good" : "bad", status);
        put_body(page, response);
        put_headers(page, fc_json_get(response, "headers"));
        fc_buf_text(&page->main, "</dd>\n");
    }
    fc_buf_text(&page->main, "</dl>\n");
    end_section(page);
}

static void put_security(struct reference *reference, const struct fc_json_value *requirements)
{
    const struct fc_json_value *schemes = components(reference, "securitySchemes"), *scopes;
    if (fc_json_count(requirements) == 0)
        return;
    begin_section(&reference->page, "Authentication");
    for (size_t i = 0; i < fc_json_count(requirements); i++) {
        void *cursor = nullptr;
        const char *name = fc_json_next(fc_json_at(requirements, i), &cursor, &scopes);
        const struct fc_json_value *scheme = name ? fc_json_get(schemes, name) : nullptr;
        fc_api_schema_put_text(&reference->page, fc_json_get_text(scheme, "description"));
        fc_api_schema_put_values(&reference->page, "Scheme of the Authorization header",
                                 fc_json_get(scheme, "scheme"));
    }
    end_section(&reference->page);
}

static bool put_operation(struct reference *reference)
{
    struct fc_html_page *page = &reference->page;
    struct operation at = {};
    do {
        if (!next_operation(reference, &at))
            return false;
    } while (!is_requested(reference, fc_json_get_text(at.value, "operationId")));

    const struct fc_json_value *body = fc_json_get(at.value, "requestBody");
    put_heading(page, fc_json_get_text(at.value, "summary"), tag_of(&at), "tags/", tag_of(&at));
    fc_buf_text(&page->main, "<p>");
    put_method_and_path(page, &at);
    fc_buf_text(&page->main, "</p>\n");
    fc_api_schema_put_text(page, fc_json_get_text(at.value, "description"));
    put_security(reference, fc_json_get(at.value, "security"));
    put_parameters(page, fc_json_get(at.value, "parameters"));
    if (body) {
        const bool is_required = fc_json_as_bool(fc_json_get(body, "required"));
        begin_section(page, is_required ? "Request body" : "Request body (optional)");
        put_body(page, body);
        end_section(page);
    }
    put_responses(page, fc_json_get(at.value, "responses"));
    return true;
}

/* Returns the first name after `previous` in alphabetical order, or NULL. */
static const char *next_name(const struct fc_json_value *object, const char *previous)
{
    const struct fc_json_value *value;
    const char *least = nullptr;
    void *cursor = nullptr;
    for (const char *name; (name = fc_json_next(object, &cursor, &value));)
        if (strcmp(name, previous) > 0 && (!least || strcmp(name, least) < 0))
            least = name;
    return least;
}

static bool put_schema_list(struct reference *reference)
{
    struct fc_html_page *page = &reference->page;
    const struct fc_json_value *schemas = components(reference, "schemas");
    put_heading(page, "Schemas", nullptr, nullptr, nullptr);
    fc_buf_text(&page->main, "<ul class=\"card\">\n");
    for (const char *name = ""; (name = next_name(schemas, name));)
        fc_markup(&page->main, nullptr, "<li><a href=\"%s/api/schemas/%s\">%s</a></li>\n",
                  page->root, name, name);
    fc_buf_text(&page->main, "</ul>\n");
    return true;
}

static bool put_schema(struct reference *reference)
{
    struct fc_html_page *page = &reference->page;
    const struct fc_json_value *schemas = components(reference, "schemas"), *schema;
    void *cursor = nullptr;
    for (const char *name; (name = fc_json_next(schemas, &cursor, &schema));) {
        if (!is_requested(reference, name))
            continue;
        put_heading(page, name, "Schemas", "schemas", "");
        fc_buf_text(&page->main, "<div class=\"card stack\">\n<p class=\"small muted\">Type: ");
        fc_api_schema_put_type(page, schema);
        fc_buf_text(&page->main, "</p>\n");
        fc_api_schema_put_details(page, schema);
        fc_buf_text(&page->main, "</div>\n");
        return true;
    }
    return false;
}

/* `put_content` returns false if the description has nothing of the requested name. */
static void reply(struct fc_http_call *call, const char *path,
                  bool (*put_content)(struct reference *reference))
{
    struct fc_json_value *description;
    const enum fc_err err = fc_json_parse(fc_openapi(), &description, nullptr);
    if (err != FC_OK) {
        fc_http_fail_err(call, err, "the description of the API cannot be read");
        return;
    }
    struct reference reference = {.description = description, .name = fc_http_param(call, "name")};
    struct fc_html_page *page = &reference.page;
    fc_page_begin(call, page);
    fc_buf_text(&page->path, path);
    fc_buf_put(&page->path, reference.name);
    fc_buf_text(&page->main, "<div class=\"reference stack\" lang=\"en\">\n");
    const bool is_found = put_content(&reference);
    fc_buf_text(&page->main, "</div>\n");
    fc_json_free(description);
    if (is_found) {
        fc_page_reply(page, 200);
    } else {
        fc_page_finish(page);
        fc_page_not_found(call);
    }
}

void fc_page_api(struct fc_http_call *call)
{
    reply(call, "/api", put_index);
}

void fc_page_api_tag(struct fc_http_call *call)
{
    reply(call, "/api/tags/", put_tag);
}

void fc_page_api_operation(struct fc_http_call *call)
{
    reply(call, "/api/operations/", put_operation);
}

void fc_page_api_schemas(struct fc_http_call *call)
{
    reply(call, "/api/schemas", put_schema_list);
}

void fc_page_api_schema(struct fc_http_call *call)
{
    reply(call, "/api/schemas/", put_schema);
}
