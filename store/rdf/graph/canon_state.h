/* The state that the files implementing RDF Dataset Canonicalization (canon.h) share: the blank
 * nodes of a graph, their statements and their labels so far. Section numbers refer to RDFC-1.0.
 *
 * The algorithm gives each blank node a canonical label. It orders the nodes by their first-degree
 * hash, which covers the statements that mention the node. Ties are broken by the N-degree hash,
 * which covers all that can be reached from the node. Computing that hash marks the visited nodes
 * with temporary labels. */
#ifndef FC_STORE_RDF_GRAPH_CANON_STATE_H
#define FC_STORE_RDF_GRAPH_CANON_STATE_H

#include "store/rdf/graph/canon.h"

/* Stands for a missing node index or label. */
static constexpr uint32_t FC_CANON_NONE = UINT32_MAX;

struct fc_canon_digest {
    char hex[97]; /* NUL-terminated; large enough for SHA-384 */
};

/* A blank node. */
struct fc_canon_node {
    fc_rdf_id term;
    uint32_t first_link, link_count; /* where its statements are in `links` */
    uint32_t label;                  /* the N of the canonical "_:c14nN", or FC_CANON_NONE */
    uint32_t temporary_label;        /* the N of the temporary "_:bN", or FC_CANON_NONE */
    uint32_t class_id; /* the index of the first node with the same first-degree hash */
    struct fc_canon_digest first_degree;
};

/* The state of one canonicalisation. It borrows `rdf`; canon.c frees everything else. */
struct fc_canon_state {
    const struct fc_rdf *rdf;
    enum fc_canon_hash hash;
    struct fc_rdf_quad *quads;
    size_t quad_count;

    uint32_t *node_of; /* maps a term id to an index in `nodes`, or FC_CANON_NONE */
    struct fc_canon_node *nodes;
    uint32_t node_count, label_count; /* `label_count` counts the canonical labels issued so far */
    uint32_t *links;                  /* indexes in `quads`, grouped by blank node */
    uint32_t *issued;                 /* node indexes, in order of their temporary labels */
    uint32_t issued_count;

    struct fc_span *lines;          /* scratch space for sorting, with one slot for each quad */
    struct fc_buf text, hash_input; /* scratch buffers */

    uint64_t work, work_max; /* steps taken, and their limit */
    unsigned depth;          /* of the recursion in Hash N-Degree Quads */
    bool too_deep;           /* FC_E_BOUND was caused by the depth, not by the steps */

    struct evp_md_st *algorithm;      /* OpenSSL's EVP_MD, fetched on first use */
    struct evp_md_ctx_st *hasher;     /* OpenSSL's EVP_MD_CTX, created on first use */
    struct fc_canon_related *related; /* canon_path.c's cache of neighbours' hashes, or NULL */
    size_t related_slots;
    bool failed; /* sticky: hashing ran out of memory */
};

/* Hashes `bytes`. On failure, sets `state->failed` and returns an empty string. */
struct fc_canon_digest fc_canon_digest(struct fc_canon_state *state, struct fc_span bytes);

/* Frees the OpenSSL objects. */
void fc_canon_digest_finish(struct fc_canon_state *state);

/* Appends a blank node label, such as "_:c14n7" for the prefix "c14n". */
void fc_canon_put_label(struct fc_buf *out, const char *prefix, uint32_t number);

/* Collects the blank nodes and the quads that mention each (section 4.4.3, steps 1 and 2). Returns
 * FC_E_NOMEM on failure. */
enum fc_err fc_canon_list_nodes(struct fc_canon_state *state);

/* Gets the node indexes of a quad's subject, object and graph. A term that is not a blank node
 * gives FC_CANON_NONE. */
void fc_canon_nodes_of(const struct fc_canon_state *state, const struct fc_rdf_quad *quad,
                       uint32_t nodes[3]);

/* Appends `count` quads as sorted N-Quads lines. `links` has their indexes; if it is NULL, the
 * first `count` quads are written.
 *
 * `reference` selects how blank nodes are written. For the final output, pass FC_CANON_NONE, and
 * they get their canonical labels. For a node's first-degree hash, pass its index: that node is
 * written as "_:a" and all others as "_:z".
 *
 * Returns FC_E_NOMEM on failure. */
enum fc_err fc_canon_put_lines(struct fc_canon_state *state, const uint32_t *links, size_t count,
                               uint32_t reference, struct fc_buf *out);

/* Hash First Degree Quads (section 4.6.3). Stores the hash in the node. Returns FC_E_NOMEM on
 * failure. */
enum fc_err fc_canon_hash_first_degree(struct fc_canon_state *state, uint32_t node_index);

/* Gives a node the next temporary label: "_:b0", "_:b1" and so on. */
void fc_canon_issue_temporary(struct fc_canon_state *state, uint32_t node_index);

/* Takes back all temporary labels but the first `keep_count`. */
void fc_canon_revoke_temporary(struct fc_canon_state *state, uint32_t keep_count);

/* Hash N-Degree Quads (section 4.8.3): hashes everything reachable from a node, issuing temporary
 * labels. Returns FC_E_BOUND at the limit of steps or depth, or FC_E_NOMEM. */
enum fc_err fc_canon_hash_n_degree(struct fc_canon_state *state, uint32_t node_index,
                                   struct fc_canon_digest *out);

#endif
