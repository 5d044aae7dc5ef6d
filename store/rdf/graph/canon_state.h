/* Canonicalization state: the blank nodes of a graph, their statements and their labels so far. */
#ifndef FC_STORE_RDF_GRAPH_CANON_STATE_H
#define FC_STORE_RDF_GRAPH_CANON_STATE_H

#include "store/rdf/graph/canon.h"

#define FC_CANON_NONE UINT32_MAX

struct fc_canon_digest {
    char hex[97];
};
struct fc_canon_node { /* a blank node */
    fc_rdf_id term;
    uint32_t first, count;       /* where its statements are in `links` */
    uint32_t label;              /* of "_:c14n0"; FC_CANON_NONE: not known yet */
    uint32_t trial;              /* of the temporary "_:b0"; FC_CANON_NONE: none */
    uint32_t alike;              /* the first node with the same `said` */
    struct fc_canon_digest said; /* first-degree hash */
};
struct fc_canon_state {
    const struct fc_rdf *rdf;
    enum fc_canon_hash hash;
    struct fc_rdf_quad *quads;
    size_t quad_count;
    uint32_t *node_of; /* for each term; FC_CANON_NONE: not a blank node in a statement */
    struct fc_canon_node *nodes;
    uint32_t node_count, labels;
    uint32_t *links; /* quad indexes */
    uint32_t *tried; /* nodes in order of their trial labels */
    uint32_t tried_count;
    struct fc_span *lines; /* one slot for each quad */
    struct fc_buf text, sorted;
    uint64_t work, work_max;
    unsigned depth;
    bool too_deep;               /* why the work ended with FC_E_BOUND */
    struct evp_md_st *algorithm; /* OpenSSL's EVP_MD and EVP_MD_CTX; NULL: not needed yet */
    struct evp_md_ctx_st *hasher;
    struct fc_canon_related *related; /* cache of related hashes; NULL: not needed yet */
    size_t related_slots;
    bool failed; /* sticky: hashing ran out of memory */
};

struct fc_canon_digest fc_canon_digest(struct fc_canon_state *c, struct fc_span bytes);
void fc_canon_digest_finish(struct fc_canon_state *c);
/* Appends "_:c14n7". */
void fc_canon_put_label(struct fc_buf *out, const char *prefix, uint32_t number);

/* Finds the blank nodes of `quads`. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_list_nodes(struct fc_canon_state *c);
/* The blank nodes of a statement: subject, object and graph; FC_CANON_NONE for other terms. */
void fc_canon_nodes_of(const struct fc_canon_state *c, const struct fc_rdf_quad *quad,
                       uint32_t nodes[3]);

/* Appends statements in sorted line order. `links` selects them (NULL: the first ones). The node
 * `from` is "_:a" and all others are "_:z"; with FC_CANON_NONE, nodes have their labels.
 * FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_put_lines(struct fc_canon_state *c, const uint32_t *links,
                                           size_t count, uint32_t from, struct fc_buf *out);
/* Hash First Degree Quads (section 4.6.3). FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_hash_said(struct fc_canon_state *c, uint32_t node);

/* Issues a temporary label ("_:b0" and so on); rolls labels back to a given count. */
void fc_canon_try(struct fc_canon_state *c, uint32_t node);
void fc_canon_forget(struct fc_canon_state *c, uint32_t left);
/* Hash N-Degree Quads (section 4.8.3): hashes everything reachable from a node, issuing temporary
 * labels. FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_hash_around(struct fc_canon_state *c, uint32_t node,
                                             struct fc_canon_digest *out);

#endif
