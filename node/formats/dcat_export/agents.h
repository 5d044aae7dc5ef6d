/* Publishers, creators and contact points that an entry names and does not describe. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_AGENTS_H
#define FC_NODE_FORMATS_DCAT_EXPORT_AGENTS_H

#include "node/formats/dcat_ap/described.h"
#include "store/rdf/contexts/contexts.h"

/* Adds to a sorted graph what the agents' own entries say of them, else their certificates; of
 * those that are not described yet. The graph is sorted after. `contexts` also has the entries.
 * Store errors; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_agents_add(struct fc_rdf *rdf, struct fc_dcat_described *described,
                                           const struct fc_dcat_others *others,
                                           const struct fc_contexts *contexts);

#endif
