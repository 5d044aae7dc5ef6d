/* Strings and names stay in a copy of the text, where a NUL replaces their closing quote. */
#include "store/util/json/view_load.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/json/parser.h"
#include "store/util/pack.h"

enum { FEW_MEMBERS = 64 }; /* larger objects are sorted to find duplicate names */

struct loader {
    struct fc_json_parser parser;
    unsigned values;
    bool duplicates;
};

static bool fail(struct loader *loader, enum fc_err err)
{
    loader->parser.err = err;
    return false;
}

static void terminate(const struct loader *loader, struct fc_span *text)
{
    char *string = (char *)(uintptr_t)text->data;
    string[text->len] = '\0';
    if (loader->parser.seen & FC_JSON_SEEN_IRREGULAR)
        text->len = strlen(string);
}

static bool has_member(const struct fc_json_view *object, const struct fc_json_view *member)
{
    const struct fc_json_view *other = object->first;
    while (other && !(other->hash == member->hash && fc_span_eq(other->name, member->name)))
        other = other->next;
    return other != NULL;
}

static int by_name_and_position(const void *a, const void *b)
{
    const struct fc_json_view *x = *(struct fc_json_view *const *)a;
    const struct fc_json_view *y = *(struct fc_json_view *const *)b;
    int order = fc_span_cmp(x->name, y->name);
    return order != 0 ? order : (x->at > y->at) - (x->at < y->at);
}

static bool drop_duplicates(struct loader *loader, struct fc_json_view *object)
{
    const size_t size = sizeof(struct fc_json_view *);
    struct fc_json_view **members = fc_arena_take(loader->parser.arena, object->count * size);
    size_t count = 0;
    if (!members)
        return fail(loader, FC_E_NOMEM);
    for (const struct fc_json_view *m = object->first; m; m = m->next)
        members[count++] = (struct fc_json_view *)(uintptr_t)m;
    qsort(members, count, size, by_name_and_position);
    for (size_t i = 1; i < count; i++) {
        if (fc_span_eq(members[i]->name, members[i - 1]->name)) {
            members[i]->kind = FC_JSON_NONE;
            loader->duplicates = true;
            object->count--;
        }
    }
    for (size_t i = 0; i < count; i++) {
        while (members[i]->kind != FC_JSON_NONE && members[i]->next &&
               members[i]->next->kind == FC_JSON_NONE) {
            members[i]->next = members[i]->next->next;
        }
    }
    return true;
}

static inline bool read_value(struct loader *loader, struct fc_json_view *value, unsigned depth);

/* Reads the elements of an array or object after its opening bracket. */
static bool read_elements(struct loader *loader, struct fc_json_view *parent, unsigned depth)
{
    struct fc_json_parser *parser = &loader->parser;
    const bool object = parent->kind == FC_JSON_OBJECT;
    const struct fc_json_view **link = &parent->first;
    uint64_t names = 0; /* a bit for each hash */
    while (fc_json_parser_more(parser, object, parent->count)) {
        struct fc_json_view *value = fc_arena_take(parser->arena, sizeof *value);
        bool duplicate = false;
        if (!value)
            return fail(loader, FC_E_NOMEM);
        *value = (struct fc_json_view){0};
        if (object) {
            if (!fc_json_parser_name(parser, &value->name))
                return false;
            terminate(loader, &value->name);
            value->hash = fc_json_view_hash(value->name);
            duplicate = (names >> value->hash % 64 & 1) && parent->count < FEW_MEMBERS &&
                        has_member(parent, value);
            names |= (uint64_t)1 << value->hash % 64;
        }
        if (!read_value(loader, value, depth))
            return false;
        loader->duplicates |= duplicate;
        if (!duplicate) {
            *link = value;
            link = &value->next;
            parent->count++;
        }
    }
    parent->source_len = (uint32_t)(parser->at - parent->at);
    return parser->err == FC_OK &&
           (!object || parent->count <= FEW_MEMBERS || drop_duplicates(loader, parent));
}

__attribute__((always_inline)) static inline bool read_value(struct loader *loader,
                                                             struct fc_json_view *value,
                                                             unsigned depth)
{
    (void)fc_json_parser_peek(&loader->parser);
    value->at = loader->parser.at;
    value->kind = fc_json_parser_value(&loader->parser, &value->text);
    if (value->kind == FC_JSON_NONE)
        return false;
    if (++loader->values > FC_JSON_LOAD_VALUES_MAX)
        return fail(loader, FC_E_BOUND);
    if (value->kind == FC_JSON_TEXT) {
        terminate(loader, &value->text);
    } else if (value->kind == FC_JSON_ARRAY || value->kind == FC_JSON_OBJECT) {
        return depth < FC_JSON_LOAD_DEPTH_MAX ? read_elements(loader, value, depth + 1)
                                              : fail(loader, FC_E_BOUND);
    } else if (value->kind == FC_JSON_BOOL || value->kind == FC_JSON_NULL) {
        value->truth = *value->at == 't';
    }
    return true;
}

/* The length of the prefix in which every lead byte has its continuation bytes. Lenient reading
 * asks no more of UTF-8 than that. */
