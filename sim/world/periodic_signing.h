/* Heartbeats and checkpoints that fall due by a node's wall clock, as the daemon's do, so that a
 * jump can bring them on. Both wait for the signing gate. The node must be up. */
#ifndef FC_SIM_WORLD_PERIODIC_SIGNING_H
#define FC_SIM_WORLD_PERIODIC_SIGNING_H

#include "sim/world/world.h"

/* Updates the gate, which otherwise happens only after an event. Call it once a second. */
void fc_world_gate_poll(struct fc_world *world, uint32_t node);

/* Signs a heartbeat at node `at` if the owner's feed has no head yet, or has been silent for its
 * certificate's interval. */
void fc_world_heartbeat_if_due(struct fc_world *world, uint32_t at, uint32_t owner);

void fc_world_checkpoint_if_due(struct fc_world *world, uint32_t at);

#endif
