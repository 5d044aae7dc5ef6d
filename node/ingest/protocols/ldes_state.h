/* What a Linked Data Event Stream comes to: its members are changes, or versions, of things; this
 * tells what those things are now. DCAT-AP Feeds, and any other stream that says which thing a
 * member is about and when it is from. */
#ifndef FC_NODE_INGEST_PROTOCOLS_LDES_STATE_H
#define FC_NODE_INGEST_PROTOCOLS_LDES_STATE_H

#include "store/rdf/graph/rdf.h"

/* Reads the statements of all pages and makes a graph without names: of each thing what its newest
 * member says, under the thing's own IRI, and nothing of what was deleted. Where members name no
 * thing, each is one. `stream` is sorted by it. FC_E_NOMEM, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_ldes_state(struct fc_rdf *stream, struct fc_rdf **state);

#endif
