/* HTML and XML formatting that always escapes the inserted values. */
#ifndef FC_NODE_HTTP_PAGE_MARKUP_H
#define FC_NODE_HTTP_PAGE_MARKUP_H

#include <stdarg.h>

#include "node/control/i18n/messages.h"

/* Appends the markup `format`, with "%s" and "%.*s" escaped for both content and quoted attributes;
 * no other directives are supported, and NULL is empty. "{search.title}" inserts that message,
 * escaped, or the key itself if there is no such message. `words` may be NULL if the format uses no
 * messages. */
void fc_markup(struct fc_buf *out, const struct fc_words *words, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void fc_markup_list(struct fc_buf *out, const struct fc_words *words, const char *format,
                    va_list args) __attribute__((format(printf, 3, 0)));

/* Appends escaped text, without characters that XML forbids or that change the text direction. */
void fc_markup_text(struct fc_buf *out, struct fc_span text);

/* Appends an attribute such as " lang=\"fr\""; nothing if `language` is NULL or empty. */
void fc_markup_language(struct fc_buf *out, const char *language);

/* Returns at most the first `bytes_max` bytes of `text`, ending at a word boundary if possible.
 * Sets `*truncated` to whether anything was left out. */
struct fc_span fc_markup_excerpt(struct fc_span text, size_t bytes_max, bool *truncated);

#endif
