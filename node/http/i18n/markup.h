/* HTML and XML from values: text is only ever text. */
#ifndef FC_NODE_HTTP_I18N_MARKUP_H
#define FC_NODE_HTTP_I18N_MARKUP_H

#include "node/http/i18n/words.h"

/* Appends `format`, which is markup, with "%s" and "%.*s" filled in as text, for content and quoted
 * attributes alike; there are no other directives. "{search.title}" is that message as text, or the
 * key itself where there is none; `words` may be NULL where the format has none. */
void fc_markup(struct fc_buf *out, const struct fc_words *words, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Appends text with all escaped that markup would read, and without what XML has no place for or
 * what turns the direction of the text behind it. */
void fc_markup_text(struct fc_buf *out, struct fc_span text);
/* " lang=\"fr\"", within a tag; NULL or empty: nothing, for it is not known. */
void fc_markup_language(struct fc_buf *out, const char *language);
/* The first `bytes` of a text at most, up to the end of a word; `*cut`: whether that is not all. */
struct fc_span fc_text_begin(struct fc_span text, size_t bytes, bool *cut);

#endif
