/* Computes the current state of a Linked Data Event Stream. A stream is a list of "members", each
 * of which is a change to, or a version of, one resource such as a dataset. Supports DCAT-AP Feeds
 * and any other stream that gives each member's resource and time. */
#ifndef FC_NODE_INGEST_HARVESTERS_LDES_STATE_H
#define FC_NODE_INGEST_HARVESTERS_LDES_STATE_H

#include "node/formats/dcat_import/inventory.h"
#include "store/rdf/graph/rdf.h"

/* Builds the graph `*state` from `stream`, which holds the statements of all pages. Each resource
 * gets the statements of its newest member, under the resource's own IRI. Deleted resources are
 * reported in `inventory`. A member that names no resource counts as a resource itself. Sorts
 * `stream`. The caller destroys `*state`. Fails with FC_E_NOMEM or FC_E_BOUND. */
enum fc_err fc_ldes_state_build(struct fc_rdf *stream, struct fc_rdf **state,
                                struct fc_inventory *inventory);

#endif
