/* Server-rendered page: text and links that work without JavaScript, and the metadata for search
 * engines and link previews. */
#ifndef FC_NODE_HTTP_HTML_LAYOUT_H
#define FC_NODE_HTTP_HTML_LAYOUT_H

#include "node/http/i18n/markup.h"
#include "node/http/server/http.h"

struct fc_html_page {
    struct fc_http_call *call;
    char languages[FC_LANGUAGE_LIST_BYTES]; /* all of the reader's, for the texts of entries */
    const struct fc_words *words;           /* the first of them that the page is translated into */
    const char *root;                       /* prefix of internal links (fc_http_root) */
    const char *catalogue;                  /* prefix of canonical links */
    char base[FC_HTTP_BASE_BYTES];
    struct fc_buf title, about; /* plain text; about: a sentence or two */
    struct fc_buf path;         /* canonical, with the query: "/search?q=a" */
    struct fc_buf feed;         /* the search query ("q=a"), if `has_feed` */
    struct fc_buf head, main;   /* markup */
    bool has_feed;
    bool has_results; /* an element with the id "results", for the skip link */
    bool unlisted;    /* search engines skip it but follow its links */
    bool restricted;  /* shows a restricted offer: the head reveals nothing of the page */
    bool own_words;   /* the text is our own and exists in all languages */
};
/* The canonical base URL of entries: http.catalogue_url, else this server's. Returns `base`, or a
 * string that lives as long as the server. */
const char *fc_page_catalogue(const struct fc_http_call *call, char base[FC_HTTP_BASE_BYTES]);
void fc_page_begin(struct fc_http_call *call, struct fc_html_page *page);
/* Sends the response and frees the page. */
void fc_page_reply(struct fc_html_page *page, unsigned status);
/* Starts a view whose title and lead text are message keys. */
void fc_page_view(struct fc_html_page *page, const char *path, const char *title, const char *lead);
void fc_page_finish(struct fc_html_page *page); /* frees without responding */

fc_http_handler fc_page_logo; /* GET /logo */

/* The two arguments of "%.*s", for a span or a buffer. */
#define TEXT(span) (int)(span).len, (const char *)(span).data

#endif
