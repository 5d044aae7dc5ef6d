/* Agent descriptions: adds the publishers, creators and contact points that an entry references but
 * does not describe. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_AGENTS_H
#define FC_NODE_FORMATS_DCAT_EXPORT_AGENTS_H

#include "node/formats/dcat_ap/described.h"
#include "store/rdf/contexts/contexts.h"

/* Adds a description of each agent that the entry's graph, `rdf`, refers to and that the export has
 * not described yet. It comes from the agent's own entry, else from a credential about the agent,
 * else from its certificate. `others` finds those sources, and the callback `contexts->entry` loads
 * an entry's content. The graph must be sorted, and is sorted again afterwards. Returns the store's
 * errors, or FC_E_NOMEM. */
enum fc_err fc_dcat_agents_add(struct fc_rdf *rdf, struct fc_dcat_described *described,
                               const struct fc_dcat_others *others,
                               const struct fc_contexts *contexts);

#endif
