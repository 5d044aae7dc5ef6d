#include "store/rdf/parse/turtle_lexer.h"

#include <string.h>
#include <strings.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

unsigned fc_turtle_line(struct fc_turtle_lexer *lexer, const uint8_t *at)
{
    /* Count from the position of the previous call, forwards or backwards. */
    for (; lexer->counted < at; lexer->counted++)
        lexer->line += *lexer->counted == '\n';
    for (; lexer->counted > at; lexer->counted--)
        lexer->line -= lexer->counted[-1] == '\n';
    return lexer->line;
}

enum fc_err fc_turtle_syntax_error(struct fc_turtle_lexer *lexer, const uint8_t *at,
                                   const char *message)
{
    const uint8_t *start = at;
    while (start > lexer->begin && start[-1] != '\n')
        start--;
    fc_rdf_say(lexer->error, fc_turtle_line(lexer, at), (unsigned)(at - start) + 1, "%s", message);
    return FC_E_FORMAT;
}

static uint32_t code_point_at(const struct fc_turtle_lexer *lexer, const uint8_t *at, unsigned *len)
{
    return fc_char_decode(fc_span(at, (size_t)(lexer->end - at)), len);
}

/* Skips name characters and dots from `at`, except trailing dots. */
static const uint8_t *skip_name(const struct fc_turtle_lexer *lexer, const uint8_t *at)
{
    unsigned len;
    /* fast path for ASCII */
    at += fc_char_run_length(FC_BYTE_NAME, fc_span(at, (size_t)(lexer->end - at)));
    const uint8_t *end = at;
    for (;;) {
        const uint32_t code = code_point_at(lexer, at, &len);
        if (code != '.' && !fc_char_is_name_part(code))
            return end;
        at += len;
        if (code != '.')
            end = at;
    }
}

uint8_t fc_turtle_peek(struct fc_turtle_lexer *lexer)
{
    for (; lexer->at < lexer->end; lexer->at++) {
        if (fc_ascii_space(*lexer->at))
            continue;
        if (*lexer->at == '#') {
            while (lexer->at < lexer->end && *lexer->at != '\n' && *lexer->at != '\r')
                lexer->at++;
            if (lexer->at == lexer->end)
                break;
        } else if (!lexer->strict && lexer->end - lexer->at >= 3 &&
                   memcmp(lexer->at, "\xef\xbb\xbf", 3) == 0) {
            /* Skip the byte order mark of a concatenated file. The loop skips its third byte. */
            lexer->at += 2;
        } else {
            return *lexer->at;
        }
    }
    return 0;
}

bool fc_turtle_accept(struct fc_turtle_lexer *lexer, char c)
{
    if (fc_turtle_peek(lexer) != (uint8_t)c)
        return false;
    lexer->token_start = lexer->at++;
    return true;
}

bool fc_turtle_accept_keyword(struct fc_turtle_lexer *lexer, const char *word, bool any_case)
{
    /* Comparing the first letter, in lower case, rejects most tokens quickly. */
    if (lexer->at == lexer->end || (*lexer->at | 0x20) != word[0])
        return false;
    size_t len = strlen(word);
    const char *input = (const char *)lexer->at;
    unsigned next_len;
    if ((size_t)(lexer->end - lexer->at) < len)
        return false;
    const int order = any_case ? strncasecmp(input, word, len) : strncmp(input, word, len);
    if (order != 0)
        return false;

    /* The word is not a keyword if it goes on as a name, as "a" does in "a:b" and "ab". */
    uint32_t next = code_point_at(lexer, lexer->at + len, &next_len);
    /* In "@prefix:", the colon is the prefix being declared and does not continue a name. */
    bool follows_at_sign = lexer->at > lexer->begin && lexer->at[-1] == '@';
    if ((next == ':' && !follows_at_sign) || fc_char_is_name_part(next))
        return false;
    if (next == '.' && code_point_at(lexer, skip_name(lexer, lexer->at), &next_len) == ':')
        return false; /* a prefix such as "a.b:" */
    lexer->token_start = lexer->at;
    lexer->at += len;
    return true;
}

/* Reads the number in a \uXXXX or \UXXXXXXXX escape and advances `*at` past it. Returns false if
 * there is no such escape. */
