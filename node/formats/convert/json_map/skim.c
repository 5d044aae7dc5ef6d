#include "node/formats/convert/json_map/skim.h"

#include "store/util/ascii.h"
#include "store/util/json/parser.h"
#include "store/util/pack.h"

/* Skips white space, and returns the next byte without consuming it, or 0 at the end. */
static uint8_t peek(struct fc_json_skim *skim)
{
    while (skim->at < skim->end && fc_ascii_space(*skim->at))
        skim->at++;
    return skim->at < skim->end ? *skim->at : 0;
}

/* Skips a name or value, and returns its text. It is broken if it is empty or reaches the end of
 * the text, since the enclosing array or object has yet to close. */
static struct fc_span skip_value(struct fc_json_skim *skim)
{
    const uint8_t *start = skim->at, *at = start;
    size_t depth = 0;
    for (; at < skim->end; at++) {
        bool closes = *at == '}' || *at == ']';
        if (depth == 0 && (closes || *at == ',' || *at == ':' || fc_ascii_space(*at)))
            break;
        if (*at == '"') {
            at = fc_json_closing_quote(at, skim->end);
            if (at == skim->end)
                break;
        } else if (*at == '{' || *at == '[') {
            depth++;
        } else if (closes) {
            depth--;
        }
    }
    skim->broken = at == skim->end || at == start;
    skim->at = at;
    return fc_span(start, (size_t)(at - start));
}

bool fc_json_skim_open(struct fc_json_skim *skim, struct fc_span text)
{
    *skim = (struct fc_json_skim){.broken = true};
    if (text.len == 0)
        return false;
    skim->at = text.data;
    skim->end = text.data + text.len;
    uint8_t first = peek(skim);
    skim->is_object = first == '{';
    skim->broken = first != '{' && first != '[';
    if (skim->broken)
        return false;
    skim->at++;
    return true;
}

bool fc_json_skim_next(struct fc_json_skim *skim, struct fc_span *name, struct fc_span *value)
{
    const uint8_t close = skim->is_object ? '}' : ']';
    struct fc_span quoted_name = fc_span_str("\"\""); /* an array's items have an empty name */
    if (skim->broken)
        return false;
    if (peek(skim) == close) {
        skim->at++;
        return false;
    }
    if (skim->is_object) {
        quoted_name = skip_value(skim);
        if (skim->broken || quoted_name.len < 2 || quoted_name.data[0] != '"' ||
            peek(skim) != ':') {
            skim->broken = true;
            return false;
        }
        skim->at++;
        (void)peek(skim); /* skips white space */
    }
    if (name)
        *name = fc_span(quoted_name.data + 1, quoted_name.len - 2);
    *value = skip_value(skim);
    if (peek(skim) == ',')
        skim->at++;
    else if (peek(skim) != close)
        skim->broken = true;
    return value->len > 0;
}

struct fc_span fc_json_skim_member(struct fc_span object, const char *name)
{
    struct fc_json_skim skim;
    struct fc_span found, value;
    if (fc_json_skim_open(&skim, object) && skim.is_object) {
        while (fc_json_skim_next(&skim, &found, &value))
            if (fc_span_eq(found, fc_span_str(name)))
                return value;
    }
    return fc_span(nullptr, 0);
}

bool fc_json_skim_is_complete(struct fc_span text)
{
    struct fc_json_skim skim;
    struct fc_span value;
    bool more = fc_json_skim_open(&skim, text);
    while (more)
        more = fc_json_skim_next(&skim, nullptr, &value);
    return !skim.broken && peek(&skim) == 0 && skim.at == skim.end;
}

bool fc_json_skim_count(struct fc_span value, uint64_t *count)
{
    if (value.len > 2 && value.data[0] == '"')
        value = fc_span(value.data + 1, value.len - 2);
    return value.len <= 18 && fc_span_uint(value, UINT64_MAX, count);
}

void fc_json_skim_text(struct fc_span value, char *out, size_t size)
{
    struct fc_arena arena = {};
    struct fc_span text;
    out[0] = 0;
    if (value.len == 0)
        return;
    struct fc_json_parser parser = {
        .at = value.data, .end = value.data + value.len, .arena = &arena};
    if (fc_json_parser_string(&parser, &text) && text.len < size && fc_utf8_valid(text)) {
        memcpy(out, text.data, text.len);
        out[text.len] = 0;
    }
    fc_arena_finish(&arena);
}
