/* Whether a page brings new entries. Some portals name a next page for ever, and the crawl ends a
 * chain of pages that bring none (node/ingest/crawl/crawl.h). */
#ifndef FC_NODE_INGEST_HARVEST_NOVELTY_H
#define FC_NODE_INGEST_HARVEST_NOVELTY_H

#include "node/ingest/crawl/crawl.h"
#include "store/rdf/graph/rdf.h"

struct fc_novelty { /* all zero is empty */
    void *seen;     /* hashes of the entries and pages so far (search.h) */
};
/* Sets `page->waste`. `rdf` has only this page's statements, and may be NULL. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_novelty_judge(struct fc_novelty *novelty,
                                         const struct fc_harvester *kind, const struct fc_rdf *rdf,
                                         struct fc_span body, struct fc_crawl_page *page);
void fc_novelty_finish(struct fc_novelty *novelty);

#endif