static bool read_unicode_escape(const struct fc_turtle_lexer *lexer, const uint8_t **at,
                                uint32_t *code)
{
    const uint8_t *c = *at + 2;
    if (lexer->end - *at < 2 || (*at)[0] != '\\' || ((*at)[1] | 0x20) != 'u')
        return false;
    unsigned digits = (*at)[1] == 'u' ? 4 : 8;
    *code = 0;
    for (unsigned i = 0; i < digits; i++, c++) {
        int value = c < lexer->end ? fc_ascii_hex(*c) : -1;
        if (value < 0)
            return false;
        *code = *code << 4 | (uint32_t)value;
    }
    *at = c;
    return true;
}

/* Decodes the Unicode escape at `*at`. There are three outcomes:
 * - For a valid escape, it appends the character, advances `*at`, and returns true.
 * - For an escape that is not a character, such as a lone surrogate, it advances `*at` and returns
 *   false.
 * - If there is no escape, it leaves `*at` alone and returns false.
 * In lenient mode, a JSON-style surrogate pair is one character. */
static bool decode_unicode_escape(const struct fc_turtle_lexer *lexer, const uint8_t **at,
                                  struct fc_buf *scratch)
{
    uint32_t code, second;
    if (!read_unicode_escape(lexer, at, &code))
        return false;
    const uint8_t *next = *at;
    const bool is_high_surrogate = code >= 0xd800 && code < 0xdc00;
    if (!lexer->strict && is_high_surrogate && read_unicode_escape(lexer, &next, &second) &&
        second >= 0xdc00 && second < 0xe000) {
        code = 0x10000 + ((code - 0xd800) << 10) + (second - 0xdc00);
        *at = next;
    }
    if (code > 0x10ffff || (code >= 0xd800 && code < 0xe000))
        return false;
    fc_char_append(scratch, code);
    return true;
}

/* Whether Turtle's grammar rule IRIREF excludes this byte. */
static bool is_forbidden_in_iri(uint8_t c)
{
    return c <= ' ' || c == '<' || c == '>' || c == '"' || c == '{' || c == '}' || c == '|' ||
           c == '^' || c == '`' || c == '\\';
}

/* Returns the ">" that ends an IRI, or NULL if it is unterminated. Sets `*plain` if the IRI has no
 * escapes or forbidden characters. Real data has IRIs with spaces, line breaks and angle brackets,
 * which lenient mode repairs later, so these alone do not end the search. */
static const uint8_t *find_iri_end(const struct fc_turtle_lexer *lexer, bool *plain)
{
    bool has_newline = false, has_space = false, has_inner_bracket = false;
    const uint8_t *first_special =
        lexer->at +
        fc_char_run_length(FC_BYTE_IRI, fc_span(lexer->at, (size_t)(lexer->end - lexer->at)));
    *plain = true;
    if (first_special < lexer->end && *first_special == '>') /* the usual case */
        return first_special;

    for (const uint8_t *at = lexer->at; at < lexer->end; at++) {
        if (*at == '>') {
            /* After an inner "<", a ">" may just close that one, as in "<http://a/<id>>". It then
             * ends the IRI only if a delimiter follows, as in "<<http://a> ." */
            if (!has_inner_bracket || at + 1 == lexer->end || strchr(" \t\r\n,;.)]", at[1]))
                return at;
            continue;
        }

        /* Signs that the ">" is missing and the next term or statement has begun. */
        if (*at == '<' && (has_space || lexer->strict))
            return nullptr;
        if (has_newline && (*at == ';' || *at == '"'))
            return nullptr;

        if (is_forbidden_in_iri(*at)) {
            *plain = false;
            has_inner_bracket = has_inner_bracket || *at == '<';
            has_space = has_space || *at <= ' ';
            has_newline = has_newline || *at == '\n';
        }
    }
    return nullptr;
}

enum fc_err fc_turtle_lex_iri(struct fc_turtle_lexer *lexer, struct fc_buf *scratch,
                              struct fc_span *iri)
{
    bool plain;
    lexer->token_start = lexer->at++;
    const uint8_t *at = lexer->at, *end = find_iri_end(lexer, &plain);
    if (!end)
        return fc_turtle_syntax_error(lexer, lexer->token_start, "unterminated IRI: missing \">\"");
    *iri = fc_span(at, (size_t)(end - at));
    lexer->at = end + 1;
    if (plain)
        return FC_OK;

