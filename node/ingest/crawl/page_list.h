/* Persistent page list of a crawl: one JSON object per line, with the page's URL, response headers,
 * links and body file. */
#ifndef FC_NODE_INGEST_CRAWL_PAGE_LIST_H
#define FC_NODE_INGEST_CRAWL_PAGE_LIST_H

#include "node/ingest/crawl/crawl.h"
#include "store/rdf/graph/rdf.h"

struct fc_page_list { /* sorted by URL */
    struct fc_crawl_page *pages;
    size_t count, cap;
};

/* Loads a list, which the caller finishes. It is empty if the file does not exist. Invalid lines
 * are ignored. Returns FC_E_IO or FC_E_NOMEM on failure. */
enum fc_err fc_page_list_read(const char *folder, const char *file, struct fc_page_list *list);
void fc_page_list_finish(struct fc_page_list *list);
const struct fc_crawl_page *fc_page_list_find(const struct fc_page_list *list, const char *url);

/* Appends one page's line to the file. */
enum fc_err fc_page_list_append(const char *folder, const char *file,
                                const struct fc_crawl_page *page);

/* Replaces the file with these pages. */
enum fc_err fc_page_list_write(const char *folder, const char *file,
                               const struct fc_crawl_page *pages, size_t count);

/* Appends a page that has only its URL to a growing array, which fc_page_list_free frees. This
 * function and the setters below copy their strings, and fail only with FC_E_NOMEM. */
enum fc_err fc_page_list_add(struct fc_crawl_page **pages, size_t *count, size_t *cap,
                             const char *url);
enum fc_err fc_page_set_headers(struct fc_crawl_page *page, const char *type, const char *etag,
                                const char *modified);

/* Records the URL after redirects. `url` may be NULL or "" if there were none. */
enum fc_err fc_page_set_redirect(struct fc_crawl_page *page, const char *url);

/* Adds a link to a following page. The URL is compared only with the page's first few links, so it
 * may be added twice. That is harmless, because the crawl queues each URL once. */
enum fc_err fc_page_add_link(struct fc_crawl_page *page, const char *url);
void fc_page_list_free(struct fc_crawl_page *pages, size_t count);

#endif
