#include "store/util/config/yaml.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "store/util/list.h"
#include "store/util/pack.h"

struct anchor {
    char *name;
    struct fc_yaml_node node;
};

struct reader {
    yaml_parser_t parser;
    struct fc_span text;
    bool lenient;
    uint32_t node_count, anchor_count;
    struct anchor *anchors;
    struct fc_yaml_fault *error;
};

__attribute__((format(printf, 4, 5))) static enum fc_err fail(struct reader *reader,
                                                              enum fc_err err, yaml_mark_t mark,
                                                              const char *format, ...)
{
    va_list args;
    reader->error->line = reader->error->cause_line = (uint32_t)mark.line + 1;
    reader->error->column = (uint32_t)mark.column + 1;
    va_start(args, format);
    vsnprintf(reader->error->text, sizeof reader->error->text, format, args);
    va_end(args);
    return err;
}

/* Returns the position of byte `offset`, or of the start of `line` (from 0) if that comes first.
 * Callers pass SIZE_MAX for the one that they do not use. Lines end with LF, CR or CRLF. */
static yaml_mark_t find_position(struct fc_span text, size_t offset, size_t line)
{
    yaml_mark_t mark = {};
    while (mark.index < offset && mark.index < text.len && mark.line < line) {
        uint8_t byte = text.data[mark.index++];
        bool lf_follows = mark.index < text.len && text.data[mark.index] == '\n';
        if (byte == '\n' || (byte == '\r' && !lf_follows)) {
            mark.line++;
            mark.column = 0;
        } else {
            mark.column++;
        }
    }
    return mark;
}

/* Our explanations for libyaml's messages. With `blame_start`, the mistake is where the construct
 * began, not where the parser noticed it. */
static const struct {
    const char *problem, *text;
    bool blame_start;
} explanations[] = {
    {"mapping values are not allowed",
     "extra colon or too much indentation; quote values that contain a colon"},
    {"did not find expected key", "wrong indentation, or extra text after the value"},
    {"could not find expected ':'", "missing colon after the key", true},
    {"found unexpected end of stream", "missing closing quote", true},
    {"did not find expected ',' or", "missing closing bracket", true},
    {"did not find expected node content", "missing value or closing bracket"},
    {"<document start>", "the document was ended by '...'; remove that line"},
    {"cannot start any token", "quote values that begin with a special character"},
};

/* Copies `line` (from 0) without its indentation. If it is blank, as at the end of the file, copies
 * the nearest line above that is not. Returns the number of the line that it copied. */
static size_t copy_source_line(struct fc_span text, size_t line, char *out, size_t out_bytes)
{
    for (;; line--) {
        size_t at = find_position(text, SIZE_MAX, line).index;
        while (at < text.len && text.data[at] == ' ')
            at++;
        snprintf(out, out_bytes, "%.*s", (int)(text.len - at), (const char *)text.data + at);
        out[strcspn(out, "\r\n")] = 0;
        if (out[0] != 0 || line == 0)
            return line;
    }
}

/* Cuts off the line after a URL's scheme, because a webhook's or a proxy's URL is a secret. A
 * tcp:// endpoint is not, so it stays. */
static void redact_url(char *line)
{
    char *rest = strstr(line, "://");
    while (rest && fc_span_ends(fc_span(line, (size_t)(rest - line)), "tcp"))
        rest = strstr(rest + 1, "://");
    if (rest && strlen(rest) >= strlen("://..."))
        memcpy(rest, "://...", sizeof "://...");
}

/* Reports libyaml's syntax error, with an explanation and an excerpt of the line to correct. */
static enum fc_err fail_syntax(struct reader *reader)
{
    const yaml_parser_t *parser = &reader->parser;
    const char *explanation = parser->problem ? parser->problem : "syntax error";
    size_t line = parser->problem_mark.line;
    for (size_t i = 0; i < sizeof explanations / sizeof explanations[0]; i++)
        if (parser->problem && strstr(parser->problem, explanations[i].problem)) {
            explanation = explanations[i].text;
            if (explanations[i].blame_start && parser->context)
                line = parser->context_mark.line;
        }

    char source[80] = "", shown[64];
    line = copy_source_line(reader->text, line, source, sizeof source);
    size_t len = strlen(source);
    while (len > sizeof shown && !fc_utf8_valid(fc_span(source, len)))
        source[--len] = 0; /* drop a character that was cut in two */
    redact_url(source);
    fc_yaml_show(source, shown, sizeof shown);

