/* Agent descriptions: adds the publishers, creators and contact points that an entry references but
 * does not describe. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_AGENTS_H
#define FC_NODE_FORMATS_DCAT_EXPORT_AGENTS_H

#include "node/formats/dcat_ap/described.h"
#include "store/rdf/contexts/contexts.h"

/* Describes each agent that is not described yet, from its own entry, a credential about it, or
 * else its certificate. The graph must be sorted, and is sorted again afterwards. Entries are
 * looked up through `contexts`. Returns the store's errors, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_agents_add(struct fc_rdf *rdf, struct fc_dcat_described *described,
                                           const struct fc_dcat_others *others,
                                           const struct fc_contexts *contexts);

#endif
