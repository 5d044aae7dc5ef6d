#include "node/http/mcp/arguments.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"
#include "store/util/text.h"

enum { NUMBER_BYTES = 32, QUOTED_BYTES = 60 };

static void write_property(struct fc_json *json, const struct fc_mcp_argument *argument)
{
    /* Indexed by enum fc_mcp_argument_type. */
    static const char *const types[] = {"string", "array", "integer", "boolean", "string"};
    fc_json_object(json, argument->name);
    fc_json_text(json, "type", types[argument->type]);
    if (argument->description)
        fc_json_text(json, "description", argument->description);
    if (argument->type == FC_MCP_ARG_TEXTS)
        fc_json_made(json, "items", fc_span_str("{\"type\":\"string\"}"));
    if (argument->type == FC_MCP_ARG_COUNT) {
        fc_json_uint(json, "minimum", 1);
        fc_json_uint(json, "maximum", argument->maximum);
        fc_json_uint(json, "default", argument->default_count);
    }
    if (argument->choices) {
        fc_json_array(json, "enum");
        for (const char *const *choice = argument->choices; *choice; choice++)
            fc_json_text(json, nullptr, *choice);
        fc_json_end(json);
    }
    fc_json_end(json);
}

void fc_mcp_arguments_schema(struct fc_json *json, const char *key,
                             const struct fc_mcp_argument *table)
{
    fc_json_object(json, key);
    fc_json_text(json, "type", "object");
    fc_json_object(json, "properties");
    for (const struct fc_mcp_argument *argument = table; argument->name; argument++)
        write_property(json, argument);
    fc_json_end(json);
    fc_json_array(json, "required");
    for (const struct fc_mcp_argument *argument = table; argument->name; argument++)
        if (argument->required)
            fc_json_text(json, nullptr, argument->name);
    fc_json_end(json);
    fc_json_bool(json, "additionalProperties", false);
    fc_json_end(json);
}

bool fc_mcp_argument_is_absent(const struct fc_json_value *value)
{
    const char *text = fc_json_as_text(value);
    return !value || fc_json_kind(value) == FC_JSON_NULL || (text && !text[0]);
}

/* Returns a string, number or boolean as text, or NULL for any other value. The types are treated
 * alike because language models often send 2024 where "2024" is expected, and the reverse. `number`
 * is storage for the result. */
static const char *scalar_text(const struct fc_json_value *value, char number[NUMBER_BYTES])
{
    enum fc_json_kind kind = fc_json_kind(value);
    if (kind == FC_JSON_BOOL)
        return fc_json_as_bool(value) ? "true" : "false";
    if (kind != FC_JSON_INT && kind != FC_JSON_REAL)
        return fc_json_as_text(value);
    (void)snprintf(number, NUMBER_BYTES, "%.15g", fc_json_as_real(value));
    return number;
}

static bool is_valid(const struct fc_mcp_argument *argument, const struct fc_json_value *value)
{
    char number[NUMBER_BYTES];
    const char *text = scalar_text(value, number);
    unsigned long count;
    bool flag;
    switch (argument->type) {
    case FC_MCP_ARG_TEXT:
        if (argument->choices)
            return text && fc_is_one_of(text, argument->choices);
        /* A forwarded argument may be any scalar, since it is converted to text. One that the tool
         * reads itself must be a string. */
        return argument->parameter ? text != nullptr : fc_json_kind(value) == FC_JSON_TEXT;
    case FC_MCP_ARG_TEXTS:
        for (size_t i = 0; i < fc_json_count(value); i++)
            if (!scalar_text(fc_json_at(value, i), number))
                return false;
        return fc_json_kind(value) != FC_JSON_OBJECT;
    case FC_MCP_ARG_COUNT:
        if (!text || text[strspn(text, "0123456789")] != '\0')
            return false;
        count = strtoul(text, nullptr, 10);
        return count >= 1 && count <= argument->maximum;
    case FC_MCP_ARG_FLAG:
        return text && fc_http_parse_bool(fc_span_str(text), &flag);
    case FC_MCP_ARG_ID:
        return text && strlen(text) == 64 && strspn(text, "0123456789abcdefABCDEF") == 64;
    }
    return false;
}

