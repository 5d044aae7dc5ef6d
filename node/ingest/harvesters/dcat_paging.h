/* Finds the next pages of a DCAT catalogue, with allowances for portals whose links are
 * unusable. */
#ifndef FC_NODE_INGEST_HARVESTERS_DCAT_PAGING_H
#define FC_NODE_INGEST_HARVESTERS_DCAT_PAGING_H

#include "node/state/sources/harvester.h"
#include "store/rdf/graph/rdf.h"

/* Reports the pages that follow `page`. `rdf` has only this page's statements. */
void fc_dcat_paging_next(const struct fc_rdf *rdf, const struct fc_source_page *page,
                         const struct fc_source_link_sink *link_sink);

#endif