    enum fc_err err = fail(reader, FC_E_FORMAT, parser->problem_mark, "not YAML: %s, in \"%s\"",
                           source[0] == '\t' ? "indent with spaces, not tabs" : explanation, shown);
    reader->error->cause_line = (uint32_t)line + 1;
    return err;
}

static enum fc_err next_event(struct reader *reader, yaml_event_t *event)
{
    const yaml_parser_t *parser = &reader->parser;
    if (yaml_parser_parse(&reader->parser, event))
        return FC_OK;
    if (parser->error == YAML_MEMORY_ERROR)
        return FC_E_NOMEM;
    if (parser->error != YAML_READER_ERROR)
        return fail_syntax(reader);

    /* What libyaml calls a reader error is a byte that is not allowed in the text. */
    yaml_mark_t position = find_position(reader->text, parser->problem_offset, SIZE_MAX);
    unsigned byte = (unsigned)parser->problem_value & 0xff;
    if (parser->problem_value >= 0 && parser->problem_value < ' ')
        return fail(reader, FC_E_FORMAT, position, "control character (byte 0x%02x): remove it",
                    byte);
    return fail(reader, FC_E_FORMAT, position,
                "invalid UTF-8 (byte 0x%02x): save the file as UTF-8, not as Windows-1252 "
                "or Latin-1",
                byte);
}

static enum fc_err read_node(struct reader *reader, const yaml_event_t *event, unsigned depth,
                             struct fc_yaml_node *node);

static enum fc_err read_scalar(struct reader *reader, const yaml_event_t *event,
                               struct fc_yaml_node *node)
{
    struct fc_span text = fc_span(event->data.scalar.value, event->data.scalar.length);
    if (memchr(text.data, 0, text.len) || !fc_utf8_valid(text))
        return fail(reader, FC_E_FORMAT, event->start_mark,
                    "a string must be UTF-8 without NUL characters");
    node->quoted = event->data.scalar.style != YAML_PLAIN_SCALAR_STYLE;
    node->text = (char *)fc_span_dup(text);
    return node->text ? FC_OK : FC_E_NOMEM;
}

static enum fc_err read_alias(struct reader *reader, const yaml_event_t *event,
                              struct fc_yaml_node *node)
{
    for (uint32_t i = reader->anchor_count; i-- > 0;)
        if (strcmp(reader->anchors[i].name, (const char *)event->data.alias.anchor) == 0) {
            *node = reader->anchors[i].node;
            node->alias = true;
            return FC_OK;
        }
    return fail(reader, FC_E_FORMAT, event->start_mark, "%s; quote values that begin with '*'",
                reader->lenient ? "undefined alias" : "aliases are not supported");
}

/* Reads a key into the last slot of `map`, and rejects it if it is a duplicate. */
static enum fc_err read_key(struct reader *reader, const yaml_event_t *event, unsigned depth,
                            struct fc_yaml_node *map)
{
    struct fc_yaml_node *key = &map->keys[map->count - 1];
    if (map->count > FC_YAML_KEYS_MAX)
        return fail(reader, FC_E_BOUND, event->start_mark, "too many keys in one map");
    enum fc_err err = read_node(reader, event, depth, key);
    if (err == FC_OK && key->kind != FC_YAML_SCALAR)
        return fail(reader, FC_E_FORMAT, event->start_mark, "a key cannot be a list or a map");
    for (uint32_t i = 0; err == FC_OK && i + 1 < map->count; i++)
        if (strcmp(map->keys[i].text, key->text) == 0) {
            char shown[48];
            fc_yaml_show(key->text, shown, sizeof shown);
            err = fail(reader, FC_E_FORMAT, event->start_mark,
                       "duplicate key '%s', first used on line %u", shown, map->keys[i].line);
        }
    return err;
}

/* Appends an item to a list, or a key and its value to a map. `event` is the child's first event,
 * which the caller deletes. */
