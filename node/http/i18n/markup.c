#include "node/http/i18n/markup.h"

#include <assert.h>
#include <stdarg.h>
#include <string.h>

#include "store/util/text.h"

/* The length of the next character if it must be dropped (controls, U+202A to U+202E, U+2066 to
 * U+2069, U+FFFE and U+FFFF), else 0. */
static size_t left_out(struct fc_span rest)
{
    const uint8_t *at = rest.data;
    if (at[0] < ' ')
        return at[0] == '\n' || at[0] == '\t' ? 0 : 1;
    if (rest.len < 3)
        return 0;
    bool turns = at[0] == 0xe2 && ((at[1] == 0x80 && at[2] >= 0xaa && at[2] <= 0xae) ||
                                   (at[1] == 0x81 && at[2] >= 0xa6 && at[2] <= 0xa9));
    return turns || (at[0] == 0xef && at[1] == 0xbf && at[2] >= 0xbe) ? 3 : 0;
}

static const char *escape_of(uint8_t byte)
{
    switch (byte) {
    case '&':
        return "&amp;";
    case '<':
        return "&lt;";
    case '>':
        return "&gt;";
    case '"':
        return "&quot;";
    case '\'':
        return "&#39;";
    }
    return NULL;
}

void fc_markup_text(struct fc_buf *out, struct fc_span text)
{
    size_t from = 0;
    for (size_t i = 0; i < text.len;) {
        const char *escape = escape_of(text.data[i]);
        size_t skip = escape ? 1 : left_out(fc_span(text.data + i, text.len - i));
        if (skip == 0) {
            i++;
            continue;
        }
        fc_buf_append(out, text.data + from, i - from);
        if (escape)
            fc_buf_append(out, escape, strlen(escape));
        i += skip;
        from = i;
    }
    if (text.len > from)
        fc_buf_append(out, text.data + from, text.len - from);
}

/* Expands the "{key}" at `at` and returns the position after it. */
static const char *put_word(struct fc_buf *out, const struct fc_words *words, const char *at)
{
    char key[64];
    size_t len = strcspn(at + 1, "}");
    assert(words && len < sizeof key && at[len + 1] == '}');
    memcpy(key, at + 1, len);
    key[len] = 0;
    const char *text = fc_word(words, key);
    fc_markup_text(out, fc_span_str(text ? text : key));
    return at + len + 2;
}

void fc_markup(struct fc_buf *out, const struct fc_words *words, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    while (*format) {
        size_t plain = strcspn(format, "%{");
        fc_buf_append(out, format, plain);
        format += plain;
        if (*format == '{') {
            format = put_word(out, words, format);
        } else if (strncmp(format, "%s", 2) == 0) {
            fc_markup_text(out, fc_span_str(va_arg(args, const char *)));
            format += 2;
        } else if (*format) {
            assert(strncmp(format, "%.*s", 4) == 0);
            size_t len = (size_t)va_arg(args, int);
            fc_markup_text(out, fc_span(va_arg(args, const char *), len));
            format += 4;
        }
    }
    va_end(args);
}

void fc_markup_language(struct fc_buf *out, const char *language)
{
    if (language && language[0])
        fc_markup(out, NULL, " lang=\"%s\"", language);
}

struct fc_span fc_text_begin(struct fc_span text, size_t bytes, bool *cut)
{
    *cut = text.len > bytes;
    if (!*cut)
        return text;
    size_t end = bytes;
    while (end > bytes / 2 && text.data[end] != ' ' && text.data[end] != '\n')
        end--;
    if (end == bytes / 2) /* one long word, or a script without spaces */
        end = fc_utf8_fit(text, bytes);
    return fc_span(text.data, end);
}
