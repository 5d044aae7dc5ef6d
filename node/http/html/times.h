/* Modification times of entries, as signed by their participants and so the same on every node. */
#ifndef FC_NODE_HTTP_HTML_TIMES_H
#define FC_NODE_HTTP_HTML_TIMES_H

#include "node/control/rpc/feed_times.h"
#include "store/core/replica/replica.h"

struct fc_entry_times { /* zero-initialise; caches the last feed used */
    struct fc_hash participant;
    struct fc_feed_times heads;
    bool known;
};
/* Unix milliseconds; 0: older than the stored heads. */
uint64_t fc_entry_changed_ms(struct fc_entry_times *times, struct fc_replica *replica,
                             const struct fc_hash *participant, fc_version version);

#endif
