/* Finds the entry that each node of a graph belongs to, its "owner". The report of `fedcat
 * validate` can then show a violation in a distribution, for example, under its dataset. */
#ifndef FC_NODE_CMD_VALIDATE_OWNERS_H
#define FC_NODE_CMD_VALIDATE_OWNERS_H

#include "store/rdf/graph/rdf.h"

struct fc_validate_owners {
    /* Maps each term's id to the id of its owner, or to FC_RDF_NONE if it has none. An entry is its
     * own owner. */
    fc_rdf_id *of;
    size_t count;
};

/* Assigns owners in three rounds. First, datasets, services and the subjects of credentials own the
 * nodes that can be reached from them; a node that several can reach goes to the nearest. Next,
 * catalogues and catalogue records take what is left in the same way. Last come the nodes that
 * nothing refers to.
 *
 * The graph must be sorted. Fails only with FC_E_NOMEM. The caller finishes `out` in any case. */
enum fc_err fc_validate_owners_find(const struct fc_rdf *rdf, struct fc_validate_owners *out);

void fc_validate_owners_finish(struct fc_validate_owners *owners);

#endif
