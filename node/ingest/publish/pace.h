/* Paces a bulk publish. The node commits one delta at a time, so a large delta makes other writers
 * wait. While other writers are active, deltas are kept small. Otherwise they have the full size,
 * which publishes twice as fast. */
#ifndef FC_NODE_INGEST_PUBLISH_PACE_H
#define FC_NODE_INGEST_PUBLISH_PACE_H

#include <stddef.h>
#include <stdint.h>

enum {
    /* The size of a small delta. Much smaller ones would take the node just as long, because each
     * rewrites the search index's lists for common words. */
    FC_PACE_DELTA_BYTES = 640 * 1024,
    /* This is added to the size for each entry, to account for its fixed cost. */
    FC_PACE_ENTRY_BYTES = 512,
    /* Deltas return to the full size after this long without other writers. */
    FC_PACE_QUIET_US = 2 * 1000 * 1000,
};

struct fc_pace { /* all zero: no other writer has been seen */
    uint64_t busy_until_us;
};

/* Returns the size of the next delta, or SIZE_MAX for a full one. `changes` is how many changes of
 * others the node has accepted since the last call. A single one, such as a heartbeat, does not
 * start the pacing. */
size_t fc_pace_next(struct fc_pace *pace, uint64_t changes, uint64_t now_us);

#endif
