/* State history: digests of this node's current and recent states, for comparison with other nodes'
 * digests. */
#ifndef FC_NET_SESSION_STATE_DIGEST_H
#define FC_NET_SESSION_STATE_DIGEST_H

#include "net/session/core_state.h"

/* A state that lasted this long may have been seen by other nodes. */
enum { FC_CALM_US = FC_SECOND_US / 5 };

/* Gets the current digests of all heads and of the ledger's records, or zeros if the store
 * fails. */
void fc_state_digests(struct fc_core *core, struct fc_hash *heads, struct fc_hash *records);
enum fc_state { FC_STATE_UNKNOWN, FC_STATE_PAST, FC_STATE_PRESENT };

/* Compares another node's digests with this node's current and recent ones. If this node was in
 * that state, it has everything the other has, or newer; the other can lack only what arrived here
 * after `*index`. */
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
