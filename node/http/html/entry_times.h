/* Modification times of entries, as signed by their participants and so the same on every node. */
#ifndef FC_NODE_HTTP_HTML_ENTRY_TIMES_H
#define FC_NODE_HTTP_HTML_ENTRY_TIMES_H

#include "node/control/rpc/feed_times.h"

/* Caches when the heads of one participant's feed were signed, so that consecutive look-ups in the
 * same feed read them only once. Zero-initialise it. */
struct fc_entry_times {
    struct fc_hash participant;
    struct fc_feed_times heads;
    bool known; /* `heads` is valid */
};

/* Returns when the entry with this version was changed, in Unix milliseconds, or 0 if it is older
 * than the stored heads. */
uint64_t fc_entry_times_changed_ms(struct fc_entry_times *times, struct fc_replica *replica,
                                   const struct fc_hash *participant, fc_version version);

#endif
