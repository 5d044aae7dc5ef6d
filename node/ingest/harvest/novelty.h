/* Checks whether a page brings new entries. Some portals name a next page for ever, and the crawl
 * ends a chain of pages that bring none (node/ingest/crawl/crawl.h). */
#ifndef FC_NODE_INGEST_HARVEST_NOVELTY_H
#define FC_NODE_INGEST_HARVEST_NOVELTY_H

#include "node/ingest/crawl/crawl.h"
#include "store/util/hash_map.h"

/* Sets `page->waste`, and adds the page's entries to `seen`. The catalogue must hold only this
 * page. Fails only with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_novelty_assess_page(struct fc_hash_map *seen,
                                               const struct fc_harvester *harvester,
                                               const struct fc_catalogue *catalogue,
                                               struct fc_span body, struct fc_crawl_page *page);

#endif