    fc_buf_clear(scratch);
    while (at < end) {
        const uint8_t *start = at;
        size_t before = scratch->len;
        /* Each round appends one character: a decoded \u escape, or else the next byte as it is.
         * `c` is the first byte of that character. Strict mode refuses a forbidden character even
         * if it is written as an escape. */
        bool escaped = decode_unicode_escape(lexer, &at, scratch) && !scratch->failed;
        uint8_t c = escaped ? scratch->data[before] : *start;
        if (lexer->strict && is_forbidden_in_iri(c))
            return fc_turtle_syntax_error(
                lexer, start, "this character is not allowed in an IRI: write it as %XX");
        if (!escaped) {
            fc_buf_append(scratch, start, 1);
            at = start + 1;
        }
    }
    *iri = fc_buf_span(scratch);
    return fc_buf_check(scratch);
}

/* Returns the closing quote of a "short" string, one that is not triple-quoted, or NULL if it is
 * unterminated. Sets `*escaped` if it has a backslash.
 *
 * Turtle forbids line breaks in such a string. Lenient mode accepts them if the closing quote is
 * followed by a token that can follow a string. Otherwise that quote probably opens the next
 * string. */
static const uint8_t *find_short_string_end(struct fc_turtle_lexer *lexer, uint8_t quote,
                                            bool *escaped, const char **warning)
{
    const uint8_t *at = lexer->at + 1;
    bool has_newline = false;
    const uint8_t *next_quote = memchr(at, quote, (size_t)(lexer->end - at));
    if (next_quote && !memchr(at, '\\', (size_t)(next_quote - at)) &&
        !memchr(at, '\n', (size_t)(next_quote - at)) &&
        !memchr(at, '\r', (size_t)(next_quote - at)))
        return next_quote; /* the usual case */

    for (; at < lexer->end && *at != quote; at++) {
        has_newline = has_newline || *at == '\n' || *at == '\r';
        if (*at == '\\') {
            *escaped = true;
            at++;
        }
    }
    if (at >= lexer->end || (has_newline && lexer->strict))
        return nullptr;
    if (has_newline) {
        struct fc_turtle_lexer lookahead = *lexer;
        lookahead.at = at + 1;
        uint8_t next = fc_turtle_peek(&lookahead);
        if (!next || !strchr(",;.])@^", next))
            return nullptr;
        *warning = "has a line break in a short string: read as if triple-quoted";
    }
    return at;
}

/* Returns the closing quotes of a triple-quoted string, or NULL if it is unterminated. */
static const uint8_t *find_long_string_end(struct fc_turtle_lexer *lexer, uint8_t quote,
                                           bool *escaped)
{
    const uint8_t *at = lexer->at + 3;
    for (; at < lexer->end; at++) {
        *escaped = *escaped || *at == '\\';
        if (*at == '\\')
            at++;
        else if (*at == quote && lexer->end - at >= 3 && at[1] == quote && at[2] == quote)
            break;
    }
    if (at >= lexer->end)
        return nullptr;
    /* Lenient mode takes the last three of a longer run of quotes, so the text may end with one. */
    while (!lexer->strict && lexer->end - at > 3 && at[3] == quote)
        at++;
    return at;
}

static enum fc_err unescape(struct fc_turtle_lexer *lexer, struct fc_span from,
                            struct fc_buf *scratch, const char **warning)
{
    /* Each of `letters`, after a backslash, stands for the same position in `characters`. */
    static const char letters[] = "tbnrf\"'\\", characters[] = "\t\b\n\r\f\"'\\";
    const uint8_t *at = from.data, *end = from.data + from.len;
    fc_buf_clear(scratch);
    while (at < end) {
        const uint8_t *backslash = memchr(at, '\\', (size_t)(end - at));
        fc_buf_append(scratch, at, (size_t)((backslash ? backslash : end) - at));
        if (!backslash)
            break;
        const char *letter =
            backslash + 1 < end && backslash[1] ? strchr(letters, backslash[1]) : nullptr;
        at = backslash;
        if (letter) {
            fc_buf_append(scratch, &characters[letter - letters], 1);
            at += 2;
        } else if (!decode_unicode_escape(lexer, &at, scratch)) {
            if (lexer->strict)
                return fc_turtle_syntax_error(lexer, backslash, "invalid escape sequence");
            *warning = "contains an invalid escape sequence";
            if (at == backslash) { /* not an escape at all: keep the backslash */
                fc_buf_append(scratch, "\\", 1);
                at++;
            }
        }
    }
    return fc_buf_check(scratch);
}

