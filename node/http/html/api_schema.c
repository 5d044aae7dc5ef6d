#include "node/http/html/api_schema.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"

enum { OPEN_EXAMPLE_BYTES_MAX = 1500 }; /* a longer example is folded */

/* Keywords that are shown as a label and their values. */
static const struct {
    const char *keyword, *label;
} constraints[] = {
    {"const", "Always"},
    {"enum", "Values"},
    {"default", "Default"},
    {"format", "Format"},
    {"pattern", "Pattern"},
    {"minimum", "Minimum"},
    {"maximum", "Maximum"},
    {"minLength", "Minimum length"},
    {"maxLength", "Maximum length"},
    {"minItems", "Minimum items"},
    {"maxItems", "Maximum items"},
    {"contentMediaType", "Media type"},
    {"contentEncoding", "Encoding"},
    {"examples", "Examples"},
};

/* Keywords whose value is a list of schemas. */
static const struct {
    const char *keyword, *separator, *label;
} combinations[] = {
    {"oneOf", " or ", "One of"},
    {"anyOf", " or ", "Any of"},
    {"allOf", " and ", "All of"},
};

/* Appends the text up to the closing `mark` as an element, and returns the position after it.
 * Returns NULL if `at` does not begin a marked span that closes before `end`. */
static const char *put_marked(struct fc_buf *out, const char *at, const char *end, const char *mark,
                              const char *element)
{
    const size_t len = strlen(mark);
    const char *close = strncmp(at, mark, len) == 0 ? strstr(at + len, mark) : nullptr;
    if (!close || close >= end)
        return nullptr;
    fc_markup(out, nullptr, "<%s>%.*s</%s>", element, (int)(close - at - len), at + len, element);
    return close + len;
}

static void put_paragraph(struct fc_buf *out, const char *at, const char *end)
{
    fc_buf_text(out, "<p>");
    while (at < end) {
        const char *next = put_marked(out, at, end, "`", "code");
        if (!next)
            next = put_marked(out, at, end, "**", "strong");
        if (!next) {
            next = at + 1 + strcspn(at + 1, "`*\n");
            fc_markup_text(out, fc_span(at, (size_t)(next - at)));
        }
        at = next;
    }
    fc_buf_text(out, "</p>\n");
}

void fc_api_schema_put_text(struct fc_html_page *page, const char *text)
{
    while (text && *text) {
        const char *end = strstr(text, "\n\n");
        if (!end)
            end = text + strlen(text);
        put_paragraph(&page->main, text, end);
        text = end + strspn(end, "\n");
    }
}

static void put_value(struct fc_buf *out, const struct fc_json_value *value)
{
    const char *text = fc_json_as_text(value);
    struct fc_buf json = {};
    if (text && text[0])
        fc_buf_text(&json, text);
    else if (fc_json_dump(value, &json) != FC_OK)
        out->failed = true;
    fc_markup(out, nullptr, "<code>%.*s</code>", FC_SPAN_ARGS(json));
    out->failed = out->failed || json.failed;
    fc_buf_finish(&json);
}

void fc_api_schema_put_values(struct fc_html_page *page, const char *label,
                              const struct fc_json_value *values)
{
    if (!values)
        return;
    fc_markup(&page->main, nullptr, "<p class=\"small muted\">%s: ", label);
    if (fc_json_count(values) == 0)
        put_value(&page->main, values);
    for (size_t i = 0; i < fc_json_count(values); i++) {
        fc_buf_text(&page->main, i ? ", " : "");
        put_value(&page->main, fc_json_at(values, i));
    }
    fc_buf_text(&page->main, "</p>\n");
}

