#include "store/rdf/parse/turtle_lexer.h"

#include <string.h>
#include <strings.h>

#include "store/rdf/graph/characters.h"
#include "store/rdf/graph/names.h"
#include "store/util/ascii.h"

/* Positions. */

unsigned fc_turtle_line(struct fc_turtle_text *text, const uint8_t *at)
{
    for (; text->counted < at; text->counted++)
        text->line += *text->counted == '\n';
    for (; text->counted > at; text->counted--)
        text->line -= text->counted[-1] == '\n';
    return text->line;
}

enum fc_err fc_turtle_fault(struct fc_turtle_text *text, const uint8_t *at, const char *what)
{
    const uint8_t *start = at;
    while (start > text->begin && start[-1] != '\n')
        start--;
    fc_rdf_say(text->fault, fc_turtle_line(text, at), (unsigned)(at - start) + 1, "%s", what);
    return FC_E_FORMAT;
}

/* Characters. */

static uint32_t code_at(const struct fc_turtle_text *text, const uint8_t *at, unsigned *len)
{
    return fc_rdf_code(fc_span(at, (size_t)(text->end - at)), len);
}

/* Skips name characters and dots from `at`, except trailing dots. */
static const uint8_t *over_name(const struct fc_turtle_text *text, const uint8_t *at)
{
    unsigned len;
    at += fc_bytes_of(FC_BYTE_NAME, fc_span(at, (size_t)(text->end - at))); /* nearly all */
    const uint8_t *end = at;
    for (uint32_t code; (code = code_at(text, at, &len)) == '.' || fc_rdf_in_name(code);) {
        at += len;
        if (code != '.')
            end = at;
    }
    return end;
}

/* Keywords and punctuation. */

uint8_t fc_turtle_next(struct fc_turtle_text *text)
{
    for (; text->at < text->end; text->at++) {
        if (fc_ascii_space(*text->at))
            continue;
        if (*text->at == '#') {
            while (text->at < text->end && *text->at != '\n' && *text->at != '\r')
                text->at++;
            if (text->at == text->end)
                break;
        } else if (!text->strict && text->end - text->at >= 3 &&
                   memcmp(text->at, "\xef\xbb\xbf", 3) == 0) {
            text->at += 2; /* a concatenated file starts */
        } else {
            return *text->at;
        }
    }
    return 0;
}

bool fc_turtle_take(struct fc_turtle_text *text, char c)
{
    if (fc_turtle_next(text) != (uint8_t)c)
        return false;
    text->word = text->at++;
    return true;
}

bool fc_turtle_take_word(struct fc_turtle_text *text, const char *word, bool any_case)
{
    if (text->at == text->end || (*text->at | 0x20) != word[0]) /* nearly always */
        return false;
    size_t len = strlen(word);
    const char *is = (const char *)text->at;
    unsigned next_len;
    if ((size_t)(text->end - text->at) < len ||
        (any_case ? strncasecmp(is, word, len) : strncmp(is, word, len)) != 0)
        return false;
    uint32_t next = code_at(text, text->at + len, &next_len);
    bool behind_at = text->at > text->begin && text->at[-1] == '@'; /* "@prefix:" declares ":" */
    if ((next == ':' && !behind_at) || fc_rdf_in_name(next))
        return false;
    text->word = text->at;
    text->at += len;
    return true;
}

/* Escapes. */

/* Reads the number in \uXXXX or \UXXXXXXXX at `at` and advances past it; false: there is none. */
static bool read_code(const struct fc_turtle_text *text, const uint8_t **at, uint32_t *code)
{
    const uint8_t *c = *at + 2;
    if (text->end - *at < 2 || (*at)[0] != '\\' || ((*at)[1] | 0x20) != 'u')
        return false;
    unsigned digits = (*at)[1] == 'u' ? 4 : 8;
    *code = 0;
    for (unsigned i = 0; i < digits; i++, c++) {
        int value = c < text->end ? fc_ascii_hex(*c) : -1;
        if (value < 0)
            return false;
        *code = *code << 4 | (uint32_t)value;
    }
    *at = c;
    return true;
}

/* Appends the character escaped at `at`. A JSON-style surrogate pair is one character; a lone
 * surrogate is invalid. */
