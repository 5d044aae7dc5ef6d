/* Arrival notifications: reports new records to the broadcast (spread) module, the membership view
 * and the observer. */
#ifndef FC_NET_ARRIVALS_H
#define FC_NET_ARRIVALS_H

#include "net/session/pending.h"

enum {
    FC_RELAYED_PER_S = 10,    /* sustained rate of forwarded heads per participant */
    FC_RELAYED_BURST = 2048,  /* heads of one participant that may be forwarded in a burst */
    FC_RELAYED_SLOTS_MIN = 8, /* initial size of the table of per-participant rates */
    FC_RELAYED_KEPT = 1024,   /* its maximum size */
};

/* Reports every record that the replica has accepted since the last call.
 *
 * After accepting a peer's record, pass the peer as `from` and the record's hash as `hash`. Other
 * new heads are then taken to have been fetched along with it, and other new records to have been
 * created on this node. If both are NULL, everything counts as created on this node. */
void fc_arrivals_tell(struct fc_core *core, const struct fc_pending_source *from,
                      const struct fc_hash *hash);

#endif
