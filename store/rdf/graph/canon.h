/* RDF Dataset Canonicalization (RDFC-1.0): equal datasets give equal text, regardless of statement
 * order and blank node labels. Data Integrity proofs sign this text. */
#ifndef FC_STORE_RDF_GRAPH_CANON_H
#define FC_STORE_RDF_GRAPH_CANON_H

#include "store/rdf/graph/parse_error.h"
#include "store/rdf/graph/rdf.h"

enum fc_canon_hash { FC_CANON_SHA256, FC_CANON_SHA384 };

/* The longest supported chain of indistinguishable blank nodes. Each node uses stack space. */
enum { FC_CANON_DEPTH_MAX = 2048 };

/* Appends the canonical N-Quads of a sorted graph, including its named graphs.
 *
 * `work_max` limits the effort spent on telling similar blank nodes apart, which a crafted graph
 * can make arbitrarily large. It counts steps: one for each statement or neighbouring node
 * examined. Blank nodes that already differ in their own statements cost no steps.
 *
 * Unless `labels` is NULL, it receives an array indexed by term id, which the caller frees. It
 * holds the N of "_:c14nN" for each blank node that occurs in a statement, and UINT32_MAX for other
 * terms.
 *
 * Returns FC_E_NOMEM, or FC_E_BOUND with `error` naming the limit that was reached. */
enum fc_err fc_canon_write_nquads(const struct fc_rdf *rdf, enum fc_canon_hash hash,
                                  uint64_t work_max, struct fc_buf *out, uint32_t **labels,
                                  struct fc_error *error);

#endif
