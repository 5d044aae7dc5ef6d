/* Which members can link to each other, given that dial-only nodes accept no connections. */
#ifndef FC_SIM_RUN_REACH_H
#define FC_SIM_RUN_REACH_H

#include "sim/run/priv.h"

/* Whether a full node is a member's, according to `ledger`. */
bool fc_reach_is_member(const struct fc_run *run, const struct fc_ledger *ledger, uint32_t node);
/* Whether a running node knows of an honest, running member that it can link to. `present` is the
 * ledger that decides membership. A node without one is stranded: no protocol could update it. */
bool fc_reach_has_peer(const struct fc_run *run, const struct fc_ledger *present, uint32_t node);

#endif
