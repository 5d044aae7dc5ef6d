/* Every document is parsed leniently, because whatever is already stored must stay readable. For a
 * strict load, fc_strict_check runs as well, but only if the lenient pass failed or met
 * something that strict JSON may forbid. The parser flags such things as FC_JSON_SEEN_IRREGULAR; a
 * document without them is called regular. */
#include "store/util/json/view_load.h"

#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/view.h"
#include "store/util/pack.h"

/* The length of the UTF-8 sequence that `lead` begins, or 0 if it is not a lead byte. */
static size_t sequence_len(uint8_t lead)
{
    if (lead < 0x80)
        return 1;
    if (lead < 0xc0 || lead >= 0xf8)
        return 0;
    if (lead < 0xe0)
        return 2;
    return lead < 0xf0 ? 3 : 4;
}

/* The length of the prefix in which every lead byte has its continuation bytes. Lenient reading
 * asks no more of UTF-8 than that. */
static size_t lenient_utf8_len(struct fc_span text)
{
    size_t at = 0;
    while (at < text.len) {
        const size_t len = sequence_len(text.data[at]);
        if (len == 0)
            return at;
        for (size_t i = 1; i < len; i++)
            if (at + i == text.len || (text.data[at + i] & 0xc0) != 0x80)
                return at;
        at += len;
    }
    return text.len;
}

/* Whether the document ends here. Two kinds of trailing garbage are tolerated, so that stored
 * documents stay readable: a NUL after a regular document, and a string that is never closed. The
 * parser is passed by value, so the caller's position and error do not change. */
static bool at_end(struct fc_json_parser parser)
{
    struct fc_span text;
    uint8_t next = fc_json_parser_peek(&parser);
    if (next == '"')
        return !fc_json_parser_string(&parser, &text) && parser.at == parser.end;
    return parser.at == parser.end || (next == 0 && !(parser.seen & FC_JSON_SEEN_IRREGULAR));
}

/* Allocates the root with a copy of the text directly after it, and parses the copy.
 * `*needs_strict_check` is false only if the text certainly passes check_strictly. */
static enum fc_err load_leniently(struct fc_arena *arena, struct fc_span text,
                                  const struct fc_json_view **value, bool *needs_strict_check)
{
    struct fc_json_view *root = fc_arena_alloc(arena, sizeof *root + text.len);
    if (!root)
        return FC_E_NOMEM;
    const uint8_t *copy = memcpy(root + 1, text.len ? text.data : (const uint8_t *)"", text.len);

    const bool valid_utf8 = fc_utf8_valid(text);
    const size_t len = valid_utf8 ? text.len : lenient_utf8_len(text);
    struct fc_json_loader loader = {
        .parser = {.at = copy, .end = copy + len, .arena = arena, .lenient = true},
        .tree = FC_JSON_TREE_DOCUMENT,
        .duplicates = FC_JSON_KEEP_FIRST,
        .depth_max = FC_JSON_LOAD_DEPTH_MAX,
        .values_max = FC_JSON_LOAD_VALUES_MAX,
    };
    struct fc_json_parser *parser = &loader.parser;
    parser->seen = valid_utf8 ? 0 : FC_JSON_SEEN_IRREGULAR;
    if (fc_json_loader_read(&loader, root)) {
        const bool is_container = root->kind == FC_JSON_ARRAY || root->kind == FC_JSON_OBJECT;
        if (!is_container || len < text.len || !at_end(*parser))
            parser->err = FC_E_JSON;
    }

    (void)fc_json_parser_peek(parser);
    /* check_strictly counts an empty array or object twice, so it may find too many values in a
     * document that has more than half the limit. */
    *needs_strict_check = parser->err != FC_OK || parser->at < parser->end ||
                          loader.last_duplicate || (parser->seen & FC_JSON_SEEN_IRREGULAR) ||
                          loader.values > FC_JSON_LOAD_VALUES_MAX / 2;
    *value = root;
    return parser->err;
}

/* Runs fc_strict_check, unless the text exceeds the limits on depth and values. Those are estimated
 * first, from brackets and commas alone, because fc_strict_check needs memory for each value. */
static enum fc_err check_strictly(struct fc_span text, struct fc_error *error)
{
    size_t values = 1;
    size_t depth = 0;
    size_t deepest = 0;
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (c == '"') {
            i = (size_t)(fc_json_closing_quote(text.data + i, text.data + text.len) - text.data);
        } else if (c == ',') {
            values++;
        } else if (c == '{' || c == '[') {
            values++;
            depth++;
            if (depth > deepest)
                deepest = depth;
        } else if ((c == '}' || c == ']') && depth > 0) {
            depth--;
        }
    }

    if (deepest > FC_JSON_LOAD_DEPTH_MAX) {
        return fc_error_set(error, FC_E_BOUND, "JSON nested %zu deep: the limit is %d levels",
                            deepest, FC_JSON_LOAD_DEPTH_MAX);
    }
    if (values > FC_JSON_LOAD_VALUES_MAX) {
        return fc_error_set(error, FC_E_BOUND, "JSON with %zu values: the limit is %d", values,
                            FC_JSON_LOAD_VALUES_MAX);
    }
    return fc_strict_check(text, error);
}

/* The tree always comes from the lenient pass; the strict check can only reject the text. If both
 * fail, the strict check's error is returned, because it has the more precise description. */
enum fc_err fc_json_view_load(struct fc_arena *arena, struct fc_span text, bool strict,
                              const struct fc_json_view **value, struct fc_error *error)
{
    bool needs_strict_check = false;
    fc_error_clear(error);
    enum fc_err err = load_leniently(arena, text, value, &needs_strict_check);
    enum fc_err strict_err = FC_OK;
    if (strict && needs_strict_check)
        strict_err = check_strictly(text, error);
    if (strict_err != FC_OK)
        err = strict_err;
    else if (err == FC_E_JSON)
        (void)fc_error_set(error, err, "not JSON, or neither an object nor an array");
    if (err != FC_OK)
        *value = nullptr;
    return err;
}

struct fc_span fc_json_view_source(const struct fc_json_view *root, struct fc_span text,
                                   const struct fc_json_view *value)
{
    if (!root || (!fc_json_view_is_object(value) && !fc_json_view_is_array(value)))
        return fc_span(nullptr, 0);
    /* The tree points into the copy of the text that follows the root: see load_leniently. */
    const uintptr_t offset = (uintptr_t)value->at - (uintptr_t)(root + 1);
    if (offset >= text.len || value->source_len == 0 || value->source_len > text.len - offset)
        return fc_span(nullptr, 0);
    return fc_span(text.data + offset, value->source_len);
}
