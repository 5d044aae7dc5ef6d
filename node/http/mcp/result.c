#include "node/http/mcp/result.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "store/util/append.h"
#include "store/util/text.h"

/* The longest text in general, the longest text within a hit or a file of a list, and the most
 * items that copy_list keeps. */
enum { MCP_TEXT_BYTES_MAX = 4000, MCP_ITEM_TEXT_BYTES_MAX = 400, MCP_LIST_MAX = 25 };

/* -- schema ------------------------------------------------------------------------------------ */

static void write_properties(struct fc_json *json, const struct fc_mcp_field *field)
{
    static const char *const types[] = {
        [FC_MCP_ID] = "string",         [FC_MCP_LINK] = "string",  [FC_MCP_TEXT] = "string",
        [FC_MCP_NAMES] = "array",       [FC_MCP_URLS] = "array",   [FC_MCP_NUMBER] = "integer",
        [FC_MCP_FLAG] = "boolean",      [FC_MCP_BOOL] = "boolean", [FC_MCP_OBJECT] = "object",
        [FC_MCP_OBJECT_LIST] = "array",
    };
    for (; field->name; field++) {
        fc_json_object(json, field->name);
        fc_json_text(json, "type", types[field->type]);
        if (field->description)
            fc_json_text(json, "description", field->description);
        if (field->type == FC_MCP_NAMES || field->type == FC_MCP_URLS)
            fc_json_made(json, "items", fc_span_str("{\"type\":\"string\"}"));
        if (field->type == FC_MCP_OBJECT_LIST) {
            fc_json_object(json, "items");
            fc_json_text(json, "type", "object");
            fc_json_object(json, "properties");
            write_properties(json, field->items);
            fc_json_end(json);
            fc_json_bool(json, "additionalProperties", false);
            fc_json_end(json);
        }
        fc_json_end(json);
    }
}

void fc_mcp_result_schema(struct fc_json *json, const char *key,
                          const struct fc_mcp_field *const *tables)
{
    static const struct fc_mcp_field truncated_field[] = {
        {.name = "truncated",
         .type = FC_MCP_NAMES,
         .description = "What was shortened or left out of this result, if anything."},
        {0}};
    fc_json_object(json, key);
    fc_json_text(json, "type", "object");
    fc_json_object(json, "properties");
    for (; *tables; tables++)
        write_properties(json, *tables);
    write_properties(json, truncated_field);
    fc_json_end(json);
    fc_json_bool(json, "additionalProperties", false);
    fc_json_end(json);
}

/* -- cuts -------------------------------------------------------------------------------------- */

void fc_mcp_result_note_truncation(struct fc_mcp_result *result, const char *format, ...)
{
    char text[200];
    va_list args;
    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    size_t size = strlen(text) + 1;
    if (result->truncations.len == 0 ||
        !memmem(result->truncations.data, result->truncations.len, text, size))
        fc_buf_append(&result->truncations, text, size);
}

enum fc_err fc_mcp_result_finish(struct fc_mcp_result *result, struct fc_buf *out)
{
    const char *cuts = (const char *)result->truncations.data;
    if (result->truncations.len > 0) {
        fc_json_array(result->json, "truncated");
        for (size_t at = 0; at < result->truncations.len; at += strlen(cuts + at) + 1)
            fc_json_text(result->json, nullptr, cuts + at);
        fc_json_end(result->json);
    }
    fc_json_end(result->json);
    enum fc_err err = result->truncations.failed ? FC_E_NOMEM : fc_json_write(result->json, out);
    fc_json_destroy(result->json);
    fc_buf_finish(&result->truncations);
    return err;
}

/* -- values ------------------------------------------------------------------------------------ */

/* Where a value goes. */
struct target {
    struct fc_mcp_result *result;
    const char *key;   /* NULL in a list */
    const char *label; /* names the value in "truncated" */
    size_t text_bytes_max;
    bool names_only;    /* reduce the objects in a list to their names */
    bool keeps_details; /* do not reduce the objects in a list to their "text" */
};

static void copy_value(struct target to, const struct fc_json_value *value);

/* Writes the concatenation of two strings. A lack of memory is flagged on `truncations`, which
 * fc_mcp_result_finish checks. */
static void write_joined(struct target to, struct fc_span first, const char *second)
{
    struct fc_buf text = {};
    fc_buf_put(&text, first);
    fc_buf_text(&text, second);
    fc_json_span(to.result->json, to.key, fc_buf_span(&text));
    to.result->truncations.failed |= text.failed;
    fc_buf_finish(&text);
}

/* Copies a string, and cuts it at the target's limit. A cut URL is useless, so a URL may always
 * have MCP_TEXT_BYTES_MAX. */
