/* A page that describes itself as <> gets its URL after redirects, while the page before it links
 * to the URL that was requested. Unless the two are joined, the page seems to be missing. */
#ifndef FC_NODE_INGEST_HARVEST_REDIRECTED_PAGES_H
#define FC_NODE_INGEST_HARVEST_REDIRECTED_PAGES_H

#include "node/ingest/crawl/crawl.h"
#include "store/rdf/graph/rdf.h"

/* Renames such Hydra pages to the requested URL. `rdf` may be NULL. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_redirected_pages_join(const struct fc_crawl *visit, struct fc_rdf *rdf);

#endif
