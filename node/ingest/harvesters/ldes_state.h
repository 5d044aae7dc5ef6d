/* Materialisation of a Linked Data Event Stream: computes the current state of each resource from
 * the members, which are changes or versions. Supports DCAT-AP Feeds and any other stream that
 * gives each member's resource and time. */
#ifndef FC_NODE_INGEST_HARVESTERS_LDES_STATE_H
#define FC_NODE_INGEST_HARVESTERS_LDES_STATE_H

#include "node/formats/dcat_import/inventory.h"
#include "store/rdf/graph/rdf.h"

/* Builds a default graph from the statements of all pages: each resource gets the statements of its
 * newest member under its own IRI, and deleted resources are reported in `inventory`. A member that
 * names no resource is one itself. Sorts `stream`. The caller destroys `*state`. Fails with
 * FC_E_NOMEM or FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_ldes_state_build(struct fc_rdf *stream, struct fc_rdf **state,
                                            struct fc_inventory *inventory);

#endif
