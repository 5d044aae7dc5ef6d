#include "node/http/page/markup.h"

#include <assert.h>
#include <string.h>

#include "store/util/append.h"
#include "store/util/text.h"

/* The rule for fc_buf_escape: returns the replacement for the first `*len` bytes of `rest`, or NULL
 * to keep its first byte. Control characters, including the bidirectional ones, and the
 * non-characters U+FFFE and U+FFFF are dropped. */
static inline const char *escape(struct fc_span rest, size_t *len)
{
    static const char *const entities['>' + 1] = {
        ['&'] = "&amp;", ['<'] = "&lt;", ['>'] = "&gt;", ['"'] = "&quot;", ['\''] = "&#39;"};
    const uint8_t *at = rest.data;
    if (at[0] < ' ')
        return at[0] == '\n' || at[0] == '\t' ? nullptr : "";
    if (at[0] <= '>')
        return entities[at[0]];
    *len = 3; /* the UTF-8 length of all characters dropped below */
    bool non_character = at[0] == 0xef && rest.len >= 3 && at[1] == 0xbf && at[2] >= 0xbe;
    return non_character || fc_utf8_begins_bidi_control(rest) ? "" : nullptr;
}

void fc_markup_text(struct fc_buf *out, struct fc_span text)
{
    fc_buf_escape(out, text, escape);
}

/* Expands the "{key}" at `at` and returns the position after it. */
static const char *put_message(struct fc_buf *out, const struct fc_words *words, const char *at)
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

void fc_markup_list(struct fc_buf *out, const struct fc_words *words, const char *format,
                    va_list args)
{
    while (*format) {
        size_t literal_len = strcspn(format, "%{");
        fc_buf_append(out, format, literal_len);
        format += literal_len;
        if (*format == '{') {
            format = put_message(out, words, format);
        } else if (strncmp(format, "%s", 2) == 0) {
            const char *text = va_arg(args, const char *);
            fc_markup_text(out, fc_span_str(text ? text : ""));
            format += 2;
        } else if (*format) {
            assert(strncmp(format, "%.*s", 4) == 0);
            size_t len = (size_t)va_arg(args, int);
            fc_markup_text(out, fc_span(va_arg(args, const char *), len));
            format += 4;
        }
    }
}

void fc_markup(struct fc_buf *out, const struct fc_words *words, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    fc_markup_list(out, words, format, args);
    va_end(args);
}

void fc_markup_language(struct fc_buf *out, const char *language)
{
    if (language && language[0])
        fc_markup(out, nullptr, " lang=\"%s\"", language);
}

struct fc_span fc_markup_excerpt(struct fc_span text, size_t bytes_max, bool *truncated)
{
    *truncated = text.len > bytes_max;
    if (!*truncated)
        return text;
    size_t end = bytes_max;
    while (end > bytes_max / 2 && text.data[end] != ' ' && text.data[end] != '\n')
        end--;
    if (end == bytes_max / 2) /* one long word, or a script without spaces */
        end = fc_utf8_fit(text, bytes_max);
    return fc_span(text.data, end);
}