enum fc_err fc_turtle_lex_string(struct fc_turtle_lexer *lexer, struct fc_buf *scratch,
                                 struct fc_span *string, const char **warning)
{
    uint8_t quote = *lexer->at;
    bool escaped = false;
    bool is_long = lexer->end - lexer->at >= 3 && lexer->at[1] == quote && lexer->at[2] == quote;
    unsigned quotes = is_long ? 3 : 1;
    lexer->token_start = lexer->at;
    const uint8_t *end;
    if (is_long)
        end = find_long_string_end(lexer, quote, &escaped);
    else
        end = find_short_string_end(lexer, quote, &escaped, warning);
    if (!end)
        return fc_turtle_syntax_error(lexer, lexer->token_start, "unterminated string");

    *string = fc_span(lexer->at + quotes, (size_t)(end - lexer->at) - quotes);
    lexer->at = end + quotes;
    if (!escaped)
        return FC_OK;
    enum fc_err err = unescape(lexer, *string, scratch, warning);
    *string = fc_buf_span(scratch);
    return err;
}

enum fc_err fc_turtle_lex_language(struct fc_turtle_lexer *lexer, struct fc_span *tag)
{
    const uint8_t *start = lexer->at;
    /* Read up to the next delimiter, so that a malformed tag can be repaired later. */
    while (lexer->at < lexer->end && (fc_ascii_letter(*lexer->at) || *lexer->at == '-' ||
                                      !strchr(" \t\r\n,;.[](){}#\"'<>@^", *lexer->at)))
        lexer->at++;
    *tag = fc_span(start, (size_t)(lexer->at - start));
    if (lexer->strict && !fc_rdf_language_ok(*tag))
        return fc_turtle_syntax_error(lexer, start, "invalid language tag");
    return FC_OK;
}

/* Whether a character can be part of a local name. A slash and similar characters should be
 * escaped, but are unambiguous without, so lenient mode accepts them. */
static bool is_local_name_character(uint32_t code, bool is_first, bool strict)
{
    if (code == ':' || code == '%')
        return true;
    if (is_first)
        return fc_char_is_name_start(code) || fc_ascii_digit(code) || code == '_';
    if (code == '.' || fc_char_is_name_part(code))
        return true;
    return !strict && code != 0 && code <= '~' && strchr("/=?&+~!$*", (int)code);
}

/* Returns the end of a local name, excluding trailing dots. Returns NULL if it has a stray
 * backslash or, in strict mode, a stray percent sign. */
static const uint8_t *skip_local_name(const struct fc_turtle_lexer *lexer, bool *escaped)
{
    static const char may_be_escaped[] = "_~.-!$&'()*+,;=/?#@%";
    const uint8_t *at = lexer->at, *end = at;
    unsigned len;
    /* Fast path for ASCII. A local name cannot start with a hyphen. */
    if (at < lexer->end && *at != '-') {
        at += fc_char_run_length(FC_BYTE_NAME, fc_span(at, (size_t)(lexer->end - at)));
        end = at;
        if (at < lexer->end && fc_ascii_space(*at)) /* the usual case */
            return end;
    }

    for (;;) {
        uint32_t code = code_point_at(lexer, at, &len);
        if (code == '\\' && lexer->end - at > 1 && at[1] && strchr(may_be_escaped, at[1])) {
            *escaped = true;
            len = 2;
        } else if (code == '%' && lexer->end - at > 2 && fc_ascii_hex(at[1]) >= 0 &&
                   fc_ascii_hex(at[2]) >= 0) {
            len = 3;
        } else if (code == '\\' || (code == '%' && lexer->strict)) {
            return nullptr;
        } else if (!is_local_name_character(code, at == lexer->at, lexer->strict)) {
            return end;
        }
        at += len;
        if (code != '.')
            end = at;
    }
}