static enum fc_err read_child(struct reader *reader, yaml_event_t *event, unsigned depth,
                              struct fc_yaml_node *node)
{
    enum fc_err err = FC_OK;
    if (!fc_list_room_of(node->nodes, node->count) ||
        (node->kind == FC_YAML_MAP && !fc_list_room_of(node->keys, node->count)))
        return FC_E_NOMEM;
    uint32_t at = node->count++; /* so that an incomplete child is freed with the others */
    node->nodes[at] = (struct fc_yaml_node){};
    if (node->kind == FC_YAML_MAP) {
        node->keys[at] = (struct fc_yaml_node){};
        err = read_key(reader, event, depth, node);
        yaml_event_delete(event);
        if (err == FC_OK)
            err = next_event(reader, event);
    }
    if (err != FC_OK)
        return err;
    return read_node(reader, event, depth, &node->nodes[at]);
}

/* Reads up to the end of the current list or map. */
static enum fc_err read_children(struct reader *reader, unsigned depth, struct fc_yaml_node *node)
{
    enum fc_err err = FC_OK;
    bool end = false;
    while (err == FC_OK && !end) {
        yaml_event_t event;
        err = next_event(reader, &event);
        end = event.type == YAML_SEQUENCE_END_EVENT || event.type == YAML_MAPPING_END_EVENT;
        if (err == FC_OK && !end)
            err = read_child(reader, &event, depth, node);
        yaml_event_delete(&event);
    }
    return err;
}

/* Reads the node that begins with `event`, and records its anchor if it has one. */
static enum fc_err read_node(struct reader *reader, const yaml_event_t *event, unsigned depth,
                             struct fc_yaml_node *node)
{
    bool scalar = event->type == YAML_SCALAR_EVENT;
    node->line = (uint32_t)event->start_mark.line + 1;
    node->column = (uint32_t)event->start_mark.column + 1;
    if (++reader->node_count > FC_YAML_NODES_MAX)
        return fail(reader, FC_E_BOUND, event->start_mark, "too many values");
    if (event->type == YAML_ALIAS_EVENT)
        return read_alias(reader, event, node);

    /* libyaml's events for scalars, lists and maps all begin with the members `anchor` and `tag`,
     * so `data.scalar` can be used to read them for all three. */
    const char *anchor = (const char *)event->data.scalar.anchor;
    if (!reader->lenient && (anchor || event->data.scalar.tag))
        return fail(reader, FC_E_FORMAT, event->start_mark, "%s are not supported; remove this one",
                    anchor ? "anchors" : "tags");
    if (!scalar && depth == FC_YAML_DEPTH_MAX)
        return fail(reader, FC_E_BOUND, event->start_mark, "lists and maps are nested too deeply");

    enum fc_err err;
    if (scalar) {
        err = read_scalar(reader, event, node);
    } else {
        node->kind = event->type == YAML_SEQUENCE_START_EVENT ? FC_YAML_LIST : FC_YAML_MAP;
        err = read_children(reader, depth + 1, node);
    }
    if (err != FC_OK || !anchor)
        return err;

    if (!fc_list_room_of(reader->anchors, reader->anchor_count))
        return FC_E_NOMEM;
    char *name = strdup(anchor);
    if (!name)
        return FC_E_NOMEM;
    reader->anchors[reader->anchor_count++] = (struct anchor){name, *node};
    return FC_OK;
}

static bool is_null(const char *text)
{
    static const char *const nulls[] = {"", "~", "null", "Null", "NULL", nullptr};
    return fc_is_one_of(text, nulls);
}

/* Whether an event may follow the first document. A lenient reader allows further documents if they
 * are empty, which libyaml reports as a null scalar. */
static bool may_follow_document(const struct reader *reader, const yaml_event_t *event)
{
    if (event->type == YAML_SCALAR_EVENT)
        return event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
               is_null((const char *)event->data.scalar.value);
    return event->type == YAML_DOCUMENT_END_EVENT || event->type == YAML_STREAM_END_EVENT ||
           (event->type == YAML_DOCUMENT_START_EVENT && reader->lenient);
}

/* Reads the root if `event` begins it, and rejects a second document. */
static enum fc_err handle_top_level_event(struct reader *reader, const yaml_event_t *event,
                                          struct fc_yaml_node *root)
{
    if (reader->node_count > 0) {
        if (may_follow_document(reader, event))
            return FC_OK;
        return fail(reader, FC_E_FORMAT, event->start_mark,
                    "only one YAML document is allowed; remove the '---' or '...' line");
    }
    if (event->type == YAML_STREAM_START_EVENT || event->type == YAML_DOCUMENT_START_EVENT)
        return FC_OK;
    *root = (struct fc_yaml_node){};
    return read_node(reader, event, 0, root);
}

