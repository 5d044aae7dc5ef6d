/* Keeps the newest version of each document, for sources whose pages are a history of documents.
 * The version that is added last wins. An RDF graph serves as the container, with one triple for
 * each version. */
#ifndef FC_NODE_INGEST_CRAWL_NEWEST_H
#define FC_NODE_INGEST_CRAWL_NEWEST_H

#include "store/rdf/graph/rdf.h"
#include "store/util/bytes.h"

/* Adds a version of the document whose IRI is `name`. Fails like fc_rdf_add, with FC_E_FORMAT,
 * FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_newest_put(struct fc_rdf *rdf, const char *name, struct fc_span bytes);

/* Calls `each` with the newest version of each document. The graph must have been sorted. A result
 * other than FC_OK stops the iteration and is returned. */
enum fc_err fc_newest_each(const struct fc_rdf *rdf, void *ctx,
                           enum fc_err (*each)(void *ctx, const char *name, struct fc_span bytes));

/* Whether these bytes are a document of that name, the newest or an earlier one. */
bool fc_newest_has(const struct fc_rdf *rdf, const char *name, struct fc_span bytes);

#endif