enum fc_err fc_turtle_lex_name(struct fc_turtle_lexer *lexer, struct fc_buf *scratch,
                               struct fc_span *prefix, struct fc_span *local)
{
    unsigned len;
    bool escaped = false;
    const uint8_t *start = lexer->token_start = lexer->at;
    const uint8_t *colon =
        fc_char_is_name_start(code_point_at(lexer, start, &len)) ? skip_name(lexer, start) : start;
    if (colon >= lexer->end || *colon != ':')
        return fc_turtle_syntax_error(lexer, start,
                                      "expected an IRI, a prefixed name or a literal");
    *prefix = fc_span(start, (size_t)(colon - start));
    lexer->at = colon + 1;

    const uint8_t *end = skip_local_name(lexer, &escaped);
    if (!end)
        return fc_turtle_syntax_error(lexer, start,
                                      "this name has a character that must be written as %XX");
    *local = fc_span(lexer->at, (size_t)(end - lexer->at));
    lexer->at = end;
    if (!escaped)
        return FC_OK;

    fc_buf_clear(scratch);
    for (size_t i = 0; i < local->len; i++) {
        if (local->data[i] == '\\')
            i++;
        fc_buf_append(scratch, &local->data[i], 1);
    }
    *local = fc_buf_span(scratch);
    return fc_buf_check(scratch);
}

enum fc_err fc_turtle_lex_blank(struct fc_turtle_lexer *lexer, struct fc_span *label)
{
    unsigned len;
    lexer->token_start = lexer->at;
    /* The label starts after "_:". The colon is checked below. */
    const uint8_t *start = lexer->at + 2;
    uint32_t first = start <= lexer->end ? code_point_at(lexer, start, &len) : 0;
    const uint8_t *end = start;
    if (fc_char_is_name_start(first) || fc_ascii_digit(first) || first == '_')
        end = skip_name(lexer, start);
    if (lexer->at + 1 >= lexer->end || lexer->at[1] != ':' || end == start)
        return fc_turtle_syntax_error(lexer, lexer->at,
                                      "expected a blank node: \"_:\" and a label");
    *label = fc_span(start, (size_t)(end - start));
    lexer->at = end;
    return FC_OK;
}

static const uint8_t *skip_sign(const uint8_t *at, const uint8_t *end)
{
    return at < end && (*at == '+' || *at == '-') ? at + 1 : at;
}

static const uint8_t *skip_digits(const uint8_t *at, const uint8_t *end)
{
    while (at < end && fc_ascii_digit(*at))
        at++;
    return at;
}

static bool starts_exponent(const uint8_t *at, const uint8_t *end)
{
    return at < end && (*at == 'e' || *at == 'E');
}

enum fc_err fc_turtle_lex_number(struct fc_turtle_lexer *lexer, struct fc_span *number,
                                 const char **type)
{
    const uint8_t *end = lexer->end;
    const uint8_t *digits = skip_sign(lexer->at, end);
    const uint8_t *at = skip_digits(digits, end);
    bool valid = at > digits;
    lexer->token_start = lexer->at;
    *type = FC_XSD "integer";

    /* A dot belongs to the number in "1.5", ".5" and "1.e3". Otherwise it ends the statement. */
    if (at < end && *at == '.') {
        const uint8_t *fraction_end = skip_digits(at + 1, end);
        if (fraction_end > at + 1 || (valid && starts_exponent(fraction_end, end))) {
            at = fraction_end;
            valid = true;
            *type = FC_XSD "decimal";
        }
    }
    if (valid && starts_exponent(at, end)) {
        digits = skip_sign(at + 1, end);
        at = skip_digits(digits, end);
        valid = at > digits;
        *type = FC_XSD "double";
    }

    if (!valid)
        return fc_turtle_syntax_error(lexer, lexer->token_start,
                                      "expected an IRI, a string or a number");
    *number = fc_span(lexer->at, (size_t)(at - lexer->at));
    lexer->at = at;
    return FC_OK;
}
