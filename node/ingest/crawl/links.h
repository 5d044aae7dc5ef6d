/* Links between the pages of a source. */
#ifndef FC_NODE_INGEST_CRAWL_LINKS_H
#define FC_NODE_INGEST_CRAWL_LINKS_H

#include "node/ingest/crawl/crawl.h"

/* Resolves `link` against `page_url`, and adds it to the page's links. A portal behind a proxy
 * often writes its internal host name in links. So a link to the same path on another host is
 * rewritten to use the host of `page_url`. */
enum fc_err fc_links_add(struct fc_crawl_page *page, const char *page_url, const char *link);

#endif
