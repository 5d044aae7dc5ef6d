/* N-Triples and N-Quads writer, in canonical form. */
#ifndef FC_STORE_RDF_GRAPH_NQUADS_H
#define FC_STORE_RDF_GRAPH_NQUADS_H

#include <stdio.h>

#include "store/rdf/graph/rdf.h"

/* Appends a term. An invalid IRI or language tag is repaired first (store/rdf/graph/strict.h), so
 * that strict parsers accept the output. A blank node keeps its label. */
void fc_nquads_put(struct fc_buf *out, const struct fc_rdf_term *term);

/* Appends a term without repairs, for canonical forms and messages. */
void fc_nquads_put_verbatim(struct fc_buf *out, const struct fc_rdf_term *term);

/* Writes all statements, one per line, with or without graph names. Blank nodes keep their labels
 * if these are valid, so that chunks of one input stay consistent. The graph is first repaired in
 * place (fc_rdf_strict). Returns FC_E_IO or FC_E_NOMEM on failure. */
enum fc_err fc_nquads_print(struct fc_rdf *rdf, bool with_graphs, FILE *out);

#endif
