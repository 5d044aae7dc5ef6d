/* State history: digests of this node's current and recent states, for comparison with other nodes'
 * digests. */
#ifndef FC_NET_SESSION_STATE_DIGEST_H
#define FC_NET_SESSION_STATE_DIGEST_H

#include "net/session/core_state.h"

enum {
    FC_CALM_US = FC_SECOND_US / 5
}; /* a state that lasted this long may have been seen by others */

void fc_state_digests(struct fc_core *core, struct fc_hash *heads, struct fc_hash *records);
/* Compares another node's digests with this node's current and recent ones. If this node was in
 * that state, it has everything the other has, or newer; the other can lack only what arrived here
 * after `*index`. */
enum fc_state { FC_STATE_UNKNOWN, FC_STATE_PAST, FC_STATE_PRESENT };
enum fc_state fc_state_of(struct fc_core *core, const struct fc_hash *heads,
                          const struct fc_hash *records, uint64_t *index);
/* A state enters the history once it has lasted a while, since others can have seen only those.
 * Called before each step's event, */
void fc_state_note(struct fc_core *core);
void fc_state_watch(struct fc_core *core); /* and after it: the replica may have changed */
void fc_state_forget(struct fc_core *core);

#endif
