/* What the canonical form is worked out from: the blank nodes of a graph, what is said of each, and
 * what they are called so far. */
#ifndef FC_STORE_RDF_GRAPH_CANON_STATE_H
#define FC_STORE_RDF_GRAPH_CANON_STATE_H

#include "store/rdf/graph/canon.h"
#include "store/rdf/graph/canon_hasher.h"

#define FC_CANON_NONE UINT32_MAX

struct fc_canon_digest {
    char hex[97];
};
struct fc_canon_node { /* a blank node */
    fc_rdf_id term;
    uint32_t first, count;       /* where its statements are in `links` */
    uint32_t label;              /* of "_:c14n0"; FC_CANON_NONE: not known yet */
    uint32_t trial;              /* of "_:b0", while one way to go is tried; FC_CANON_NONE */
    uint32_t alike;              /* the first node with the same `said` */
    struct fc_canon_digest said; /* of what is said of it */
};
struct fc_canon_state {
    const struct fc_rdf *rdf;
    enum fc_canon_hash hash;
    struct fc_rdf_quad *quads;
    size_t quad_count;
    uint32_t *node_of; /* of each term; FC_CANON_NONE: it is no blank node of a statement */
    struct fc_canon_node *nodes;
    uint32_t node_count, labels;
    uint32_t *links; /* numbers of quads */
    uint32_t *tried; /* nodes in order of their trial labels */
    uint32_t tried_count;
    struct fc_span *lines; /* room for one for each quad */
    struct fc_buf text, sorted;
    uint64_t work, work_max;
    unsigned depth;
    bool too_deep; /* why the work ended with FC_E_BOUND */
    struct fc_canon_hasher *hasher;
    struct fc_canon_related *related; /* cache of related hashes; NULL: not needed yet */
    size_t related_slots;
    bool failed; /* there was no memory for a text that was hashed since */
};

struct fc_canon_digest fc_canon_digest(struct fc_canon_state *c, struct fc_span bytes);
/* Appends "_:c14n7". */
void fc_canon_put_label(struct fc_buf *out, const char *prefix, uint32_t number);

/* Finds the blank nodes of `quads`. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_list_nodes(struct fc_canon_state *c);
/* The blank nodes of a statement: its subject, object and graph; FC_CANON_NONE where it is none. */
void fc_canon_nodes_of(const struct fc_canon_state *c, const struct fc_rdf_quad *quad,
                       uint32_t nodes[3]);

/* Appends statements in order of their lines. `links`: which; NULL: the first ones. Seen `from` a
 * node it is "_:a" and all others are "_:z"; FC_CANON_NONE: they have their labels. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_put_lines(struct fc_canon_state *c, const uint32_t *links,
                                           size_t count, uint32_t from, struct fc_buf *out);
/* Hash First Degree Quads (section 4.6.3). FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_hash_said(struct fc_canon_state *c, uint32_t node);

/* Calls a node "_:b0" and so on; takes such names back until so many are left. */
void fc_canon_try(struct fc_canon_state *c, uint32_t node);
void fc_canon_forget(struct fc_canon_state *c, uint32_t left);
/* Hash N-Degree Quads (section 4.8.3): of all that a node leads to, which gets names to try.
 * FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_canon_hash_around(struct fc_canon_state *c, uint32_t node,
                                             struct fc_canon_digest *out);

#endif
