/* Heads that peers offer for a feed, which verify under its current key but are not stored here.
 * The feed's owner must not sign while there is one. */
#ifndef FC_NET_CORE_OFFERED_HEADS_H
#define FC_NET_CORE_OFFERED_HEADS_H

#include "net/core/core.h"

/* Checks whether such a head is later than the stored one, so that the next head signed here would
 * fork the feed. Returns FC_OK if there is none, FC_E_AGAIN while it is being fetched, FC_E_FUTURE
 * if it waits for its date, and FC_E_CONTESTED if the feed has forked already
 * (net/exchange/forks.h). */
enum fc_err fc_offered_heads_check(const struct fc_core *core, const struct fc_hash *participant);

#endif
