/* The signing gate (net/core/signing_gate.h) of simulated nodes, driven as the daemon drives it.
 * Only a world with `gates` runs them. In any other, every gate is open. */
#ifndef FC_SIM_WORLD_GATE_H
#define FC_SIM_WORLD_GATE_H

#include "net/core/signing_gate.h"
#include "sim/world/world.h"

/* Sets the node's clock off by so much, in addition to its skew. The node is not told. */
void fc_world_jump(struct fc_world *world, uint32_t node, int64_t jump_ms);

/* The time by a clock that is right. */
uint64_t fc_world_true_ms(const struct fc_world *world);

/* How far the node's clock is ahead of that; negative if it is behind. */
int64_t fc_world_clock_error_ms(const struct fc_world *world, uint32_t node);

/* These three are for a node that is up. */
const struct fc_gate *fc_world_gate(const struct fc_world *world, uint32_t node);
struct fc_gate_verdict fc_world_gate_check(const struct fc_world *world, uint32_t node,
                                           enum fc_gate_work work);
bool fc_world_gate_is_open(const struct fc_world *world, uint32_t node);

/* As fc_world_publish, which is a command, for any kind of work. Returns FC_E_AGAIN or FC_E_FUTURE
 * if the gate refuses. */
enum fc_err fc_world_publish_as(struct fc_world *world, enum fc_gate_work kind, uint32_t at,
                                uint32_t owner, const struct fc_world_op *list, uint32_t count);

#endif
