/* Links between the pages of a source. */
#ifndef FC_NODE_INGEST_CRAWL_LINKS_H
#define FC_NODE_INGEST_CRAWL_LINKS_H

#include "node/ingest/crawl/crawl.h"

/* Adds a link, resolved against the page's URL. A link to the same path on another host, as portals
 * behind a proxy write it, is rewritten to use this host. */
FC_MUST_USE enum fc_err fc_links_add(struct fc_crawl_page *page, const char *page_url,
                                     const char *link);

#endif
