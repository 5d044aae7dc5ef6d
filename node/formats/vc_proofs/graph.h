/* Canonical RDF form of a JSON-LD document, which RDF-based proofs sign. */
#ifndef FC_NODE_FORMATS_VC_PROOFS_GRAPH_H
#define FC_NODE_FORMATS_VC_PROOFS_GRAPH_H

#include "store/rdf/graph/canon.h"
#include "store/util/json/view.h"

struct fc_graph_options {
    enum fc_canon_hash hash; /* the hash function used in canonicalisation */
    /* Reject a document with a part that its contexts do not define: that part yields no
     * statements, so it could be changed or added without invalidating the signature. */
    bool reject_undefined;
    bool built_in_contexts; /* use only built-in contexts, and ignore the operator's folder */
    uint64_t work_max;      /* the limit on canonicalisation steps */
    struct fc_error *limit; /* with FC_E_BOUND, which limit was reached; may be NULL */
    /* For some contexts, the node has only an approximation of the real text. If such a context is
     * used and this buffer is still empty, it receives the context's URL. May be NULL. */
    struct fc_buf *approximation;
};

/* Appends the document's canonical N-Quads to `out`.
 *
 * Three errors store the name of their cause in `gap`:
 * - FC_E_UNKNOWN: a context is not available.
 * - FC_E_CORRUPT: the operator's file for a context is not a valid context.
 * - FC_E_GAP: no context defines a part of the document.
 *
 * FC_E_FORMAT means that the document is not JSON-LD or has no statements. May also return
 * FC_E_BOUND, FC_E_NOMEM or FC_E_IO. */
enum fc_err fc_graph_canonical(const struct fc_json_view *document,
                               const struct fc_graph_options *options, struct fc_buf *out,
                               struct fc_buf *gap);

#endif