static enum fc_err parse_stream(struct reader reader, size_t bytes_max, struct fc_yaml_node *root)
{
    struct fc_span text = reader.text;
    enum fc_err err = FC_OK;
    yaml_event_t event;
    *root = (struct fc_yaml_node){.kind = FC_YAML_MAP, .line = 1, .column = 1};
    /* This message remains if a failure sets no other. */
    *reader.error = (struct fc_yaml_fault){1, 1, 1, "out of memory"};
    if (text.len > bytes_max) {
        *reader.error = (struct fc_yaml_fault){};
        snprintf(reader.error->text, sizeof reader.error->text, "larger than %zu bytes", bytes_max);
        return FC_E_BOUND;
    }

    if (!yaml_parser_initialize(&reader.parser))
        return FC_E_NOMEM;
    yaml_parser_set_input_string(&reader.parser, text.len ? text.data : (const uint8_t *)"",
                                 text.len);
    bool end = false;
    while (err == FC_OK && !end) {
        err = next_event(&reader, &event);
        end = err != FC_OK || event.type == YAML_STREAM_END_EVENT;
        if (!end)
            err = handle_top_level_event(&reader, &event, root);
        yaml_event_delete(&event);
    }

    yaml_parser_delete(&reader.parser);
    for (uint32_t i = 0; i < reader.anchor_count; i++)
        free(reader.anchors[i].name);
    free(reader.anchors);
    if (err != FC_OK)
        fc_yaml_finish(root);
    return err;
}

enum fc_err fc_yaml_parse(struct fc_span text, size_t bytes_max, struct fc_yaml_node *root,
                          struct fc_yaml_fault *error)
{
    return parse_stream((struct reader){.text = text, .error = error}, bytes_max, root);
}

enum fc_err fc_yaml_parse_lenient(struct fc_span text, struct fc_yaml_node *root,
                                  struct fc_yaml_fault *error)
{
    return parse_stream((struct reader){.text = text, .lenient = true, .error = error}, INT32_MAX,
                        root);
}

void fc_yaml_finish(struct fc_yaml_node *root)
{
    if (root->alias)
        return;
    for (uint32_t i = 0; i < root->count; i++) {
        fc_yaml_finish(&root->nodes[i]);
        if (root->keys)
            fc_yaml_finish(&root->keys[i]);
    }
    free(root->nodes);
    free(root->keys);
    free(root->text);
    *root = (struct fc_yaml_node){};
}

const struct fc_yaml_node *fc_yaml_find(const struct fc_yaml_node *map, const char *key)
{
    for (uint32_t i = 0; map->kind == FC_YAML_MAP && i < map->count; i++)
        if (strcmp(map->keys[i].text, key) == 0)
            return &map->nodes[i];
    return nullptr;
}

bool fc_yaml_is_null(const struct fc_yaml_node *node)
{
    return node->kind == FC_YAML_SCALAR && !node->quoted && is_null(node->text);
}

void fc_yaml_show(const char *text, char *out, size_t out_bytes)
{
    size_t len = strlen(text), used = 0;
    bool truncated = len >= out_bytes, valid_utf8 = fc_utf8_valid(fc_span(text, len));
    size_t copy_len = truncated ? out_bytes - sizeof "..." : len;
    while (valid_utf8 && copy_len > 0 && copy_len < len && ((uint8_t)text[copy_len] & 0xc0) == 0x80)
        copy_len--; /* do not split a character */
    for (size_t i = 0; i < copy_len; i++) {
        uint8_t byte = (uint8_t)text[i];
        /* C2 80 to C2 9F are control characters too */
        bool c1_control = byte == 0xc2 && (uint8_t)text[i + 1] < 0xa0;
        bool control = byte < ' ' || byte == 0x7f || c1_control;
        bool printable = !control && (byte < 0x80 || valid_utf8);
        out[used++] = (char)(printable ? byte : '?');
        if (c1_control)
            i++;
    }
    if (truncated)
        for (int i = 0; i < 3; i++)
            out[used++] = '.';
    out[used] = 0;
}
