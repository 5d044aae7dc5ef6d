/* Stable blank node labelling by colour refinement: colours are refined until they distinguish no
 * more nodes, then one of the tied nodes is singled out and refinement restarts. */
#ifndef FC_STORE_RDF_GRAPH_BLANK_H
#define FC_STORE_RDF_GRAPH_BLANK_H

#include "store/rdf/graph/rdf.h"

/* Returns a label for each term of the graph: a number from 0 for a blank node, else UINT32_MAX.
 * free() it. `work`, unless NULL, is increased by the number of statements and blank nodes
 * examined. */
FC_MUST_USE enum fc_err fc_rdf_blank_names(const struct fc_rdf *rdf, uint32_t **names,
                                           uint64_t *work);

#endif
