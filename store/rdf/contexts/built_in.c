/* The built-in contexts are stored in a compact text form, published.table. This file converts them
 * back to JSON. The script write-tables defines the format; its output is trusted and not validated
 * here.
 *
 * The table starts with an index of "OFFSET URL" lines, which ends at an empty line. A "~" before
 * the URL marks a context that only approximates the published one.
 *
 * In the body, each row defines a term as "name IRI options...". A "*" at the end of a value stands
 * for the name, and the IRI "-" means that the term has no @id. For example, the row
 * proof sec:* @id +@set
 * becomes
 * "proof":{"@id":"sec:proof","@type":"@id","@container":"@set"}
 *
 * A row's depth is its indentation in spaces. A context's rows have depth 1, and those of a term's
 * scoped context are one deeper than the term. A row ", URL" stands for a remote context in a list
 * of contexts. */
#include "store/rdf/contexts/built_in.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"

static const uint8_t published[] = {
#embed "published.table"
};

/* A cursor in the table, and the JSON written so far. */
struct converter {
    struct fc_span rest; /* the rest of the table, from the current row */
    struct fc_buf *out;
};

static struct fc_span first_line(struct fc_span table)
{
    return fc_span_take(&table, '\n');
}

static void skip_line(struct fc_span *table)
{
    (void)fc_span_take(table, '\n');
}

static size_t depth_of(struct fc_span line)
{
    size_t depth = 0;
    while (depth < line.len && line.data[depth] == ' ')
        depth++;
    return depth;
}

static bool equals(struct fc_span word, const char *text)
{
    return fc_span_eq(word, fc_span_str(text));
}

static void put_quoted(struct fc_buf *out, struct fc_span text)
{
    fc_buf_text(out, "\"");
    fc_buf_append(out, text.data, text.len);
    fc_buf_text(out, "\"");
}

/* Appends a JSON value. A trailing * stands for the term's name. Numbers, null and booleans are
 * written unquoted. */
static void put_value(struct fc_buf *out, struct fc_span value, struct fc_span name)
{
    bool ends_with_star = value.len > 0 && value.data[value.len - 1] == '*';
    if (equals(value, "null") || equals(value, "true") || equals(value, "false") ||
        (value.len > 0 && value.data[0] >= '0' && value.data[0] <= '9')) {
        fc_buf_append(out, value.data, value.len);
        return;
    }
    fc_buf_text(out, "\"");
    fc_buf_append(out, value.data, ends_with_star ? value.len - 1 : value.len);
    if (ends_with_star)
        fc_buf_append(out, name.data, name.len);
    fc_buf_text(out, "\"");
}

/* Appends the @container member for an option such as "+@set" or "+@graph,@id". */
static void put_container(struct fc_buf *out, struct fc_span option)
{
    bool is_array = memchr(option.data, ',', option.len) != nullptr;
    fc_buf_text(out, is_array ? "\"@container\":[" : "\"@container\":");
    for (size_t at = 1, end; at < option.len; at = end + 1) {
        end = at;
        while (end < option.len && option.data[end] != ',')
            end++;
        fc_buf_text(out, at > 1 ? "," : "");
        put_quoted(out, fc_span(option.data + at, end - at));
    }
    fc_buf_text(out, is_array ? "]" : "");
}

/* Appends the member for one option of a term: "+CONTAINER", "@key=value", or else its type. */
static void put_option(struct fc_buf *out, struct fc_span option, struct fc_span name)
{
    const uint8_t *equal = option.data[0] == '@' ? memchr(option.data, '=', option.len) : nullptr;
    size_t len = equal ? (size_t)(equal - option.data) : 0;
    if (option.data[0] == '+') {
        put_container(out, option);
    } else if (equal) {
        put_quoted(out, fc_span(option.data, len));
        fc_buf_text(out, ":");
        put_value(out, fc_span(equal + 1, option.len - len - 1), name);
    } else {
        fc_buf_text(out, "\"@type\":");
        put_value(out, option, name);
    }
}

static void put_rows(struct converter *converter, size_t depth);

