/* Converts the statements of an entry into the RDF data graph that SHACL shapes are applied to. */
#ifndef FC_STORE_DERIVED_RULES_DATA_GRAPH_H
#define FC_STORE_DERIVED_RULES_DATA_GRAPH_H

#include "store/model/document/statements.h"
#include "store/rdf/graph/rdf.h"

/* Adds a document's statements to the graph. From credentials it adds only the subjects and what
 * they lead to. Names that no context defines are left out, as in JSON-LD. `document` is a number
 * that keeps the blank nodes of several documents apart, and `arena` is scratch space. Returns
 * FC_E_BOUND or FC_E_NOMEM on failure. */
enum fc_err fc_data_graph_add(struct fc_rdf *graph, const struct fc_statements *statements,
                              uint32_t document, struct fc_arena *arena);

#endif
