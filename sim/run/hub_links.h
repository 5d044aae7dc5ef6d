/* The invariant that dial-only nodes are linked to two hubs. */
#ifndef FC_SIM_RUN_HUB_LINKS_H
#define FC_SIM_RUN_HUB_LINKS_H

#include "sim/run/priv.h"

/* The last reachable node to which the invariants apply, if there are dial-only nodes and another
 * such hub remains for them. FC_WORLD_NONE otherwise. */
uint32_t fc_hub_links_spare(struct fc_run *run);
/* Runs until each dial-only node is linked to two hubs, or to the only one. Reports a violated
 * invariant if that takes too long. */
void fc_hub_links_await(struct fc_run *run);

#endif