static void copy_text(struct target to, const char *text)
{
    struct fc_span full_text = fc_span_str(text);
    bool is_url = strstr(text, "://") && !strchr(text, ' ');
    if (full_text.len <= to.text_bytes_max || (is_url && full_text.len <= MCP_TEXT_BYTES_MAX)) {
        fc_json_span(to.result->json, to.key, full_text);
        return;
    }
    write_joined(to, fc_span(text, fc_utf8_fit(full_text, to.text_bytes_max)), "…");
    fc_mcp_result_note_truncation(to.result, "%s: cut after %zu bytes", to.label,
                                  to.text_bytes_max);
}

/* Compares the primary subtags: "de-AT" is "de". */
static bool same_language(const char *a, const char *b)
{
    size_t len = strcspn(a, "-");
    return len == strcspn(b, "-") && strncasecmp(a, b, len) == 0;
}

/* Returns the language of an item of the form {"text": ..., "language": ...}, or else NULL. */
static const char *language_of(const struct fc_json_value *item)
{
    return fc_json_get(item, "text") ? fc_json_get_text(item, "language") : nullptr;
}

/* Chooses the translation to keep from a list of texts: a preferred language if the list has one,
 * or else its first. Returns NULL if no text has a language. */
static const char *choose_language(const struct fc_mcp_result *result,
                                   const struct fc_json_value *list)
{
    const char *first = nullptr;
    for (size_t k = 0; k < 2; k++) {
        for (size_t i = 0; i < fc_json_count(list); i++) {
            const char *language = language_of(fc_json_at(list, i));
            if (language && result->languages[k] && same_language(language, result->languages[k]))
                return language;
            if (!first)
                first = language;
        }
    }
    return first;
}

static const struct fc_json_value *name_of(const struct fc_json_value *item)
{
    static const char *const members[] = {"name", "word", "code", "iri"};
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++)
        if (fc_json_get_text(item, members[i]))
            return fc_json_get(item, members[i]);
    return item;
}

/* Whether the item says more than a "text" and its "language", as an attestation does. */
static bool is_qualified_text(const struct fc_json_value *item)
{
    const struct fc_json_value *value;
    void *cursor = nullptr;
    const char *name;
    if (!fc_json_get(item, "text"))
        return false;
    while ((name = fc_json_next(item, &cursor, &value)))
        if (strcmp(name, "text") != 0 && strcmp(name, "language") != 0)
            return true;
    return false;
}

static bool has_qualified_text(const struct fc_json_value *list)
{
    for (size_t i = 0; fc_json_kind(list) == FC_JSON_ARRAY && i < fc_json_count(list); i++)
        if (is_qualified_text(fc_json_at(list, i)))
            return true;
    return false;
}

/* Whether the item's text alone would mislead: it names a certificate that does not count now, or
 * that is the provider's and not this offer's. */
static bool misleads_alone(const struct fc_json_value *item)
{
    const char *state = fc_json_get_text(item, "state"), *kind = fc_json_get_text(item, "kind");
    return (state && strcmp(state, "current") != 0) || fc_json_get(item, "withdrawn_by") ||
           (kind && strcmp(kind, "provider") == 0);
}

/* Copies up to MCP_LIST_MAX items. A translated text is an item such as {"text": "Wasser",
 * "language": "de"}. Only the texts in one chosen language, and those without a language, are kept.
 * They become plain strings. So do qualified texts, unless the target keeps their details. */
static void copy_list(struct target to, const struct fc_json_value *list)
{
    const char *chosen = choose_language(to.result, list);
    const bool keeps_details = to.keeps_details;
    size_t count = 0;
    fc_json_array(to.result->json, to.key);
    to.key = nullptr;
    to.keeps_details = false;
    for (size_t i = 0; i < fc_json_count(list); i++) {
        const struct fc_json_value *item = fc_json_at(list, i);
        const char *language = language_of(item);
        if (language && chosen && !same_language(language, chosen)) {
            fc_mcp_result_note_truncation(
                to.result, "translations: left out; choose a language with \"lang\"");
            continue;
        }

        const bool becomes_text = fc_json_get(item, "text") && !keeps_details;
        if (becomes_text && misleads_alone(item))
            continue;
        if (becomes_text)
            item = fc_json_get(item, "text");
        else if (to.names_only)
            item = name_of(item);
        if (to.names_only && !fc_json_as_text(item))
            continue;

        if (count < MCP_LIST_MAX)
            copy_value(to, item);
        count++;
    }
    fc_json_end(to.result->json);
    if (count > MCP_LIST_MAX)
        fc_mcp_result_note_truncation(to.result, "%s: the first %d of %zu", to.label, MCP_LIST_MAX,
                                      count);
}

/* Whether a member of an entry's description repeats what the result has elsewhere. The files are
 * listed separately. "labels", "names" and "titles" hold the alternatives from which a name or
 * title has already been chosen; "titles" is kept if there are several. */
static bool is_redundant(const char *name, const struct fc_json_value *value)
{
    return strcmp(name, "files") == 0 || strcmp(name, "files_next") == 0 ||
           strcmp(name, "labels") == 0 || strcmp(name, "names") == 0 ||
           (strcmp(name, "titles") == 0 && fc_json_count(value) == 1);
}

