/* Subgraph extraction: builds one document from a catalogue's graph. Starting from the given
 * statements, it copies the descriptions of the nodes that they reach. Blank nodes are followed to
 * any depth, and nodes with an IRI for two steps, such as dataset -> distribution -> licence. Other
 * entries, catalogues and catalogue records are left out, as are back links (backlinks.h) to other
 * entries. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_SUBGRAPH_H
#define FC_NODE_FORMATS_DCAT_IMPORT_SUBGRAPH_H

#include "node/formats/dcat_import/backlinks.h"
#include "node/formats/dcat_import/kinds.h"

/* A node whose statements are to be copied. */
struct fc_dcat_step {
    fc_rdf_id node;
    unsigned steps; /* the number of nodes with an IRI on the path to it */
};

/* The extractor, which "cuts" one document after another out of the graph `from` by breadth-first
 * search. For each document, set `to`, call fc_dcat_cut_node or fc_dcat_cut_statement, and end with
 * fc_dcat_cut_next. */
struct fc_dcat_cut {
    const struct fc_rdf *from;
    struct fc_rdf *to;    /* receives the statements; NULL: only measure them */
    const uint8_t *kinds; /* per term, from fc_dcat_kinds */
    const struct fc_dcat_backlinks *backlinks;
    struct fc_dcat_names names; /* the term ids of rdf:type and of DCAT's vocabulary */
    fc_rdf_id topic_of;         /* foaf:isPrimaryTopicOf */
    struct fc_dcat_step *queue; /* the nodes of this document */
    size_t count, cap, done;    /* of `queue`; the first `done` nodes have been copied */
    uint8_t *seen;              /* bitmap of the terms in this document */
    uint8_t *held;              /* bitmap of the terms in any document so far */
    uint64_t work, work_max;    /* effort so far and its limit, in statements */
    uint64_t bytes;             /* estimated size of this document */
};

/* `from` is sorted; it, `kinds` and `backlinks` are borrowed. The total work for all documents is
 * limited, because a large node is copied into every entry that refers to it, which could take
 * quadratic time. May return FC_E_NOMEM. */
enum fc_err fc_dcat_cut_init(struct fc_dcat_cut *cut, const struct fc_rdf *from,
                             const uint8_t *kinds, const struct fc_dcat_backlinks *backlinks);
void fc_dcat_cut_finish(struct fc_dcat_cut *cut);

/* Whether the work limit has been reached. */
static inline bool fc_dcat_cut_spent(const struct fc_dcat_cut *cut)
{
    return cut->work >= cut->work_max;
}

/* Records that some document contains the node. */
static inline void fc_dcat_cut_hold(struct fc_dcat_cut *cut, fc_rdf_id node)
{
    cut->held[node / 8] |= (uint8_t)(1u << (node % 8));
}

/* These copy all statements of a node, or a single statement, into the current document, together
 * with the descriptions of the nodes that they reach. They return FC_E_BOUND if there are too many
 * nodes for one document, or FC_E_NOMEM. */
enum fc_err fc_dcat_cut_node(struct fc_dcat_cut *cut, fc_rdf_id node);
enum fc_err fc_dcat_cut_statement(struct fc_dcat_cut *cut, const struct fc_rdf_triple *triple);

/* Resets the queue and the size estimate for the next document. It does not touch `to`, which the
 * caller owns. */
void fc_dcat_cut_next(struct fc_dcat_cut *cut);

/* Sorts `rdf` and serialises it as deterministic JSON-LD, with the node `iri` first. `cut` serves
 * only to count the work. The caller frees `*text`. May return FC_E_NOMEM. */
enum fc_err fc_dcat_cut_write(struct fc_dcat_cut *cut, struct fc_rdf *rdf, const char *iri,
                              char **text, size_t *len);

#endif
