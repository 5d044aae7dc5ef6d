/* Addresses that lead from one page of a source to another. */
#ifndef FC_NODE_INGEST_CRAWL_LINKS_H
#define FC_NODE_INGEST_CRAWL_LINKS_H

#include "node/ingest/crawl/crawl.h"

/* Whether two addresses are the same up to their paths: who gets a credential. */
bool fc_links_same_host(const char *a, const char *b);
/* An address in a page, from that page. What leads to the same path of another host, as portals
 * behind a proxy write it, is taken to mean this one. */
FC_MUST_USE enum fc_err fc_links_add(struct fc_crawl_page *page, const char *from,
                                     const char *address);

#endif
