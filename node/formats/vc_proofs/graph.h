/* What a JSON-LD document says, in the canonical form that proofs over statements are made of. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_GRAPH_H
#define FC_NODE_FORMATS_VC_PROOFS_GRAPH_H

#include "store/json/view.h"
#include "store/rdf/graph/canon.h"

struct fc_graph_options {
    enum fc_canon_hash hash;
    /* What its contexts give no meaning would say nothing, and could be changed or added under a
     * right signature: a document that has such a part is refused. */
    bool whole;
    uint64_t work_max;          /* as fc_canon takes it */
    struct fc_rdf_fault *limit; /* with FC_E_BOUND, which limit was reached; may be NULL */
};

/* Appends it. FC_E_UNKNOWN: a context is not held here, FC_E_GAP: a part
 * says nothing, both with its name appended to `gap`; FC_E_FORMAT: no JSON-LD, or nothing in it;
 * FC_E_BOUND, FC_E_NOMEM, FC_E_IO. */
FC_MUST_USE enum fc_err fc_graph_canonical(const struct fc_json_view *document,
                                           const struct fc_graph_options *options,
                                           struct fc_buf *out, struct fc_buf *gap);

#endif
