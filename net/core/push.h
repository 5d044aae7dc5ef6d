/* Push: sends one new record to one peer. */
#ifndef FC_NET_PUSH_H
#define FC_NET_PUSH_H

#include "net/session/session.h"

enum { FC_EFFECTS_BYTES_MAX = 32 * 1024 * 1024 }; /* limit on the pushes of one step */

/* The spread host's `push`. False: not sent, because the link is closed or blocked, or the record
 * is not held. */
bool fc_push_one(void *ctx, const struct fc_key *key, const struct fc_arrival *arrival,
                 uint32_t tag);
/* Sends out of order, on a peer's request: the mark does not move. */
bool fc_push_again(struct fc_core *core, struct fc_session *session,
                   const struct fc_arrival *arrival, uint32_t tag);

#endif