static size_t utf8_shaped_len(struct fc_span text)
{
    for (size_t at = 0, len; at < text.len; at += len) {
        uint8_t c = text.data[at];
        len = c < 0x80 ? 1 : c < 0xc0 || c >= 0xf8 ? 0 : 2 + (c >= 0xe0) + (c >= 0xf0);
        for (size_t i = 1; i < len; i++)
            if (at + i == text.len || (text.data[at + i] & 0xc0) != 0x80)
                return at;
        if (len == 0)
            return at;
    }
    return text.len;
}

/* Whether the document ends here. Two kinds of trailing garbage are tolerated, so that stored
 * documents stay readable: a NUL after a regular document, and a string that is never closed. */
static bool at_end(struct fc_json_parser parser)
{
    struct fc_span text;
    uint8_t next = fc_json_parser_peek(&parser);
    if (next == '"')
        return !fc_json_parser_string(&parser, &text) && parser.at == parser.end;
    return parser.at == parser.end || (next == 0 && !(parser.seen & FC_JSON_SEEN_IRREGULAR));
}

/* Reads leniently. `*doubtful` is false only if the text certainly passes check_strictly. */
static enum fc_err build(struct fc_arena *arena, struct fc_span text,
                         const struct fc_json_view **value, bool *doubtful)
{
    struct fc_json_view *top = fc_arena_take(arena, sizeof *top + text.len);
    if (!top)
        return FC_E_NOMEM;
    *top = (struct fc_json_view){0};
    const uint8_t *copy = memcpy(top + 1, text.len ? text.data : (const uint8_t *)"", text.len);
    const bool utf8 = fc_utf8_valid(text);
    const size_t len = utf8 ? text.len : utf8_shaped_len(text);
    struct loader loader = {.parser = {.at = copy,
                                       .end = copy + len,
                                       .arena = arena,
                                       .lenient = true,
                                       .seen = utf8 ? 0 : FC_JSON_SEEN_IRREGULAR}};
    struct fc_json_parser *parser = &loader.parser;
    if (read_value(&loader, top, 0) &&
        ((top->kind != FC_JSON_ARRAY && top->kind != FC_JSON_OBJECT) || len < text.len ||
         !at_end(*parser))) {
        parser->err = FC_E_JSON;
    }
    (void)fc_json_parser_peek(parser);
    *doubtful = parser->err != FC_OK || parser->at < parser->end || loader.duplicates ||
                (parser->seen & FC_JSON_SEEN_IRREGULAR) ||
                loader.values > FC_JSON_LOAD_VALUES_MAX / 2;
    *value = top;
    return parser->err;
}

/* The size is estimated first, from brackets and commas alone, because describing a syntax error
 * takes some hundred bytes for each value. */
static enum fc_err check_strictly(struct fc_span text, struct fc_strict_fault *fault)
{
    size_t values = 1;
    size_t depth = 0;
    size_t deepest = 0;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '"')
            i = (size_t)(fc_json_closing_quote(text.data + i, text.data + text.len) - text.data);
        values += c == '{' || c == '[' || c == ',';
        depth += c == '{' || c == '[';
        depth -= (c == '}' || c == ']') && depth > 0;
        deepest = depth > deepest ? depth : deepest;
    }
    if (deepest > FC_JSON_LOAD_DEPTH_MAX) {
        (void)snprintf(fault->text, sizeof fault->text,
                       "JSON nested %zu deep: the limit is %d levels", deepest,
                       FC_JSON_LOAD_DEPTH_MAX);
        return FC_E_BOUND;
    }
    if (values > FC_JSON_LOAD_VALUES_MAX) {
        (void)snprintf(fault->text, sizeof fault->text, "JSON with %zu values: the limit is %d",
                       values, FC_JSON_LOAD_VALUES_MAX);
        return FC_E_BOUND;
    }
    return fc_strict_check(text, fault);
}

enum fc_err fc_json_view_load(struct fc_arena *arena, struct fc_span text, bool strict,
                              const struct fc_json_view **value, struct fc_strict_fault *fault)
{
    bool doubtful = false;
    *fault = (struct fc_strict_fault){0};
    enum fc_err err = build(arena, text, value, &doubtful);
    enum fc_err refused = strict && doubtful ? check_strictly(text, fault) : FC_OK;
    if (refused != FC_OK) {
        err = refused;
    } else if (err == FC_E_JSON) {
        (void)snprintf(fault->text, sizeof fault->text,
                       "not JSON, or neither an object nor an array");
    }
    if (err != FC_OK)
        *value = NULL;
    return err;
}

struct fc_span fc_json_view_source(const struct fc_json_view *root, struct fc_span text,
                                   const struct fc_json_view *value)
{
    if (!root || (!fc_json_view_is_object(value) && !fc_json_view_is_array(value)))
        return fc_span(NULL, 0);
    const uintptr_t offset = (uintptr_t)value->at - (uintptr_t)(root + 1); /* see build */
    if (offset >= text.len || value->source_len == 0 || value->source_len > text.len - offset)
        return fc_span(NULL, 0);
    return fc_span(text.data + offset, value->source_len);
}
