/* Writing a page: markup, and messages, numbers and dates in the reader's language.
 *
 * A returned string is plain text, which "%s" escapes, and lives as long as the page. If memory
 * runs out, it is empty, and the page fails. */
#ifndef FC_NODE_HTTP_HTML_TEXT_H
#define FC_NODE_HTTP_HTML_TEXT_H

#include "node/http/html/page_layout.h"

/* Appends to the page's content, as fc_markup does. */
void fc_page_put(struct fc_html_page *page, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* An element that is left out if nothing is put into it. */
struct fc_page_block {
    size_t start, content;
};
struct fc_page_block fc_page_block_begin(struct fc_html_page *page, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
bool fc_page_block_is_empty(const struct fc_html_page *page, struct fc_page_block block);
/* `end_tags` is literal markup. Returns whether the element has stayed. */
bool fc_page_block_end(struct fc_html_page *page, struct fc_page_block block, const char *end_tags);

const char *fc_page_copy(struct fc_html_page *page, struct fc_span text);
const char *fc_page_take(struct fc_html_page *page, struct fc_buf *text); /* frees the buffer */
const char *fc_page_format(struct fc_html_page *page, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
const char *fc_page_encoded(struct fc_html_page *page,
                            struct fc_span text); /* for a query string */

/* The message "PREFIX.NAME", or else the name. */
const char *fc_page_word(const struct fc_html_page *page, const char *prefix, const char *name);

/* A message, followed by the name and the text of each of its placeholders, and NULL. */
const char *fc_page_message(struct fc_html_page *page, const char *key, ...)
    __attribute__((sentinel));
/* The same for a message that has been looked up. */
const char *fc_page_filled(struct fc_html_page *page, const char *message, ...)
    __attribute__((sentinel));
/* The same in the form that fits `count`, which fills any other placeholder, such as {n}. */
const char *fc_page_counted(struct fc_html_page *page, const char *key, uint64_t count, ...)
    __attribute__((sentinel));

/* Markup in place of a placeholder. It has a type of its own, so that text cannot pass for it. */
struct fc_placeholder {
    const char *name, *markup;
};
struct fc_placeholder fc_page_placeholder(struct fc_html_page *page, const char *name,
                                          const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Appends a message with one or two such placeholders. The second may be all zero. */
void fc_page_put_rich(struct fc_html_page *page, const char *key, struct fc_placeholder first,
                      struct fc_placeholder second);

const char *fc_page_number(struct fc_html_page *page, uint64_t number);
const char *fc_page_bytes(struct fc_html_page *page, uint64_t bytes); /* "1.2 MB" */
const char *fc_page_country(struct fc_html_page *page, struct fc_span code);
const char *fc_page_day(struct fc_html_page *page, const char *iso_date);
const char *fc_page_date(struct fc_html_page *page, uint64_t time_ms);
const char *fc_page_age(struct fc_html_page *page, uint64_t time_ms); /* "3 days ago" */
/* The server does not know the reader's time zone, so this is in UTC. */
const char *fc_page_time(struct fc_html_page *page, uint64_t time_ms);
/* Appends a <time> element with this text. */
void fc_page_put_time(struct fc_html_page *page, uint64_t time_ms, const char *text);

#endif
