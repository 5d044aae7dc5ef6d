/* Converts rows of published.table back to JSON. write-tables defines the row format; its output is
 * trusted and not validated here. */
#include "store/rdf/contexts/built_in.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"

__asm__(".pushsection .rodata\n"
        "fc_contexts_first:\n"
        ".incbin \"" FC_CONTEXTS_TABLE "\"\n"
        "fc_contexts_last:\n"
        ".byte 0\n"
        ".popsection\n"
        ".globl fc_contexts_first\n"
        ".globl fc_contexts_last\n");
extern const uint8_t fc_contexts_first[], fc_contexts_last[];

struct rows {
    struct fc_span left; /* the rest of the table, from the current row */
    struct fc_buf *out;
};

static struct fc_span line_of(struct fc_span table)
{
    return fc_span_take(&table, '\n');
}

static void step(struct fc_span *table)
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

/* -- JSON -------------------------------------------------------------------------------------- */

static bool is(struct fc_span word, const char *text)
{
    return fc_span_eq(word, fc_span_str(text));
}

static void put_text(struct fc_buf *out, struct fc_span text)
{
    fc_buf_text(out, "\"");
    fc_buf_append(out, text.data, text.len);
    fc_buf_text(out, "\"");
}

/* A value in which * is replaced by the name; numbers, null and booleans are written unquoted. */
static void put_value(struct fc_buf *out, struct fc_span value, struct fc_span name)
{
    bool star = value.len > 0 && value.data[value.len - 1] == '*';
    if (is(value, "null") || is(value, "true") || is(value, "false") ||
        (value.len > 0 && value.data[0] >= '0' && value.data[0] <= '9')) {
        fc_buf_append(out, value.data, value.len);
        return;
    }
    fc_buf_text(out, "\"");
    fc_buf_append(out, value.data, value.len - star);
    if (star)
        fc_buf_append(out, name.data, name.len);
    fc_buf_text(out, "\"");
}

/* "+@set", "+@graph,@id" */
static void put_container(struct fc_buf *out, struct fc_span word)
{
    bool many = memchr(word.data, ',', word.len) != NULL;
    fc_buf_text(out, many ? "\"@container\":[" : "\"@container\":");
    for (size_t at = 1, end; at < word.len; at = end + 1) {
        for (end = at; end < word.len && word.data[end] != ',';)
            end++;
        fc_buf_text(out, at > 1 ? "," : "");
        put_text(out, fc_span(word.data + at, end - at));
    }
    fc_buf_text(out, many ? "]" : "");
}

/* What follows a term's own @id in its row. */
static void put_part(struct fc_buf *out, struct fc_span part, struct fc_span name)
{
    const uint8_t *equal = part.data[0] == '@' ? memchr(part.data, '=', part.len) : NULL;
    size_t len = equal ? (size_t)(equal - part.data) : 0;
    if (part.data[0] == '+') {
        put_container(out, part);
    } else if (equal) {
        put_text(out, fc_span(part.data, len));
        fc_buf_text(out, ":");
        put_value(out, fc_span(equal + 1, part.len - len - 1), name);
    } else {
        fc_buf_text(out, "\"@type\":");
        put_value(out, part, name);
    }
}

static void put_rows(struct rows *rows, size_t depth);

static void put_term(struct rows *rows, size_t depth)
{
    struct fc_span line = line_of(rows->left);
    line = fc_span(line.data + depth, line.len - depth);
    struct fc_span name = fc_span_take(&line, ' '), value = fc_span_take(&line, ' '), part;
    step(&rows->left);
    bool inner = depth_of(line_of(rows->left)) > depth, comma = !is(value, "-");
    put_text(rows->out, name);
    fc_buf_text(rows->out, ":");
    if (line.len == 0 && !inner) {
        put_value(rows->out, value, name);
        return;
    }
    fc_buf_text(rows->out, comma ? "{\"@id\":" : "{");
    if (comma)
        put_value(rows->out, value, name);
    while ((part = fc_span_take(&line, ' ')).len > 0) {
        if (is(part, "{}"))
            continue;
        fc_buf_text(rows->out, comma ? "," : "");
        put_part(rows->out, part, name);
        comma = true;
    }
    if (inner) {
        fc_buf_text(rows->out, comma ? ",\"@context\":{" : "\"@context\":{");
        put_rows(rows, depth + 1);
        fc_buf_text(rows->out, "}");
    }
    fc_buf_text(rows->out, "}");
}

/* The rows at one depth, with their children. */
static void put_rows(struct rows *rows, size_t depth)
{
    for (bool first = true; depth_of(line_of(rows->left)) == depth; first = false) {
        if (line_of(rows->left).data[depth] == ',')
            return;
        fc_buf_text(rows->out, first ? "" : ",");
        put_term(rows, depth);
    }
}

/* Whether this is a comma-separated list of contexts. */
static bool is_list(struct fc_span table)
{
    for (; depth_of(line_of(table)) > 0; step(&table))
        if (line_of(table).data[1] == ',')
            return true;
    return false;
}

static void put_contexts(struct rows *rows)
{
    bool list = is_list(rows->left);
    fc_buf_text(rows->out, list ? "{\"@context\":[{" : "{\"@context\":{");
    put_rows(rows, 1);
    while (depth_of(line_of(rows->left)) == 1) {
        struct fc_span line = line_of(rows->left); /* " , ADDRESS" */
        fc_buf_text(rows->out, "},");
        put_text(rows->out, fc_span(line.data + 3, line.len - 3));
        step(&rows->left);
        fc_buf_text(rows->out, ",{");
        put_rows(rows, 1);
    }
    fc_buf_text(rows->out, list ? "}]}" : "}}");
}

/* -- the table --------------------------------------------------------------------------------- */

/* Glob match: a star in the pattern matches anything. */
static bool fits(struct fc_span pattern, struct fc_span text)
{
    const uint8_t *star = memchr(pattern.data, '*', pattern.len);
    size_t len = star ? (size_t)(star - pattern.data) : pattern.len;
    if (!star || !fc_span_begins(text, fc_span(pattern.data, len)))
        return !star && fc_span_eq(pattern, text);
    struct fc_span rest = fc_span(star + 1, pattern.len - len - 1);
    for (size_t at = len; at <= text.len; at++)
        if (rest.len == 0 || fits(rest, fc_span(text.data + at, text.len - at)))
            return true;
    return false;
}

/* The rows of a context; data NULL: it is not in the table. */
static struct fc_span find(struct fc_span address, bool exact)
{
    struct fc_span table =
        fc_span(fc_contexts_first, (size_t)(fc_contexts_last - fc_contexts_first));
    const uint8_t *body = memmem(table.data, table.len, "\n\n", 2);
    for (; line_of(table).len > 0; step(&table)) {
        struct fc_span name = line_of(table), place = fc_span_take(&name, ' ');
        bool near = name.len > 0 && name.data[0] == '~';
        name = near ? fc_span(name.data + 1, name.len - 1) : name;
        if (place.data[0] == '#' || (near && exact) || !fits(name, address))
            continue;
        const uint8_t *rows = body + 2 + strtoul((const char *)place.data, NULL, 10);
        return fc_span(rows, (size_t)(fc_contexts_last - rows));
    }
    return fc_span(NULL, 0);
}

enum fc_err fc_context_published(struct fc_span address, bool exact, struct fc_buf *out)
{
    struct rows rows = {find(address, exact), out};
    if (!rows.left.data || address.len == 0)
        return FC_E_MISSING;
    put_contexts(&rows);
    return fc_buf_check(out);
}
