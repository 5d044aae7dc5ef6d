/* Arrival notifications: reports new records to the broadcast (spread) module, the membership view
 * and the observer. */
#ifndef FC_NET_ARRIVALS_H
#define FC_NET_ARRIVALS_H

#include "net/session/pending.h"

enum {
    FC_RELAYED_PER_S = 10, /* sustained rate of forwarded heads per participant */
    FC_RELAYED_BURST = 2048,
    FC_RELAYED_LEAST = 8, /* participants whose rate is tracked: initially, and at most */
    FC_RELAYED_KEPT = 1024,
};

/* Reports everything that arrived since the last call. `hash`: the record from that peer. Other
 * heads were fetched with it, and other records originate here. Both NULL: all originate here. */
void fc_arrivals_tell(struct fc_core *core, const struct fc_pending_source *from,
                      const struct fc_hash *hash);

#endif
