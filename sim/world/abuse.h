/* Simulated attacks on governance by strangers, retired governors, current governors and members.
 *
 * `via` and `owner` are indexes of nodes. Each attack submits its records through the node `via`,
 * for which fc_world_can_govern must be true. The victim is the participant that operates the node
 * `owner`. A "rotation" replaces the charter and retires its governors. A node that "pins" a
 * charter chooses it over any rival. */
#ifndef FC_SIM_WORLD_ABUSE_H
#define FC_SIM_WORLD_ABUSE_H

#include "sim/world/world.h"

/* A stranger submits an unsigned carry list for the next charter. (A carry list names the records
 * that stay valid under a new charter.) */
void fc_world_stray_list(struct fc_world *world, uint32_t via);

/* Tries to leave no higher numbers for `owner`'s future certificates. The governors who were
 * replaced in the last undisputed rotation of the charter sign a certificate with the highest
 * possible sequence number (`g`) and incarnation. Does nothing before the first rotation. */
void fc_world_exhaust_numbers(struct fc_world *world, uint32_t owner, uint32_t via);

/* Tries to undo the last undisputed rotation. Every running node that has the new charter first
 * pins it. The retired governors then sign a rival (another charter with the same predecessor), and
 * a few successors of the rival. Does nothing before the first rotation. */
void fc_world_late_rival(struct fc_world *world, uint32_t via);

/* Governors certify a feed key of their own for `owner`. */
void fc_world_impose_key(struct fc_world *world, uint32_t owner, uint32_t via);

/* Whether this is the key that fc_world_impose_key certifies. */
bool fc_world_is_imposed_key(const struct fc_world *world, const struct fc_key *key);

/* The operator of `via` claims the node key of `owner`, and gives no endpoint. */
void fc_world_claim_node(struct fc_world *world, uint32_t owner, uint32_t via);

#endif
