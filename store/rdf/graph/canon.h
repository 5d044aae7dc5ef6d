/* RDF Dataset Canonicalization (RDFC-1.0): equal datasets give equal text, regardless of statement
 * order and blank node labels. Data Integrity proofs sign this text. */
#ifndef FC_STORE_RDF_GRAPH_CANON_H
#define FC_STORE_RDF_GRAPH_CANON_H

#include "store/rdf/graph/parse_error.h"
#include "store/rdf/graph/rdf.h"

enum fc_canon_hash { FC_CANON_SHA256, FC_CANON_SHA384 };

enum {
    FC_CANON_DEPTH_MAX = 2048
}; /* of a chain of indistinguishable nodes; each uses stack space */

/* Work is counted in steps: one for each statement or neighbouring node examined. Blank nodes that
 * differ in their own statements need none; a crafted graph can need any number.
 *
 * Appends the canonical N-Quads of a sorted graph, including named graphs. `labels`, unless NULL,
 * receives for each term the number in "_:c14n0" if it is a blank node in a statement, else
 * UINT32_MAX; free() it. FC_E_BOUND, and `fault` names the limit that was reached; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_explained(const struct fc_rdf *rdf, enum fc_canon_hash hash,
                                           uint64_t work_max, struct fc_buf *out, uint32_t **labels,
                                           struct fc_error *fault);

#endif