static void refuse_value(const struct fc_mcp_argument *argument, bool absent, struct fc_buf *error)
{
    /* Indexed by enum fc_mcp_argument_type. */
    static const char *const expected[] = {
        "a string", "a list of strings", "an integer from 1 to ", "true or false",
        "the 64 hexadecimal digits of a search hit's \"participant\""};
    fc_buf_format(error, "\"%s\" %s %s", argument->name,
                  absent ? "is required. It must be" : "must be",
                  argument->choices ? "one of " : expected[argument->type]);
    for (const char *const *choice = argument->choices; choice && *choice; choice++)
        fc_buf_format(error, "%s%s", *choice, choice[1] ? ", " : "");
    if (argument->type == FC_MCP_ARG_COUNT)
        fc_buf_format(error, "%u", argument->maximum);
    fc_buf_text(error, ". ");
    fc_buf_text(error, argument->description ? argument->description : "See the search tool.");
}

static void refuse_name(const struct fc_mcp_argument *table, const char *name, struct fc_buf *error)
{
    fc_buf_format(error, "Unknown argument \"%.*s\". This tool takes: ",
                  (int)fc_utf8_fit(fc_span_str(name), QUOTED_BYTES), name);
    for (; table->name; table++)
        fc_buf_format(error, "%s%s", table->name, table[1].name ? ", " : ".");
}

static bool has_argument(const struct fc_mcp_argument *table, const char *name)
{
    for (const struct fc_mcp_argument *argument = table; argument->name; argument++)
        if (strcmp(argument->name, name) == 0)
            return true;
    return false;
}

bool fc_mcp_arguments_check(const struct fc_mcp_argument *table, const struct fc_json_value *given,
                            struct fc_buf *error)
{
    const struct fc_json_value *value;
    void *cursor = nullptr;
    const char *name = given ? fc_json_next(given, &cursor, &value) : nullptr;
    for (; name; name = fc_json_next(given, &cursor, &value)) {
        if (!has_argument(table, name)) {
            refuse_name(table, name, error);
            return false;
        }
    }

    for (const struct fc_mcp_argument *argument = table; argument->name; argument++) {
        value = fc_json_get(given, argument->name);
        bool absent = fc_mcp_argument_is_absent(value);
        bool acceptable = absent ? !argument->required : is_valid(argument, value);
        if (!acceptable) {
            refuse_value(argument, absent, error);
            return false;
        }
    }
    return true;
}

void fc_mcp_arguments_forward(const struct fc_mcp_argument *table,
                              const struct fc_json_value *given, struct fc_http_subrequest *request)
{
    char number[NUMBER_BYTES];
    for (; table->name; table++) {
        const struct fc_json_value *value = fc_json_get(given, table->name);
        if (!table->parameter)
            continue;
        if (fc_json_kind(value) == FC_JSON_ARRAY) {
            for (size_t i = 0; i < fc_json_count(value); i++) {
                const char *text = scalar_text(fc_json_at(value, i), number);
                if (text[0])
                    fc_http_subrequest_add(request, table->parameter, text);
            }
        } else if (!fc_mcp_argument_is_absent(value)) {
            fc_http_subrequest_add(request, table->parameter, scalar_text(value, number));
        } else if (table->type == FC_MCP_ARG_COUNT) {
            (void)snprintf(number, sizeof number, "%u", table->default_count);
            fc_http_subrequest_add(request, table->parameter, number);
        }
    }
}

void fc_mcp_arguments_reword(const struct fc_mcp_argument *table, const char *message,
                             struct fc_buf *out)
{
    for (; message[0] == '"' && table->name; table++) {
        size_t len = table->parameter ? strlen(table->parameter) : 0;
        if (len > 0 && strncmp(message + 1, table->parameter, len) == 0 &&
            message[len + 1] == '"') {
            /* Write the opening quote and the argument's name. The message resumes at its closing
             * quote. */
            fc_buf_format(out, "\"%s", table->name);
            message += len + 1;
            break;
        }
    }
    fc_buf_text(out, message);
}