static bool put_escaped(const struct fc_turtle_text *text, const uint8_t **at, struct fc_buf *room)
{
    uint32_t code, second;
    if (!read_code(text, at, &code))
        return false;
    const uint8_t *next = *at;
    if (!text->strict && code >= 0xd800 && code < 0xdc00 && read_code(text, &next, &second) &&
        second >= 0xdc00 && second < 0xe000) {
        code = 0x10000 + ((code - 0xd800) << 10) + (second - 0xdc00);
        *at = next;
    }
    if (code > 0x10ffff || (code >= 0xd800 && code < 0xe000))
        return false;
    fc_rdf_put_code(room, code);
    return true;
}

/* IRIs. */

/* Finds the end of an IRI; NULL if it is unterminated. One that contains white space or a line
 * break followed by statement syntax is taken to be unterminated. */
static const uint8_t *address_end(const struct fc_turtle_text *text, bool *plain)
{
    bool broken = false, spaced = false, nested = false;
    const uint8_t *first =
        text->at + fc_bytes_of(FC_BYTE_IRI, fc_span(text->at, (size_t)(text->end - text->at)));
    *plain = true;
    if (first < text->end && *first == '>') /* nearly all */
        return first;
    for (const uint8_t *at = text->at; at < text->end; at++) {
        if (*at > '>' && *at != '\\' && *at != '^' && *at != '`' && (*at < '{' || *at > '}'))
            continue;
        if (*at == '>' && (!nested || at + 1 == text->end || strchr(" \t\r\n,;.)]", at[1])))
            return at;
        if ((*at == '<' && (spaced || text->strict)) || (broken && (*at == ';' || *at == '"')))
            return NULL;
        nested = nested || *at == '<'; /* "<<http://a>" and "<http://a/<id>>" */
        spaced = spaced || *at <= ' ';
        broken = broken || *at == '\n';
        *plain = *plain && *at > ' ' && *at != '"' && *at != '<' && *at <= '>';
    }
    return NULL;
}

enum fc_err fc_turtle_address(struct fc_turtle_text *text, struct fc_buf *room, struct fc_span *iri)
{
    bool plain;
    text->word = text->at++;
    const uint8_t *at = text->at, *end = address_end(text, &plain);
    if (!end)
        return fc_turtle_fault(text, text->word, "unterminated IRI: missing \">\"");
    *iri = fc_span(at, (size_t)(end - at));
    text->at = end + 1;
    if (plain)
        return FC_OK;
    fc_buf_clear(room);
    while (at < end) {
        const uint8_t *mark = at;
        size_t before = room->len;
        bool escaped = put_escaped(text, &at, room) && !room->failed;
        uint8_t c = escaped ? room->data[before] : *mark;
        if (text->strict && (c <= ' ' || strchr("<>\"{}|^`\\", c)))
            return fc_turtle_fault(text, mark,
                                   "this character is not allowed in an IRI: write it as %XX");
        if (at == mark)
            fc_buf_append(room, at++, 1);
    }
    *iri = fc_buf_span(room);
    return fc_buf_check(room);
}

/* Strings. */

/* Finds the end of a short string; NULL if it is unterminated. One that contains a line break must
 * be followed by a token that can follow a string, or it is taken to be unterminated. */
static const uint8_t *short_end(struct fc_turtle_text *text, uint8_t quote, bool *escaped,
                                const char **odd)
{
    const uint8_t *at = text->at + 1;
    bool broken = false;
    const uint8_t *first = memchr(at, quote, (size_t)(text->end - at));
    if (first && !memchr(at, '\\', (size_t)(first - at)) &&
        !memchr(at, '\n', (size_t)(first - at)) && !memchr(at, '\r', (size_t)(first - at)))
        return first; /* nearly all */
    for (; at < text->end && *at != quote; at++) {
        broken = broken || *at == '\n' || *at == '\r';
        *escaped = *escaped || *at == '\\';
        at += *at == '\\';
    }
    if (at >= text->end || (broken && text->strict))
        return NULL;
    if (broken) {
        struct fc_turtle_text behind = *text;
        behind.at = at + 1;
        uint8_t next = fc_turtle_next(&behind);
        if (!next || !strchr(",;.])@^", next))
            return NULL;
        *odd = "has a line break in a short string: read as if triple-quoted";
    }
    return at;
}

