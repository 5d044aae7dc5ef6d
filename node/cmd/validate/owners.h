/* Finds the entry that each node of a graph belongs to. */
#ifndef FC_NODE_CMD_VALIDATE_OWNERS_H
#define FC_NODE_CMD_VALIDATE_OWNERS_H

#include "store/rdf/graph/rdf.h"

struct fc_validate_owners {
    fc_rdf_id *of; /* for each term; FC_RDF_NONE: it belongs to no other node */
    size_t count;
};

/* Datasets, services and the subjects of credentials own what they lead to, and a shared node goes
 * to the nearest. What is left goes to catalogues and their records, and then to the nodes that
 * nothing refers to. The graph must be sorted. Finish `out` even if this fails, with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_validate_owners_find(const struct fc_rdf *rdf,
                                                struct fc_validate_owners *out);

void fc_validate_owners_finish(struct fc_validate_owners *owners);

#endif
