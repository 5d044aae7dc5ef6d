/* Terms in the form that N-Triples and N-Quads call canonical: one way to write each. */
#ifndef FC_STORE_RDF_GRAPH_NQUADS_H
#define FC_STORE_RDF_GRAPH_NQUADS_H

#include <stdio.h>

#include "store/rdf/graph/rdf.h"

/* Appends it; a blank node's label as it is. */
void fc_nquads_put(struct fc_buf *out, const struct fc_rdf_term *term);

/* Writes all statements, a line each, with the graphs they stand in or without. Blank nodes keep
 * their labels where these can be written, so that pieces of one text stay one. FC_E_IO,
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_nquads_print(const struct fc_rdf *rdf, bool graphs, FILE *out);

#endif
