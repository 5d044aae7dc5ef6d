/* Documents cut out of a catalogue's graph: statements, and all that belongs to what they lead to.
 * That is what is said of blank nodes, and of nodes with an IRI within two steps, save other
 * entries, catalogues and their records. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_CUT_H
#define FC_NODE_FORMATS_DCAT_IMPORT_CUT_H

#include "node/formats/dcat_import/kinds.h"

struct fc_dcat_step {
    fc_rdf_id node;
    unsigned steps; /* to nodes with an IRI */
};
struct fc_dcat_cut {
    const struct fc_rdf *from;
    struct fc_rdf *to; /* a part of it, which gets the statements; NULL: they are measured alone */
    const uint8_t *kinds; /* of all of its terms */
    struct fc_dcat_names names;
    fc_rdf_id topic_of;
    struct fc_dcat_step *queue;
    size_t count, cap, done;
    uint8_t *seen; /* a bit for each term that is in this document */
    uint8_t *held; /* that was in any */
    uint64_t work, work_max;
    uint64_t bytes; /* of this document, about */
};
/* Of a sorted graph, whose kinds stay as long. What may be looked at for all documents is bounded:
 * entries that lead to the same large node have it in each of theirs, which would be their number
 * times its size. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_cut_init(struct fc_dcat_cut *cut, const struct fc_rdf *from,
                                         const uint8_t *kinds);
void fc_dcat_cut_finish(struct fc_dcat_cut *cut);
static inline bool fc_dcat_cut_spent(const struct fc_dcat_cut *cut)
{
    return cut->work >= cut->work_max;
}

static inline void fc_dcat_cut_hold(struct fc_dcat_cut *cut, fc_rdf_id node)
{
    cut->held[node / 8] |= (uint8_t)(1u << (node % 8));
}

/* Adds a node, or one statement of it. FC_E_BOUND: so many nodes that no document has room for
 * them; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_cut_node(struct fc_dcat_cut *cut, fc_rdf_id node);
FC_MUST_USE enum fc_err fc_dcat_cut_statement(struct fc_dcat_cut *cut,
                                              const struct fc_rdf_triple *triple);
/* The next document begins; `to` is the caller's. */
void fc_dcat_cut_next(struct fc_dcat_cut *cut);

/* A graph as a document whose bytes follow from its statements alone, `iri` first; it is sorted.
 * free() the text. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_cut_write(struct fc_dcat_cut *cut, struct fc_rdf *rdf,
                                          const char *iri, char **text, size_t *len);

#endif
