/* Whole documents in a graph, for sources whose pages are a history of them: a statement is a
 * document's name, when it came, and its bytes. Under a name the last one counts. */
#ifndef FC_NODE_INGEST_PROTOCOLS_NEWEST_H
#define FC_NODE_INGEST_PROTOCOLS_NEWEST_H

#include "store/rdf/graph/rdf.h"

/* `name` is an IRI. Errors of fc_rdf_add: FC_E_FORMAT, FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_newest_put(struct fc_rdf *rdf, const char *name, struct fc_span bytes);
/* Gives those that count; the graph is sorted. A return that is not FC_OK stops and is returned. */
FC_MUST_USE enum fc_err fc_newest_each(const struct fc_rdf *rdf, void *ctx,
                                       enum fc_err (*each)(void *ctx, const char *name,
                                                           struct fc_span bytes));

#endif