/* Copies the list NAME again as NAME_details, with whole items. NAME itself has only strings. */
static void copy_details(struct target to, const struct fc_json_value *list)
{
    char key[64];
    (void)snprintf(key, sizeof key, "%s_details", to.key);
    to.key = to.label = key;
    to.keeps_details = true;
    copy_list(to, list);
}

static void copy_object(struct target to, const struct fc_json_value *object)
{
    const struct fc_json_value *value;
    void *cursor = nullptr;
    fc_json_object(to.result->json, to.key);
    while ((to.key = fc_json_next(object, &cursor, &value))) {
        to.label = to.key;
        if (is_redundant(to.key, value))
            continue;
        copy_value(to, value);
        if (has_qualified_text(value))
            copy_details(to, value);
    }
    fc_json_end(to.result->json);
}

static void copy_number(struct target to, const struct fc_json_value *value)
{
    char text[32];
    (void)snprintf(text, sizeof text, "%.15g", fc_json_as_real(value));
    if (fc_json_kind(value) == FC_JSON_INT && fc_json_as_int(value) >= 0)
        fc_json_uint(to.result->json, to.key, (uint64_t)fc_json_as_int(value));
    else
        fc_json_made(to.result->json, to.key, fc_span_str(text));
}

static void copy_value(struct target to, const struct fc_json_value *value)
{
    switch (fc_json_kind(value)) {
    case FC_JSON_NONE:
    case FC_JSON_NULL:
        break;
    case FC_JSON_BOOL:
        fc_json_bool(to.result->json, to.key, fc_json_as_bool(value));
        break;
    case FC_JSON_INT:
    case FC_JSON_REAL:
        copy_number(to, value);
        break;
    case FC_JSON_TEXT:
        if (fc_json_as_text(value)[0])
            copy_text(to, fc_json_as_text(value));
        break;
    case FC_JSON_ARRAY:
        if (fc_json_count(value) > 0)
            copy_list(to, value);
        break;
    case FC_JSON_OBJECT:
        copy_object(to, value);
        break;
    }
}

/* -- tables ------------------------------------------------------------------------------------ */

static const struct fc_json_value *find_source(const struct fc_mcp_field *field,
                                               const struct fc_json_value *response)
{
    char outer[32];
    const char *path = field->source ? field->source : field->name;
    const char *dot = strchr(path, '.');
    if (!dot)
        return fc_json_get(response, path);
    (void)snprintf(outer, sizeof outer, "%.*s", (int)(dot - path), path);
    return fc_json_get(fc_json_get(response, outer), dot + 1);
}

static bool is_worth_copying(enum fc_mcp_field_type type, const struct fc_json_value *value)
{
    if (type == FC_MCP_FLAG)
        return fc_json_as_bool(value);
    if (type == FC_MCP_NUMBER)
        return fc_json_kind(value) == FC_JSON_INT;
    if (type == FC_MCP_URLS)
        return fc_json_count(value) > 1;
    return value != nullptr;
}

static void write_worded(struct fc_mcp_result *result, const struct fc_mcp_field *field,
                         const struct fc_json_value *response)
{
    struct fc_buf text = {};
    field->word(field->source ? find_source(field, response) : response, &text);
    if (text.len > 0)
        fc_json_span(result->json, field->name, fc_buf_span(&text));
    result->truncations.failed |= text.failed; /* reports a lack of memory */
    fc_buf_finish(&text);
}

static void copy_fields(struct fc_mcp_result *result, const struct fc_mcp_field *field,
                        const struct fc_json_value *response, size_t text_bytes_max)
{
    for (; field->name; field++) {
        if (field->word) {
            write_worded(result, field, response);
            continue;
        }
        const struct fc_json_value *value = find_source(field, response);
        struct target to = {.result = result,
                            .key = field->name,
                            .label = field->name,
                            .text_bytes_max = field->type == FC_MCP_ID ? SIZE_MAX : text_bytes_max,
                            .names_only = field->type == FC_MCP_NAMES};
        if (!is_worth_copying(field->type, value))
            continue;
        if (field->type == FC_MCP_LINK && fc_json_as_text(value)) {
            write_joined(to, fc_span_str(result->origin), fc_json_as_text(value));
        } else if (field->type == FC_MCP_OBJECT_LIST) {
            fc_json_array(result->json, field->name);
            for (size_t i = 0; i < fc_json_count(value); i++) {
                fc_json_object(result->json, nullptr);
                copy_fields(result, field->items, fc_json_at(value, i), MCP_ITEM_TEXT_BYTES_MAX);
                fc_json_end(result->json);
            }
            fc_json_end(result->json);
        } else {
            copy_value(to, value);
        }
    }
}

void fc_mcp_result_copy(struct fc_mcp_result *result, const struct fc_mcp_field *table,
                        const struct fc_json_value *response)
{
    copy_fields(result, table, response, MCP_TEXT_BYTES_MAX);
}
