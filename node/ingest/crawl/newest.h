/* Last-write-wins document set, stored in a graph, for sources whose pages are a history of
 * documents. Each statement holds a document's name, arrival order and bytes. */
#ifndef FC_NODE_INGEST_CRAWL_NEWEST_H
#define FC_NODE_INGEST_CRAWL_NEWEST_H

#include "store/rdf/graph/rdf.h"
#include "store/util/bytes.h"

/* Adds a version of the document whose IRI is `name`. Fails like fc_rdf_add, with FC_E_FORMAT,
 * FC_E_BOUND or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_newest_put(struct fc_rdf *rdf, const char *name, struct fc_span bytes);

/* Calls back with the newest document of each name; the graph is sorted. A result other than FC_OK
 * stops and is returned. */
FC_MUST_USE enum fc_err fc_newest_each(const struct fc_rdf *rdf, void *ctx,
                                       enum fc_err (*each)(void *ctx, const char *name,
                                                           struct fc_span bytes));

/* Whether these bytes are a document of that name, the newest or an earlier one. */
bool fc_newest_has(const struct fc_rdf *rdf, const char *name, struct fc_span bytes);

#endif