static bool append_indented(struct fc_buf *out, const struct fc_json_value *value)
{
    struct fc_buf line = {};
    struct fc_json *json = fc_json_create();
    char *text = nullptr;
    size_t len = 0;
    FILE *stream = open_memstream(&text, &len);
    bool is_written = stream && fc_json_dump(value, &line) == FC_OK;
    if (is_written) {
        fc_json_made(json, nullptr, fc_buf_span(&line));
        is_written = fc_json_print(json, stream, true) == FC_OK;
    }
    if (stream && fclose(stream) != 0)
        is_written = false;
    if (is_written)
        fc_buf_append(out, text, len);
    free(text);
    fc_json_destroy(json);
    fc_buf_finish(&line);
    return is_written;
}

void fc_api_schema_put_example(struct fc_html_page *page, const struct fc_json_value *example)
{
    struct fc_buf text = {};
    if (!example)
        return;
    if (fc_json_kind(example) == FC_JSON_TEXT)
        fc_buf_text(&text, fc_json_as_text(example));
    else if (!append_indented(&text, example))
        text.failed = true;
    fc_markup(&page->main, nullptr,
              "<details%s><summary>Example</summary>"
              "<pre class=\"code\"><code>%.*s</code></pre></details>\n",
              text.len <= OPEN_EXAMPLE_BYTES_MAX ? " open" : "", FC_SPAN_ARGS(text));
    page->main.failed = page->main.failed || text.failed;
    fc_buf_finish(&text);
}

static void put_type_name(struct fc_html_page *page, const struct fc_json_value *schema,
                          const char *name)
{
    const struct fc_json_value *items = fc_json_get(schema, "items");
    fc_markup(&page->main, nullptr, "%s", name);
    if (!items || strcmp(name, "array") != 0)
        return;
    const bool is_simple = fc_json_get(items, "$ref") || fc_json_get_text(items, "type");
    fc_buf_text(&page->main, is_simple ? " of " : " of (");
    fc_api_schema_put_type(page, items);
    fc_buf_text(&page->main, is_simple ? "" : ")");
}

void fc_api_schema_put_type(struct fc_html_page *page, const struct fc_json_value *schema)
{
    const char *reference = fc_json_get_text(schema, "$ref");
    const char *slash = reference ? strrchr(reference, '/') : nullptr;
    const struct fc_json_value *types = fc_json_get(schema, "type");
    const size_t start = page->main.len;
    if (slash) {
        fc_markup(&page->main, nullptr, "<a href=\"%s/api/schemas/%s\">%s</a>", page->root,
                  slash + 1, slash + 1);
        return;
    }
    if (fc_json_kind(types) == FC_JSON_TEXT)
        put_type_name(page, schema, fc_json_as_text(types));
    for (size_t i = 0; i < fc_json_count(types); i++) {
        fc_buf_text(&page->main, i ? " or " : "");
        put_type_name(page, schema, fc_json_as_text(fc_json_at(types, i)));
    }
    for (size_t k = 0; !types && k < sizeof combinations / sizeof combinations[0]; k++) {
        const struct fc_json_value *parts = fc_json_get(schema, combinations[k].keyword);
        for (size_t i = 0; i < fc_json_count(parts); i++) {
            fc_buf_text(&page->main, i ? combinations[k].separator : "");
            fc_api_schema_put_type(page, fc_json_at(parts, i));
        }
    }
    if (page->main.len == start)
        fc_buf_text(&page->main, "any value");
}

void fc_api_schema_put_term(struct fc_html_page *page, const char *name,
                            const struct fc_json_value *schema, const char *place, bool is_required)
{
    fc_markup(&page->main, nullptr, "<dt><code>%s</code> <span class=\"small muted\">", name);
    fc_api_schema_put_type(page, schema);
    fc_buf_text(&page->main, "</span>");
    if (place)
        fc_markup(&page->main, nullptr, " <span class=\"badge\">%s</span>", place);
    if (is_required)
        fc_buf_text(&page->main, " <span class=\"badge warn\">required</span>");
    fc_buf_text(&page->main, "</dt>\n");
}

