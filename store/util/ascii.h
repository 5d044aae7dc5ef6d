/* ASCII character classes and comparisons. Unlike <ctype.h>, they do not depend on the locale and
 * accept any byte or code point. */
#ifndef FC_STORE_UTIL_ASCII_H
#define FC_STORE_UTIL_ASCII_H

#include <strings.h>

#include "store/util/bytes.h"

/* Setting bit 0x20 turns an upper-case letter into lower case. */
static inline bool fc_ascii_letter(uint32_t c)
{
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'z';
}

static inline bool fc_ascii_upper(uint32_t c)
{
    return c >= 'A' && c <= 'Z';
}

static inline bool fc_ascii_digit(uint32_t c)
{
    return c >= '0' && c <= '9';
}

static inline bool fc_ascii_alnum(uint32_t c)
{
    return fc_ascii_letter(c) || fc_ascii_digit(c);
}

/* The same as sets, for strspn and fc_span_is_made_of. */
#define FC_ASCII_UPPER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define FC_ASCII_ALNUM "abcdefghijklmnopqrstuvwxyz" FC_ASCII_UPPER "0123456789"

/* White space as JSON, XML and Turtle define it. */
static inline bool fc_ascii_space(uint32_t c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* The value of a hexadecimal digit, or -1. */
static inline int fc_ascii_hex(uint32_t c)
{
    if (fc_ascii_digit(c))
        return (int)c - '0';
    return (c | 0x20) >= 'a' && (c | 0x20) <= 'f' ? (int)(c | 0x20) - 'a' + 10 : -1;
}

/* The next three functions ignore case. */
static inline bool fc_ascii_begins(struct fc_span text, const char *prefix)
{
    size_t len = strlen(prefix);
    return text.len >= len && (len == 0 || strncasecmp((const char *)text.data, prefix, len) == 0);
}

static inline bool fc_ascii_eq(struct fc_span text, const char *word)
{
    return text.len == strlen(word) && fc_ascii_begins(text, word);
}

/* `words` ends with NULL. */
static inline bool fc_ascii_is_one_of(struct fc_span text, const char *const *words)
{
    while (*words && !fc_ascii_eq(text, *words))
        words++;
    return *words != nullptr;
}

/* Whether `text` is a UUID in the form of RFC 9562, section 4, in upper or lower case. */
static inline bool fc_ascii_is_uuid(const char *text)
{
    static const char form[] = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
    size_t i = 0;
    for (; form[i]; i++) {
        bool matches = form[i] == '-' ? text[i] == '-' : fc_ascii_hex((uint8_t)text[i]) >= 0;
        if (!matches)
            return false;
    }
    return text[i] == '\0';
}

/* Removes spaces and tabs from both ends. */
static inline struct fc_span fc_ascii_trim(struct fc_span text)
{
    while (text.len > 0 && (text.data[0] == ' ' || text.data[0] == '\t'))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && (text.data[text.len - 1] == ' ' || text.data[text.len - 1] == '\t'))
        text.len--;
    return text;
}

/* Removes spaces, tabs and line breaks from both ends. */
static inline struct fc_span fc_ascii_strip(struct fc_span text)
{
    while (text.len > 0 && fc_ascii_space(text.data[0]))
        text = fc_span(text.data + 1, text.len - 1);
    while (text.len > 0 && fc_ascii_space(text.data[text.len - 1]))
        text.len--;
    return text;
}

#endif
