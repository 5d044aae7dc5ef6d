/* What must hold in every honest node's ledger, whatever strangers and governors have signed. */
#ifndef FC_SIM_RUN_GOVERNANCE_INVARIANTS_H
#define FC_SIM_RUN_GOVERNANCE_INVARIANTS_H

#include "sim/world/world.h"

/* What the node does wrong, as a phrase; NULL if nothing. `*about` is then the participant that it
 * concerns, or the hash of a record. */
const char *fc_governance_violation(struct fc_world *world, uint32_t node,
                                    const struct fc_hash **about);

#endif
