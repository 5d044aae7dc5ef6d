/* Canonical RDF form of a JSON-LD document, which RDF-based proofs sign. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_GRAPH_H
#define FC_NODE_FORMATS_VC_PROOFS_GRAPH_H

#include "store/rdf/graph/canon.h"
#include "store/util/json/view.h"

struct fc_graph_options {
    enum fc_canon_hash hash;
    /* Reject a document with a part that its contexts do not define: that part yields no
     * statements, so it could be changed or added without invalidating the signature. */
    bool reject_undefined;
    bool built_in_contexts; /* those in the operator's folder are not used */
    uint64_t work_max;      /* passed to fc_canon_write_nquads */
    struct fc_error *limit; /* with FC_E_BOUND, which limit was reached; may be NULL */
    /* If empty, receives the URL of the first context that is only approximated; may be NULL. */
    struct fc_buf *approximation;
};

/* Appends the canonical form. FC_E_UNKNOWN: a context is not available; FC_E_CORRUPT: the
 * operator's file for a context is not one; FC_E_GAP: a part is undefined (these three append its
 * name to `gap`); FC_E_FORMAT: not JSON-LD, or no statements; FC_E_BOUND, FC_E_NOMEM, FC_E_IO. */
FC_MUST_USE enum fc_err fc_graph_canonical(const struct fc_json_view *document,
                                           const struct fc_graph_options *options,
                                           struct fc_buf *out, struct fc_buf *gap);

#endif
