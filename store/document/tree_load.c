/* Builds a document tree with the parser of store/json/parser.h. Strings and names stay in a copy
 * of the document, where a NUL replaces their closing quote. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/base/pack.h"
#include "store/document/tree_priv.h"
#include "store/json/parser.h"

enum {
    NUMBER_BYTES = 64,   /* a longer number is kept without its value */
    INTEGER_DIGITS = 20, /* a shorter one is read as an integer */
    FEW_MEMBERS = 64,    /* larger objects are left to fc_strict_check, which uses a hash table */
};

struct loader {
    struct fc_json_parser parser;
    const uint8_t *start;
    unsigned values;
    bool strict, maybe_duplicates;
};

static void set_number(struct fc_tree *value, enum fc_json_kind kind, struct fc_span text)
{
    char digits[NUMBER_BYTES] = "";
    if (text.len >= sizeof digits)
        return;
    memcpy(digits, text.data, text.len);
    value->kind = kind == FC_JSON_INT && text.len < INTEGER_DIGITS ? FC_TREE_INTEGER : FC_TREE_REAL;
    if (value->kind == FC_TREE_INTEGER)
        value->integer = strtoll(digits, NULL, 10);
    else
        value->real = strtod(digits, NULL);
}

static const char *terminate(struct fc_span text)
{
    char *string = (char *)(uintptr_t)text.data;
    string[text.len] = '\0';
    return string;
}

/* Same result as fc_iri_local, in one pass. In ASCII all letters sort after these separators. */
static const char *local_name(const char *key, size_t len)
{
    const char *slash = NULL, *colon = NULL;
    for (const char *at = key + len; at > key; at--) {
        if ((uint8_t)at[-1] > ':')
            continue;
        if (at[-1] == '#')
            return at;
        if (at[-1] == '/' && !slash)
            slash = at;
        else if (at[-1] == ':' && !colon)
            colon = at;
    }
    return slash ? slash : colon ? colon : key;
}

static void set_name(struct loader *loader, const struct fc_tree *object, struct fc_tree *member,
                     struct fc_span name)
{
    const char *key = terminate(name);
    size_t len = loader->parser.seen & FC_JSON_SEEN_IRREGULAR ? strlen(key) : name.len;
    fc_tree_set_name(member, key, len, local_name(key, len));
    if (loader->strict && (object->names & fc_tree_bit(member->key_mark)))
        loader->maybe_duplicates |=
            object->count > FEW_MEMBERS ||
            fc_tree_find_exact(object, (struct fc_name){key, member->key_mark}) != NULL;
}

static bool fail(struct loader *loader, enum fc_err err)
{
    loader->parser.err = err;
    return false;
}

static bool list_items(struct loader *loader, struct fc_tree *array)
{
    size_t at = 0;
    array->items = fc_arena_take(array->arena, array->count * sizeof *array->items);
    if (!array->items)
        return fail(loader, FC_E_NOMEM);
    for (const struct fc_tree *item = array->first; item; item = item->next)
        array->items[at++] = item;
    return true;
}

/* Reads the elements of an array or object after its opening bracket. */
static bool read_elements(struct loader *loader, struct fc_tree *parent, unsigned depth);

static bool read_value(struct loader *loader, struct fc_tree *value, unsigned depth)
{
    struct fc_span text;
    enum fc_json_kind kind = fc_json_parser_value(&loader->parser, &text);
    if (kind == FC_JSON_NONE)
        return false;
    if (++loader->values > FC_TREE_VALUES_MAX)
        return fail(loader, FC_E_BOUND);
    if (kind == FC_JSON_TEXT) {
        value->kind = FC_TREE_TEXT;
        value->text = terminate(text);
    } else if (kind == FC_JSON_ARRAY || kind == FC_JSON_OBJECT) {
        value->kind = kind == FC_JSON_OBJECT ? FC_TREE_OBJECT : FC_TREE_ARRAY;
        return depth < FC_TREE_DEPTH_MAX ? read_elements(loader, value, depth + 1)
                                         : fail(loader, FC_E_BOUND);
    } else if (kind == FC_JSON_BOOL) {
        value->kind = FC_TREE_BOOL;
        value->integer = text.data[0] == 't';
    } else if (kind != FC_JSON_NULL) {
        set_number(value, kind, text);
    }
    return true;
}

