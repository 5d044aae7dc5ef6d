#include "store/util/json/parser.h"

#include <string.h>

#include "store/util/ascii.h"
#include "store/util/text.h"

enum { HIGH_SURROGATES = 0xd800, LOW_SURROGATES = 0xdc00, SURROGATES_END = 0xe000 };
static constexpr uint32_t invalid_code = UINT32_MAX; /* in place of a code point */

uint8_t fc_json_parser_skip_space(struct fc_json_parser *parser)
{
    const uint8_t *at = parser->at, *end = parser->end;
    for (; at < end && *at <= ' '; at++) {
        if (*at == ' ' || *at == '\n' || *at == '\t' || *at == '\r')
            continue;
        if (!parser->lenient || (*at != '\v' && *at != '\f'))
            break;
        parser->seen |= FC_JSON_SEEN_IRREGULAR;
    }
    if (at > parser->at)
        parser->seen |= FC_JSON_SEEN_SPACE;
    parser->at = at;
    return at < end ? *at : 0;
}

/* The value of the escape at `*at` (for \uXXXX one UTF-16 code unit). Advances `*at` past it. */
static uint32_t read_escape(const uint8_t **at, const uint8_t *end)
{
    static const uint8_t values[256] = {['"'] = '"',  ['\\'] = '\\', ['/'] = '/',  ['b'] = '\b',
                                        ['f'] = '\f', ['n'] = '\n',  ['r'] = '\r', ['t'] = '\t'};
    (*at)++; /* the backslash */
    if (*at >= end)
        return invalid_code;
    uint8_t letter = *(*at)++;
    if (letter != 'u')
        return values[letter] ? values[letter] : invalid_code;

    uint32_t code = 0;
    for (int i = 0; i < 4; i++, ++*at) {
        int digit = *at < end ? fc_ascii_hex(**at) : -1;
        if (digit < 0)
            return invalid_code;
        code = code << 4 | (uint32_t)digit;
    }
    return code;
}

/* Decodes the escape or surrogate pair at `*at`, and advances `*at` past it. An unpaired surrogate
 * gives `invalid_code`, unless the parser is lenient. A lenient parser:
 * - combines a high surrogate with any Unicode escape that follows it;
 * - turns any other high surrogate into a question mark;
 * - returns a lone low surrogate as it is.
 * These results must not change, because stored documents are indexed by them. */
static uint32_t read_code_point(struct fc_json_parser *parser, const uint8_t **at,
                                const uint8_t *end)
{
    const uint8_t *start = *at;
    uint32_t code = read_escape(at, end);
    /* Regular means neither U+0000 nor an unpaired surrogate. U+0000 is only flagged, for the
     * caller to refuse. */
    bool regular = code != 0 && (code < HIGH_SURROGATES || code >= SURROGATES_END);
    bool is_unicode_escape = *at - start > 2;
    if (code == '/' || is_unicode_escape)
        parser->seen |= FC_JSON_SEEN_ESCAPE;

    if (code >= HIGH_SURROGATES && code < LOW_SURROGATES) {
        if (end - *at >= 2 && memcmp(*at, "\\u", 2) == 0) {
            uint32_t low = read_escape(at, end);
            regular = low >= LOW_SURROGATES && low < SURROGATES_END;
            code = 0x10000 + ((code & 0x3ff) << 10 | (low & 0x3ff));
        } else {
            code = '?';
        }
    }

    if (regular)
        return code;
    parser->seen |= FC_JSON_SEEN_IRREGULAR;
    return parser->lenient || code == 0 ? code : invalid_code;
}

/* Reads a string that has escapes. The first pass validates it and finds its end; the second
 * decodes it. After an error, `parser->at` is at the end of the input only if the sole problem is a
 * missing closing quote. */
bool fc_json_parser_unescape(struct fc_json_parser *parser, struct fc_span *text)
{
    const uint8_t *at = parser->at + 1, *end = at;
    for (;;) {
        end = fc_json_find_special(end, parser->end);
        parser->at = end;
        if (end >= parser->end || *end != '\\')
            break;
        if (read_escape(&end, parser->end) == invalid_code)
            return fc_json_parser_fail(parser, FC_JSON_INVALID_ESCAPE);
    }
    if (end == parser->end)
        return fc_json_parser_fail(parser, FC_JSON_EXPECTED_QUOTE);
    if (*end != '"')
        return fc_json_parser_fail(parser, FC_JSON_CONTROL_CHARACTER);

    uint8_t *out = fc_arena_alloc(parser->arena, (size_t)(end - at)); /* escapes always shrink */
    if (!out) {
        parser->err = fc_arena_error(parser->arena);
        return false;
    }

    text->data = out;
    while (at < end) {
        const uint8_t *escape = memchr(at, '\\', (size_t)(end - at));
        out = mempcpy(out, at, (size_t)((escape ? escape : end) - at));
        if (!escape)
            break;
        at = escape;
        uint32_t code = read_code_point(parser, &at, end);
        if (code == invalid_code || (code == 0 && parser->refuses_nul)) {
            parser->at = escape;
            return fc_json_parser_fail(parser, code == 0 ? FC_JSON_ESCAPED_NUL
                                                         : FC_JSON_UNPAIRED_SURROGATE);
        }
        out += fc_utf8_put(out, code);
    }
    text->len = (size_t)(out - text->data);
    parser->at++;
    return true;
}

/* Consumes `word` if the input continues with it, and returns whether it did. */
static bool accept_text(struct fc_json_parser *parser, const char *word)
{
    size_t len = strlen(word);
    bool found = (size_t)(parser->end - parser->at) >= len && memcmp(parser->at, word, len) == 0;
    if (found)
        parser->at += len;
    return found;
}

/* Returns false if there are no digits. */
static bool skip_digits(struct fc_json_parser *parser)
{
    const uint8_t *start = parser->at;
    while (parser->at < parser->end && *parser->at >= '0' && *parser->at <= '9')
        parser->at++;
    return parser->at > start;
}

static enum fc_json_kind read_number(struct fc_json_parser *parser)
{
    parser->seen |= FC_JSON_SEEN_NUMBER;
    (void)accept_text(parser, "-");
    if (!accept_text(parser, "0") && !skip_digits(parser))
        return FC_JSON_NONE;
    bool fraction = accept_text(parser, ".");
    if (fraction && !skip_digits(parser))
        return FC_JSON_NONE;
    if (!accept_text(parser, "e") && !accept_text(parser, "E"))
        return fraction ? FC_JSON_REAL : FC_JSON_INT;
    if (!accept_text(parser, "+"))
        (void)accept_text(parser, "-");
    return skip_digits(parser) ? FC_JSON_REAL : FC_JSON_NONE;
}

enum fc_json_kind fc_json_parser_scalar(struct fc_json_parser *parser, struct fc_span *text)
{
    const uint8_t *start = parser->at;
    enum fc_json_kind kind;
    if (accept_text(parser, "true") || accept_text(parser, "false"))
        kind = FC_JSON_BOOL;
    else if (accept_text(parser, "null"))
        kind = FC_JSON_NULL;
    else
        kind = read_number(parser);
    *text = fc_span(start, (size_t)(parser->at - start));
    if (kind == FC_JSON_NONE)
        (void)fc_json_parser_fail(parser,
                                  text->len > 0 ? FC_JSON_EXPECTED_DIGIT : FC_JSON_EXPECTED_VALUE);
    return kind;
}
