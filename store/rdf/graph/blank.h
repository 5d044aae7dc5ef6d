/* Names for blank nodes that follow from what surrounds them: colours are refined until they tell
 * no more apart, then one of the nodes that are alike is set apart and it begins anew. */
#ifndef FC_STORE_RDF_GRAPH_BLANK_H
#define FC_STORE_RDF_GRAPH_BLANK_H

#include "store/rdf/graph/rdf.h"

/* The names of blank nodes: for each term of the graph that is one, a number from 0 on; else
 * UINT32_MAX. free() it. `work`, unless it is NULL, grows by how many statements and blank nodes
 * were looked at. */
FC_MUST_USE enum fc_err fc_rdf_blank_names(const struct fc_rdf *rdf, uint32_t **names,
                                           uint64_t *work);

#endif