/* Appends the definition in the current row, with its scoped context, and moves past both. */
static void put_term(struct converter *converter, size_t depth)
{
    struct fc_span line = first_line(converter->rest);
    line = fc_span(line.data + depth, line.len - depth);
    struct fc_span name = fc_span_take(&line, ' ');
    struct fc_span value = fc_span_take(&line, ' ');
    skip_line(&converter->rest);
    const bool has_scoped_context = depth_of(first_line(converter->rest)) > depth;
    const bool has_id = !equals(value, "-");

    put_quoted(converter->out, name);
    fc_buf_text(converter->out, ":");
    /* A row with only a name and an IRI is a simple term, whose definition is a string. */
    if (line.len == 0 && !has_scoped_context) {
        put_value(converter->out, value, name);
        return;
    }

    fc_buf_text(converter->out, has_id ? "{\"@id\":" : "{");
    if (has_id)
        put_value(converter->out, value, name);
    bool comma = has_id;
    for (struct fc_span option = fc_span_take(&line, ' '); option.len > 0;
         option = fc_span_take(&line, ' ')) {
        /* "{}" is a placeholder option, which only forces the definition to be an object. */
        if (equals(option, "{}"))
            continue;
        fc_buf_text(converter->out, comma ? "," : "");
        put_option(converter->out, option, name);
        comma = true;
    }
    if (has_scoped_context) {
        fc_buf_text(converter->out, comma ? ",\"@context\":{" : "\"@context\":{");
        put_rows(converter, depth + 1);
        fc_buf_text(converter->out, "}");
    }
    fc_buf_text(converter->out, "}");
}

/* Appends the terms at one depth, up to the end of their context or a ", URL" row. */
static void put_rows(struct converter *converter, size_t depth)
{
    for (bool first = true; depth_of(first_line(converter->rest)) == depth; first = false) {
        if (first_line(converter->rest).data[depth] == ',')
            return;
        fc_buf_text(converter->out, first ? "" : ",");
        put_term(converter, depth);
    }
}

/* Whether the context that starts here has a ", URL" row, and so is a list of contexts. */
static bool is_list(struct fc_span table)
{
    for (; depth_of(first_line(table)) > 0; skip_line(&table))
        if (first_line(table).data[1] == ',')
            return true;
    return false;
}

/* Appends the whole context document. In a list, objects alternate with the URLs of the ", URL"
 * rows, as in [{...},"URL",{...}]. An object may be empty. */
static void put_contexts(struct converter *converter)
{
    bool list = is_list(converter->rest);
    fc_buf_text(converter->out, list ? "{\"@context\":[{" : "{\"@context\":{");
    put_rows(converter, 1);
    while (depth_of(first_line(converter->rest)) == 1) {
        struct fc_span line = first_line(converter->rest); /* " , URL" */
        fc_buf_text(converter->out, "},");
        put_quoted(converter->out, fc_span(line.data + 3, line.len - 3));
        skip_line(&converter->rest);
        fc_buf_text(converter->out, ",{");
        put_rows(converter, 1);
    }
    fc_buf_text(converter->out, list ? "}]}" : "}}");
}

/* Glob match: a star in the pattern matches anything. */
static bool glob_matches(struct fc_span pattern, struct fc_span text)
{
    const uint8_t *star = memchr(pattern.data, '*', pattern.len);
    if (!star)
        return fc_span_eq(pattern, text);
    size_t len = (size_t)(star - pattern.data);
    if (!fc_span_begins(text, fc_span(pattern.data, len)))
        return false;

    struct fc_span rest = fc_span(star + 1, pattern.len - len - 1);
    for (size_t at = len; at <= text.len; at++)
        if (rest.len == 0 || glob_matches(rest, fc_span(text.data + at, text.len - at)))
            return true;
    return false;
}

/* Returns the table from the first row of a context onwards, or a span with NULL data if the index
 * lacks the URL. */
static struct fc_span find_rows(struct fc_span url, bool exact_only)
{
    struct fc_span table = fc_span(published, sizeof published);
    const uint8_t *body = memmem(table.data, table.len, "\n\n", 2);
    /* In the index, a line that starts with "#" is a comment, and a URL may be a glob pattern.
     * Offsets count from the start of the body. */
    for (; first_line(table).len > 0; skip_line(&table)) {
        struct fc_span pattern = first_line(table), offset = fc_span_take(&pattern, ' ');
        bool approximate = pattern.len > 0 && pattern.data[0] == '~';
        if (approximate)
            pattern = fc_span(pattern.data + 1, pattern.len - 1);
        if (offset.data[0] == '#' || (approximate && exact_only) || !glob_matches(pattern, url))
            continue;
        const uint8_t *rows = body + 2 + strtoul((const char *)offset.data, nullptr, 10);
        return fc_span(rows, (size_t)(published + sizeof published - rows));
    }
    return fc_span(nullptr, 0);
}

enum fc_err fc_contexts_find_built_in(struct fc_span url, bool exact_only, struct fc_buf *out)
{
    struct converter converter = {find_rows(url, exact_only), out};
    if (!converter.rest.data || url.len == 0)
        return FC_E_MISSING;
    put_contexts(&converter);
    return fc_buf_check(out);
}
