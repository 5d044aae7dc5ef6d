/* Numbers a graph's blank nodes by their content, so that their labels are stable when the same
 * data is read again.
 *
 * The method is colour refinement. A node's "colour" is a hash of its statements and of its
 * neighbours' colours. Colours are recomputed until they distinguish no more nodes. If several
 * nodes still share a colour, one of them is singled out and refinement restarts. */
#ifndef FC_STORE_RDF_GRAPH_BLANK_H
#define FC_STORE_RDF_GRAPH_BLANK_H

#include "store/rdf/graph/rdf.h"

/* Sets `*names` to an array indexed by term id, which the caller frees. It holds a label from 0 up
 * for each blank node, and UINT32_MAX for other terms. Unless `work` is NULL, the number of
 * statements and blank nodes examined is added to it. */
enum fc_err fc_rdf_blank_names(const struct fc_rdf *rdf, uint32_t **names, uint64_t *work);

#endif
