/* When entries were changed, as their participants signed it: the same at every node. */
#ifndef FC_NODE_HTTP_HTML_TIMES_H
#define FC_NODE_HTTP_HTML_TIMES_H

#include "node/control/rpc/feed_times.h"
#include "store/replica/replica.h"

struct fc_entry_times { /* all zero at first; remembers the feed that it was asked of last */
    struct fc_hash participant;
    struct fc_feed_times heads;
    bool known;
};
/* Unix milliseconds; 0: longer ago than heads are kept. */
uint64_t fc_entry_changed_ms(struct fc_entry_times *times, struct fc_replica *replica,
                             const struct fc_hash *participant, fc_version version);

#endif