static const uint8_t *long_end(struct fc_turtle_text *text, uint8_t quote, bool *escaped)
{
    const uint8_t *at = text->at + 3;
    for (; at < text->end; at++) {
        *escaped = *escaped || *at == '\\';
        if (*at == '\\')
            at++;
        else if (*at == quote && text->end - at >= 3 && at[1] == quote && at[2] == quote)
            break;
    }
    if (at >= text->end)
        return NULL;
    while (!text->strict && text->end - at > 3 && at[3] == quote) /* the text ends with a quote */
        at++;
    return at;
}

static enum fc_err unescape(struct fc_turtle_text *text, struct fc_span from, struct fc_buf *room,
                            const char **odd)
{
    static const char names[] = "tbnrf\"'\\", means[] = "\t\b\n\r\f\"'\\";
    const uint8_t *at = from.data, *end = from.data + from.len;
    fc_buf_clear(room);
    while (at < end) {
        const uint8_t *mark = memchr(at, '\\', (size_t)(end - at));
        fc_buf_append(room, at, (size_t)((mark ? mark : end) - at));
        if (!mark)
            break;
        const char *named = mark + 1 < end && mark[1] ? strchr(names, mark[1]) : NULL;
        at = mark;
        if (named) {
            fc_buf_append(room, &means[named - names], 1);
            at += 2;
        } else if (!put_escaped(text, &at, room)) {
            if (text->strict)
                return fc_turtle_fault(text, mark, "invalid escape sequence");
            *odd = "contains an invalid escape sequence";
            fc_buf_append(room, "\\", at == mark ? 1 : 0);
            at = at == mark ? mark + 1 : at;
        }
    }
    return fc_buf_check(room);
}

enum fc_err fc_turtle_string(struct fc_turtle_text *text, struct fc_buf *room,
                             struct fc_span *string, const char **odd)
{
    uint8_t quote = *text->at;
    bool escaped = false,
         three = text->end - text->at >= 3 && text->at[1] == quote && text->at[2] == quote;
    unsigned quotes = three ? 3 : 1;
    text->word = text->at;
    const uint8_t *end =
        three ? long_end(text, quote, &escaped) : short_end(text, quote, &escaped, odd);
    if (!end)
        return fc_turtle_fault(text, text->word, "unterminated string");
    *string = fc_span(text->at + quotes, (size_t)(end - text->at) - quotes);
    text->at = end + quotes;
    if (!escaped)
        return FC_OK;
    enum fc_err err = unescape(text, *string, room, odd);
    *string = fc_buf_span(room);
    return err;
}

enum fc_err fc_turtle_language(struct fc_turtle_text *text, struct fc_span *tag)
{
    const uint8_t *start = text->at;
    while (text->at < text->end && (fc_ascii_letter(*text->at) || *text->at == '-' ||
                                    !strchr(" \t\r\n,;.])#\"'<>@^", *text->at)))
        text->at++;
    *tag = fc_span(start, (size_t)(text->at - start));
    if (text->strict && !fc_rdf_language_ok(*tag))
        return fc_turtle_fault(text, start, "invalid language tag");
    return FC_OK;
}

/* Names. */

/* Skips the local part of a name; NULL: it has a stray percent sign or backslash. A slash and
 * similar characters should be escaped, but are unambiguous without. */