/* Whether a schema says more than its type does. */
static bool has_details(const struct fc_json_value *schema)
{
    const struct fc_json_value *value;
    void *cursor = nullptr;
    for (const char *key; (key = fc_json_next(schema, &cursor, &value));) {
        if (strcmp(key, "type") == 0 || strcmp(key, "$ref") == 0)
            continue;
        if (strcmp(key, "items") != 0 || has_details(value))
            return true;
    }
    return false;
}

static bool is_required(const struct fc_json_value *schema, const char *name)
{
    const struct fc_json_value *names = fc_json_get(schema, "required");
    for (size_t i = 0; i < fc_json_count(names); i++)
        if (strcmp(fc_json_as_text(fc_json_at(names, i)), name) == 0)
            return true;
    return false;
}

static void put_fields(struct fc_html_page *page, const struct fc_json_value *schema)
{
    const struct fc_json_value *fields = fc_json_get(schema, "properties"), *field;
    void *cursor = nullptr;
    if (!fields)
        return;
    fc_buf_text(&page->main, "<dl>\n");
    for (const char *name; (name = fc_json_next(fields, &cursor, &field));) {
        fc_api_schema_put_term(page, name, field, nullptr, is_required(schema, name));
        fc_buf_text(&page->main, "<dd>");
        fc_api_schema_put_details(page, field);
        fc_buf_text(&page->main, "</dd>\n");
    }
    fc_buf_text(&page->main, "</dl>\n");
}

static void put_nested(struct fc_html_page *page, const char *label,
                       const struct fc_json_value *schema)
{
    fc_markup(&page->main, nullptr, "<div class=\"nested\"><p class=\"small muted\">%s: ", label);
    fc_api_schema_put_type(page, schema);
    fc_buf_text(&page->main, "</p>\n");
    fc_api_schema_put_details(page, schema);
    fc_buf_text(&page->main, "</div>\n");
}

static void put_combination(struct fc_html_page *page, const char *label,
                            const struct fc_json_value *parts)
{
    bool is_detailed = false;
    for (size_t i = 0; i < fc_json_count(parts); i++)
        is_detailed = is_detailed || has_details(fc_json_at(parts, i));
    if (!is_detailed)
        return;
    fc_markup(&page->main, nullptr, "<p class=\"small muted\">%s:</p>\n", label);
    for (size_t i = 0; i < fc_json_count(parts); i++) {
        const char *title = fc_json_get_text(fc_json_at(parts, i), "title");
        put_nested(page, title ? title : "Type", fc_json_at(parts, i));
    }
}

void fc_api_schema_put_details(struct fc_html_page *page, const struct fc_json_value *schema)
{
    const struct fc_json_value *items = fc_json_get(schema, "items");
    const struct fc_json_value *contained = fc_json_get(schema, "contains");
    const struct fc_json_value *others = fc_json_get(schema, "additionalProperties");
    fc_api_schema_put_text(page, fc_json_get_text(schema, "description"));
    for (size_t i = 0; i < sizeof constraints / sizeof constraints[0]; i++)
        fc_api_schema_put_values(page, constraints[i].label,
                                 fc_json_get(schema, constraints[i].keyword));
    put_fields(page, schema);
    if (items && has_details(items))
        put_nested(page, "Each item", items);
    if (contained)
        put_nested(page, "At least one item", contained);
    if (fc_json_kind(others) == FC_JSON_OBJECT)
        put_nested(page, fc_json_get(schema, "properties") ? "Other fields" : "Each field", others);
    else if (fc_json_kind(others) == FC_JSON_BOOL && !fc_json_as_bool(others))
        fc_buf_text(&page->main, "<p class=\"small muted\">No other fields are allowed.</p>\n");
    for (size_t i = 0; i < sizeof combinations / sizeof combinations[0]; i++)
        put_combination(page, combinations[i].label, fc_json_get(schema, combinations[i].keyword));
}
