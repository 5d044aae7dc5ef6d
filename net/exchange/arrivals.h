/* Arrival notifications: reports new records to the broadcast (spread) module, the membership view
 * and the observer. */
#ifndef FC_NET_ARRIVALS_H
#define FC_NET_ARRIVALS_H

#include "net/session/pending.h"

enum {
    FC_RELAYED_PER_S = 10, /* sustained rate of forwarded heads per participant */
    FC_RELAYED_BURST = 2048,
    FC_RELAYED_LEAST = 8,   /* initial size of the table of per-participant rates */
    FC_RELAYED_KEPT = 1024, /* its maximum size */
};

/* Reports everything that arrived since the last call. `hash` identifies the record that came from
 * the peer `from`. Any other heads were fetched with it, and other records originate here. If both
 * are NULL, all originate here. */
void fc_arrivals_tell(struct fc_core *core, const struct fc_pending_source *from,
                      const struct fc_hash *hash);

#endif
