#include "store/util/json/view.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/json/inside.h"
#include "store/util/json/syntax_error.h"
#include "store/util/pack.h"

/* With `known_utf8`, the encoding is not checked again. With `must_end`, nothing may follow the
 * value. */
static enum fc_err read_root(struct fc_arena *arena, struct fc_span text, bool known_utf8,
                             bool must_end, size_t *used, const struct fc_json_view **value,
                             struct fc_error *error)
{
    if (text.len == 0)
        text = fc_span_str("");
    struct fc_json_parser parser = {.at = text.data, .end = text.data + text.len, .arena = arena};
    fc_error_clear(error);
    *value = nullptr;
    *used = 0;
    if (!known_utf8 && !fc_utf8_valid(text))
        return fc_json_encoding_error(text, error);

    *value = fc_json_view_build(&parser);
    if (*value) {
        const uint8_t next = fc_json_parser_peek(&parser); /* skips trailing white space */
        if (next != 0 && must_end)
            (void)fc_json_parser_fail(&parser, FC_JSON_EXPECTED_END);
    }
    *used = (size_t)(parser.at - text.data);
    if (parser.err == FC_E_JSON)
        return fc_json_syntax_error(&parser, text, error);
    if (parser.err == FC_E_BOUND && !arena->over_limit)
        fc_json_depth_error(&parser, text, FC_JSON_VIEW_DEPTH_MAX, error);
    return parser.err;
}

enum fc_err fc_json_view_read(struct fc_arena *arena, struct fc_span text, size_t *used,
                              const struct fc_json_view **value, struct fc_error *error)
{
    size_t end;
    /* The encoding is still unchecked. Text may follow the value only if the caller asks for
     * `used`. */
    return read_root(arena, text, false, !used, used ? used : &end, value, error);
}

enum fc_err fc_json_view_read_validated(struct fc_arena *arena, struct fc_span text, size_t *used,
                                        const struct fc_json_view **value, struct fc_error *error)
{
    /* The text is known to be UTF-8, and may continue after the value. */
    return read_root(arena, text, true, false, used, value, error);
}

const struct fc_json_view *fc_json_view_get(const struct fc_json_view *object, const char *name)
{
    struct fc_span sought = fc_span_str(name);
    if (!object || object->kind != FC_JSON_OBJECT)
        return nullptr;
    const struct fc_json_view *member = object->first;
    while (member && !fc_span_eq(member->name, sought))
        member = member->next;
    return member;
}

bool fc_json_view_is(const struct fc_json_view *value, const char *text)
{
    return value && value->kind == FC_JSON_TEXT && fc_span_eq(value->text, fc_span_str(text));
}

double fc_json_view_real(const struct fc_json_view *number)
{
    return strtod((const char *)number->text.data, nullptr); /* a comma or bracket follows it */
}
