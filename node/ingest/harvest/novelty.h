/* Checks whether a page brings new entries. Some portals name a next page for ever, and the crawl
 * ends a chain of pages that bring none (node/ingest/crawl/crawl.h). */
#ifndef FC_NODE_INGEST_HARVEST_NOVELTY_H
#define FC_NODE_INGEST_HARVEST_NOVELTY_H

#include "node/ingest/crawl/crawl.h"
#include "store/util/hash_map.h"

/* Sets `page->waste`, a penalty that is 0 if the page has new entries. `seen` holds hashes of the
 * entries of earlier pages, and this page's are added to it. `catalogue` must hold only what was
 * parsed from this page's `body`. Fails only with FC_E_NOMEM. */
enum fc_err fc_novelty_assess_page(struct fc_hash_map *seen, const struct fc_harvester *harvester,
                                   const struct fc_catalogue *catalogue, struct fc_span body,
                                   struct fc_crawl_page *page);

#endif
