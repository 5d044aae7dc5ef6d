/* Pages of a catalogue as they are remembered: a JSON object a line, with an address, what its
 * answer's head said, where it led to, and which file has its body. */
#ifndef FC_NODE_INGEST_CRAWL_PAGE_LIST_H
#define FC_NODE_INGEST_CRAWL_PAGE_LIST_H

#include "node/ingest/crawl/crawl.h"

struct fc_page_list { /* in the order of their addresses */
    struct fc_crawl_page *pages;
    size_t count, cap;
};
/* Empty where there is no such file. A line that is no page counts for nothing. FC_E_IO,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_page_list_read(const char *folder, const char *file,
                                          struct fc_page_list *list);
void fc_page_list_finish(struct fc_page_list *list);
const struct fc_crawl_page *fc_page_list_find(const struct fc_page_list *list, const char *url);

/* Adds a line; writes a whole file. */
FC_MUST_USE enum fc_err fc_page_list_note(const char *folder, const char *file,
                                          const struct fc_crawl_page *page);
FC_MUST_USE enum fc_err fc_page_list_write(const char *folder, const char *file,
                                           const struct fc_crawl_page *pages, size_t count);

/* A page with nothing but its address. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_page_list_add(struct fc_crawl_page **pages, size_t *count, size_t *cap,
                                         const char *url);
FC_MUST_USE enum fc_err fc_page_list_copy(struct fc_crawl_page *page, const char *type,
                                          const char *etag, const char *modified);
FC_MUST_USE enum fc_err fc_page_list_link(struct fc_crawl_page *page, const char *url); /* once */
void fc_page_list_free(struct fc_crawl_page *pages, size_t count);

#endif