static const uint8_t *over_local(const struct fc_turtle_text *text, bool *escaped)
{
    static const char may_be_escaped[] = "_~.-!$&'()*+,;=/?#@%", plain[] = "/=?&+~!$*";
    const uint8_t *at = text->at, *end = at;
    unsigned len;
    if (at < text->end && *at != '-') {
        at += fc_bytes_of(FC_BYTE_NAME, fc_span(at, (size_t)(text->end - at)));
        end = at;
        if (at < text->end && fc_ascii_space(*at)) /* nearly all */
            return end;
    }
    for (;;) {
        uint32_t code = code_at(text, at, &len);
        if (code == '\\' && text->end - at > 1 && at[1] && strchr(may_be_escaped, at[1])) {
            *escaped = true;
            len = 2;
        } else if (code == '%' && text->end - at > 2 && fc_ascii_hex(at[1]) >= 0 &&
                   fc_ascii_hex(at[2]) >= 0) {
            len = 3;
        } else if (code == '\\' || (code == '%' && text->strict)) {
            return NULL;
        } else if (code != ':' && code != '.' && code != '%' &&
                   (at == text->at
                        ? !fc_rdf_begins_name(code) && !fc_ascii_digit(code) && code != '_'
                        : !fc_rdf_in_name(code)) &&
                   (text->strict || at == text->at || !code || code > '~' ||
                    !strchr(plain, (int)code))) {
            return end;
        }
        at += len;
        if (code != '.')
            end = at;
        else if (at == text->at + len)
            return end;
    }
}

enum fc_err fc_turtle_name(struct fc_turtle_text *text, struct fc_buf *room, struct fc_span *prefix,
                           struct fc_span *local)
{
    unsigned len;
    bool escaped = false;
    const uint8_t *start = text->word = text->at;
    const uint8_t *colon =
        fc_rdf_begins_name(code_at(text, start, &len)) ? over_name(text, start) : start;
    if (colon >= text->end || *colon != ':')
        return fc_turtle_fault(text, start, "expected an IRI, a prefixed name or a literal");
    *prefix = fc_span(start, (size_t)(colon - start));
    text->at = colon + 1;
    const uint8_t *end = over_local(text, &escaped);
    if (!end)
        return fc_turtle_fault(text, start,
                               "this name has a character that must be written as %XX");
    *local = fc_span(text->at, (size_t)(end - text->at));
    text->at = end;
    if (!escaped)
        return FC_OK;
    fc_buf_clear(room);
    for (size_t i = 0; i < local->len; i++) {
        i += local->data[i] == '\\';
        fc_buf_append(room, &local->data[i], 1);
    }
    *local = fc_buf_span(room);
    return fc_buf_check(room);
}

enum fc_err fc_turtle_blank(struct fc_turtle_text *text, struct fc_span *label)
{
    unsigned len;
    text->word = text->at;
    const uint8_t *start = text->at + 2;
    uint32_t first = start <= text->end ? code_at(text, start, &len) : 0;
    const uint8_t *end = start;
    if (fc_rdf_begins_name(first) || fc_ascii_digit(first) || first == '_')
        end = over_name(text, start);
    if (text->at + 1 >= text->end || text->at[1] != ':' || end == start)
        return fc_turtle_fault(text, text->at, "expected a blank node: \"_:\" and a label");
    *label = fc_span(start, (size_t)(end - start));
    text->at = end;
    return FC_OK;
}

enum fc_err fc_turtle_number(struct fc_turtle_text *text, struct fc_span *number, const char **type)
{
    const uint8_t *at = text->word = text->at, *dot;
    at += *at == '+' || *at == '-';
    const uint8_t *digits = at;
    *type = FC_XSD "integer";
    while (at < text->end && fc_ascii_digit(*at))
        at++;
    size_t whole = (size_t)(at - digits), part = 0;
    dot = at;
    if (at < text->end && *at == '.') {
        for (at++; at < text->end && fc_ascii_digit(*at); at++)
            part++;
        bool exponent = at < text->end && (*at | 0x20) == 'e';
        if (part == 0 && !(whole > 0 && exponent))
            at = dot; /* it ends the statement */
        else
            *type = FC_XSD "decimal";
    }
    if (whole + part > 0 && at < text->end && (*at | 0x20) == 'e') {
        at++;
        at += at < text->end && (*at == '+' || *at == '-');
        const uint8_t *exponent = at;
        while (at < text->end && fc_ascii_digit(*at))
            at++;
        *type = FC_XSD "double";
        part = at > exponent ? part : 0;
        whole = at > exponent ? whole : 0;
    }
    if (whole + part == 0)
        return fc_turtle_fault(text, text->word, "expected an IRI, a string or a number");
    *number = fc_span(text->at, (size_t)(at - text->at));
    text->at = at;
    return FC_OK;
}
