/* Digests of this node's current and recent states. A state is the set of heads and ledger records
 * that the node holds. If a peer's digests match one of them, the node knows what the peer has
 * without comparing records.
 *
 * The replica numbers the records that it accepts. A state's `index` is the number of its newest
 * record, so the index changes whenever the state does. */
#ifndef FC_NET_SESSION_STATE_DIGEST_H
#define FC_NET_SESSION_STATE_DIGEST_H

#include "net/session/core_state.h"

/* A state that lasted this long may have been seen by other nodes. */
enum { FC_CALM_US = FC_SECOND_US / 5 };

/* Gets the current digests of all heads and of the ledger's records, or zeros if the store
 * fails. */
void fc_state_digests(struct fc_core *core, struct fc_hash *heads, struct fc_hash *records);
enum fc_state { FC_STATE_UNKNOWN, FC_STATE_PAST, FC_STATE_PRESENT };

/* Returns whether another node's digests match this node's present state, a past one, or neither.
 * On a match, sets `*index` to the index of that state. This node then has everything that the
 * other has, or newer versions, and the other lacks only what arrived here after `*index`. */
enum fc_state fc_state_of(struct fc_core *core, const struct fc_hash *heads,
                          const struct fc_hash *records, uint64_t *index);

/* Adds the current state to the history once it has lasted FC_CALM_US. Call it before each step's
 * event. */
void fc_state_note(struct fc_core *core);

/* Begins a new state if the replica has changed. Call it after each step's event. */
void fc_state_watch(struct fc_core *core);

/* Clears the history and the cached digests. */
void fc_state_forget(struct fc_core *core);

#endif