static bool read_elements(struct loader *loader, struct fc_tree *parent, unsigned depth)
{
    struct fc_json_parser *parser = &loader->parser;
    const bool object = parent->kind == FC_TREE_OBJECT;
    const uint8_t *bracket = parser->at - 1;
    while (fc_json_parser_more(parser, object, parent->count)) {
        struct fc_span name;
        struct fc_tree *value = fc_arena_take(parser->arena, sizeof *value);
        if (!value)
            return fail(loader, FC_E_NOMEM);
        *value = (struct fc_tree){.arena = parser->arena};
        if (object) {
            if (!fc_json_parser_name(parser, &name))
                return false;
            set_name(loader, parent, value, name);
        }
        fc_tree_put(parent, value);
        if (!read_value(loader, value, depth))
            return false;
    }
    if (object) {
        parent->from = (uint32_t)(bracket - loader->start);
        parent->to = (uint32_t)(parser->at - loader->start);
    }
    return parser->err == FC_OK && (object || list_items(loader, parent));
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
static enum fc_err build(struct fc_span text, bool strict, struct fc_tree **top, bool *doubtful)
{
    struct fc_tree_root *root = fc_tree_root_create(sizeof **top + text.len);
    if (!root)
        return FC_E_NOMEM;
    *top = root->top = (struct fc_tree *)(void *)(root + 1);
    **top = (struct fc_tree){.arena = &root->arena};
    const uint8_t *copy = memcpy(*top + 1, text.len ? text.data : (const uint8_t *)"", text.len);
    const bool utf8 = fc_utf8_valid(text);
    const size_t len = utf8 ? text.len : utf8_shaped_len(text);
    struct loader loader = {.start = copy, .strict = strict};
    struct fc_json_parser *parser = &loader.parser;
    *parser = (struct fc_json_parser){.at = copy,
                                      .end = copy + len,
                                      .arena = &root->arena,
                                      .lenient = true,
                                      .seen = utf8 ? 0 : FC_JSON_SEEN_IRREGULAR};
    if (read_value(&loader, *top, 0) &&
        ((*top)->kind < FC_TREE_ARRAY || len < text.len || !at_end(*parser)))
        parser->err = FC_E_JSON;
    (void)fc_json_parser_peek(parser);
    *doubtful = parser->err != FC_OK || parser->at < parser->end || loader.maybe_duplicates ||
                (parser->seen & FC_JSON_SEEN_IRREGULAR) || loader.values > FC_TREE_VALUES_MAX / 2;
    return parser->err;
}

/* The size is estimated first, from brackets and commas alone, because describing a syntax error
 * takes some hundred bytes for each value. */
static enum fc_err check_strictly(struct fc_span text, struct fc_strict_fault *fault)
{
    size_t values = 1, depth = 0, deepest = 0;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '"')
            i = (size_t)(fc_json_closing_quote(text.data + i, text.data + text.len) - text.data);
        values += c == '{' || c == '[' || c == ',';
        depth += c == '{' || c == '[';
        depth -= (c == '}' || c == ']') && depth > 0;
        deepest = depth > deepest ? depth : deepest;
    }
    if (deepest <= FC_TREE_DEPTH_MAX && values <= FC_TREE_VALUES_MAX)
        return fc_strict_check(text, fault);
    if (deepest > FC_TREE_DEPTH_MAX)
        snprintf(fault->text, sizeof fault->text, "JSON nested %zu deep: the limit is %d levels",
                 deepest, FC_TREE_DEPTH_MAX);
    else
        snprintf(fault->text, sizeof fault->text, "JSON with %zu values: the limit is %d", values,
                 FC_TREE_VALUES_MAX);
    return FC_E_BOUND;
}

enum fc_err fc_tree_load(struct fc_span text, bool strict, struct fc_tree **root,
                         struct fc_strict_fault *fault)
{
    bool doubtful = false;
    *fault = (struct fc_strict_fault){0};
    *root = NULL;
    enum fc_err err = build(text, strict, root, &doubtful);
    enum fc_err refused = strict && doubtful ? check_strictly(text, fault) : FC_OK;
    if (refused != FC_OK)
        err = refused;
    else if (err == FC_E_JSON)
        snprintf(fault->text, sizeof fault->text, "not JSON, or neither an object nor an array");
    if (err != FC_OK) {
        fc_tree_destroy(*root);
        *root = NULL;
    }
    return err;
}
