/* Checks what must hold in every honest node's ledger, whatever strangers and governors have
 * signed:
 * - Retired governors cannot use up the sequence numbers of a participant's certificates.
 * - The ledger marks exactly those feed keys that governors have imposed on a participant.
 * - The ledger keeps a carry list (the records that stay in force under a new charter) only if a
 *   charter commits to it. */
#ifndef FC_SIM_RUN_GOVERNANCE_INVARIANTS_H
#define FC_SIM_RUN_GOVERNANCE_INVARIANTS_H

#include "sim/world/world.h"

/* Returns a static phrase that says which invariant the node violates, or NULL. On a violation,
 * `*about` points into the node's ledger, at the id of the participant or the hash of the record
 * concerned. */
const char *fc_governance_violation(struct fc_world *world, uint32_t node,
                                    const struct fc_hash **about);

#endif
