#include "store/util/json/syntax_error.h"

#include <stdio.h>

#include "store/util/ascii.h"
#include "store/util/json/quote.h"
#include "store/util/json/view.h"
#include "store/util/pack.h"
#include "store/util/text.h"

enum { SHOWN_WORD_BYTES = 24, SHOWN_NAME_BYTES = 60, FOUND_BYTES = SHOWN_WORD_BYTES + 8 };

/* What the parser expected, for the causes that are named so. */
static const char *const expected[FC_JSON_DUPLICATE_NAME + 1] = {
    [FC_JSON_EXPECTED_CONTAINER] = "'{' or '['",
    [FC_JSON_EXPECTED_VALUE] = "a value",
    [FC_JSON_EXPECTED_NAME] = "a name in double quotes",
    [FC_JSON_EXPECTED_COLON] = "':' after the name",
    [FC_JSON_EXPECTED_OBJECT_END] = "',' or '}'",
    [FC_JSON_EXPECTED_ARRAY_END] = "',' or ']'",
    [FC_JSON_EXPECTED_DIGIT] = "a digit",
    [FC_JSON_EXPECTED_QUOTE] = "a closing quote",
    [FC_JSON_EXPECTED_END] = "nothing after the last bracket",
};

/* The whole message, for the other causes. */
static const char *const messages[FC_JSON_DUPLICATE_NAME + 1] = {
    [FC_JSON_CONTROL_CHARACTER] = ("a string contains a line break or another control character: "
                                   "close the string, or write an escape such as \\n or \\t"),
    [FC_JSON_INVALID_ESCAPE] = "invalid escape in a string: write a backslash as \\\\",
    [FC_JSON_UNPAIRED_SURROGATE] = "this \\u escape is only half of a surrogate pair",
    [FC_JSON_ESCAPED_NUL] = "this string contains a null character (\\u0000): remove it",
};

/* Returns the length of the character at `at`, or 0 if it is NUL or not UTF-8. */
static size_t character_len(const uint8_t *at, const uint8_t *end)
{
    if (*at < 0x80)
        return *at != 0;
    for (size_t len = 2; len <= 4 && len <= (size_t)(end - at); len++)
        if (fc_utf8_valid(fc_span(at, len)))
            return len;
    return 0;
}

enum fc_err fc_json_encoding_error(struct fc_span text, struct fc_error *error)
{
    const uint8_t *at = text.data, *end = text.data + text.len;
    if (!error)
        return FC_E_JSON;
    while (character_len(at, end) > 0)
        at += character_len(at, end);
    fc_json_view_place(text, at, &error->line, &error->column);
    if (*at == 0)
        return fc_error_set(error, FC_E_JSON, "zero byte: this is not a text in UTF-8");
    return fc_error_set(error, FC_E_JSON,
                        "not UTF-8 (byte 0x%x): save it as UTF-8, or convert it, as with iconv -f "
                        "WINDOWS-1252 -t UTF-8",
                        *at);
}

static unsigned code_point_at(const uint8_t *at, const uint8_t *end)
{
    const size_t len = character_len(at, end);
    unsigned code = len > 1 ? *at & (0xffu >> (len + 1)) : *at;
    for (size_t i = 1; i < len; i++)
        code = code << 6 | (at[i] & 0x3fu);
    return code;
}

/* Names what stands at `at`. A character outside printable ASCII is given by its number, because it
 * may be invisible, or look like the character that was expected. */
static void describe_found(const uint8_t *at, const uint8_t *end, char out[FOUND_BYTES])
{
    int word_len = 0;
    while (word_len < SHOWN_WORD_BYTES && word_len < end - at && fc_ascii_alnum(at[word_len]))
        word_len++;
    if (at == end)
        snprintf(out, FOUND_BYTES, "the end of the text");
    else if (*at == '"')
        snprintf(out, FOUND_BYTES, "a string");
    else if (*at == '\'')
        snprintf(out, FOUND_BYTES, "a single quote");
    else if (*at >= ' ' && *at <= '~')
        snprintf(out, FOUND_BYTES, "'%.*s'", word_len > 0 ? word_len : 1, (const char *)at);
    else
        snprintf(out, FOUND_BYTES, "the character U+%04X", code_point_at(at, end));
}

/* Whether the parser stopped at a closing bracket that follows a comma. */
static bool follows_trailing_comma(const struct fc_json_parser *parser, struct fc_span text)
{
    const uint8_t *at = parser->at;
    if (at == parser->end || (*at != '}' && *at != ']'))
        return false;
    while (at > text.data && at[-1] <= ' ')
        at--;
    return at > text.data && at[-1] == ',';
}

static enum fc_err duplicate_error(struct fc_span name, struct fc_error *error)
{
    struct fc_buf quoted = {};
    const size_t len = fc_utf8_fit(name, SHOWN_NAME_BYTES);
    fc_json_quote(fc_span(name.data, len), &quoted); /* escapes control characters */
    enum fc_err err = fc_buf_check(&quoted);
    if (err == FC_OK)
        err =
            fc_error_set(error, FC_E_JSON, "duplicate name %.*s%s: an object may have it only once",
                         (int)quoted.len, (const char *)quoted.data, len < name.len ? "…" : "");
    fc_buf_finish(&quoted);
    return err;
}

enum fc_err fc_json_syntax_error(const struct fc_json_parser *parser, struct fc_span text,
                                 struct fc_error *error)
{
    char found[FOUND_BYTES];
    if (!error)
        return FC_E_JSON;
    fc_json_view_place(text, parser->at, &error->line, &error->column);
    if (parser->cause == FC_JSON_DUPLICATE_NAME)
        return duplicate_error(parser->duplicate, error);
    if (messages[parser->cause])
        return fc_error_set(error, FC_E_JSON, "%s", messages[parser->cause]);
    if (follows_trailing_comma(parser, text))
        return fc_error_set(error, FC_E_JSON, "trailing comma before this bracket");
    describe_found(parser->at, parser->end, found);
    return fc_error_set(error, FC_E_JSON, "expected %s, but found %s", expected[parser->cause],
                        found);
}

void fc_json_depth_error(const struct fc_json_parser *parser, struct fc_span text,
                         unsigned depth_max, struct fc_error *error)
{
    if (!error)
        return;
    fc_json_view_place(text, parser->at, &error->line, &error->column);
    (void)fc_error_set(error, FC_E_BOUND, "nested too deeply: the limit is %u levels", depth_max);
}
