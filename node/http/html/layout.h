/* One answer of the page's: what is at an address, as text and links that need no JavaScript, and
 * what search engines and previews read in its head. */
#ifndef FC_NODE_HTTP_HTML_LAYOUT_H
#define FC_NODE_HTTP_HTML_LAYOUT_H

#include "node/http/i18n/markup.h"
#include "node/http/server/http.h"

struct fc_page {
    struct fc_http_call *call;
    const struct fc_words *words; /* of the reader */
    const char *root;             /* before links within the page (fc_http_root) */
    const char *catalogue;        /* before canonical links */
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf title, about; /* plain text; about: a sentence or two */
    struct fc_buf path;         /* canonical, with the query: "/search?q=a" */
    struct fc_buf feed;         /* its query, where searches are ("q=a"), with `has_feed` */
    struct fc_buf head, main;   /* markup */
    bool has_feed;
    bool unlisted;  /* search engines leave it out, and follow its links */
    bool own_words; /* its text is the page's own, and there in all languages */
};
/* Where entries have their main address: http.catalogue_url, else this server's. Returns `base`, or
 * what lives as long as the server. */
const char *fc_page_catalogue(const struct fc_http_call *call, char base[FC_HTTP_BASE_BYTES]);
void fc_page_begin(struct fc_http_call *call, struct fc_page *page);
/* Answers, and frees what the page has. */
void fc_page_reply(struct fc_page *page, unsigned status);
/* Begins a view that has a title and a line of its own among the messages. */
void fc_page_view(struct fc_page *page, const char *path, const char *title, const char *lead);
void fc_page_finish(struct fc_page *page); /* without an answer */

#endif
