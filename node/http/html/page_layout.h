/* A page: its content, and the metadata for search engines and link previews. A handler calls
 * fc_page_begin, fills in the page's buffers, and ends with fc_page_reply. */
#ifndef FC_NODE_HTTP_HTML_PAGE_LAYOUT_H
#define FC_NODE_HTTP_HTML_PAGE_LAYOUT_H

#include "node/http/page/markup.h"
#include "node/http/server/http.h"
#include "store/util/append.h"
#include "store/util/arena.h"

struct fc_html_page {
    struct fc_http_call *call;
    /* The reader's language tags, the preferred one first, such as "de,fr-CH". They select among
     * the translations of an entry's texts. */
    char languages[FC_LANGUAGE_LIST_BYTES];
    /* The messages of the user interface, in the first of `languages` that is supported. */
    const struct fc_words *words;
    const char *root;              /* prefix of internal links (fc_http_root) */
    const char *catalogue;         /* prefix of canonical links */
    char base[FC_HTTP_BASE_BYTES]; /* storage for `catalogue` */
    /* The page's title, and a description of a sentence or two. Both are plain text. */
    struct fc_buf title, summary;
    struct fc_buf path; /* canonical, with the query: "/search?q=a" */
    /* A search as a query string, such as "q=a". If `has_feed` is set, the page links to the Atom
     * and JSON feeds of this search. */
    struct fc_buf feed_query;
    struct fc_buf head, main; /* HTML to insert into <head> and <main> */
    struct fc_arena texts;    /* what the functions of text.h return */
    const char *classes;      /* of the element around `main`; NULL means "stack" */
    const char *section;      /* the path of the menu's item that it belongs to, or NULL */
    /* The currency in which the page shows costs, or NULL. Links to offers carry it. */
    const char *currency;
    bool has_feed;
    /* The page has an element with the id "results", to which the "skip to content" link then
     * leads. */
    bool has_results;
    bool is_comparison; /* so that it needs no bar that leads to the comparison */
    bool noindex;       /* search engines skip it but follow its links */
    bool restricted;    /* shows a restricted offer, so <head> must reveal nothing */
    bool is_translated; /* the text is our own and exists in all languages */
};

/* The canonical base URL of entries: http.catalogue_url, else this server's. Returns `base`, or a
 * string that lives as long as the server. */
const char *fc_page_catalogue_url(const struct fc_http_call *call, char base[FC_HTTP_BASE_BYTES]);
/* Initialises `page`, and chooses its language from the parameter "lang" and the Accept-Language
 * header. */
void fc_page_begin(struct fc_http_call *call, struct fc_html_page *page);

/* Sends the response and frees the page. */
void fc_page_reply(struct fc_html_page *page, unsigned status);

/* Sets the path, title and summary of a page whose text is our own. `title` and `lead` are message
 * keys. The second function also appends them as the heading and the first paragraph. */
void fc_page_describe(struct fc_html_page *page, const char *path, const char *title,
                      const char *lead);
void fc_page_put_heading(struct fc_html_page *page, const char *path, const char *title,
                         const char *lead);
void fc_page_finish(struct fc_html_page *page); /* frees without responding; may be called again */

fc_http_handler fc_page_logo; /* GET /logo */

#endif
