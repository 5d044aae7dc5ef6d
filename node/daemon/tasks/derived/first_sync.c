#include "node/daemon/tasks/derived/first_sync.h"

#include <inttypes.h>

#include "store/index/postings/rebuild.h"

/* The index waits only while this much arrives in each period, so that a slow or silent peer cannot
 * keep searches unavailable. */
enum { PERIOD_US = 2 * 1000 * 1000, PERIOD_BYTES = 1024 * 1024 };

static uint64_t bytes_received(const struct fc_first_sync *sync)
{
    struct fc_transport_stats stats;
    fc_transport_get_stats(sync->transport, &stats);
    return stats.bytes_in;
}

static void defer_index(struct fc_first_sync *sync, uint64_t now_us,
                        struct fc_core_announced announced)
{
    sync->decided = true;
    if (fc_replica_index_discard(sync->replica) != FC_OK)
        return; /* the old index stays, and is updated as entries arrive */
    sync->until_us = now_us + PERIOD_US;
    sync->bytes_in = bytes_received(sync);
    fc_log_say(sync->log, FC_LOG_INFO,
               "first sync: fetching %" PRIu64 " entries%s; the search index is built afterwards",
               announced.entries, announced.is_partial ? " or more" : "");
}

/* Defers the index once peers announce a large catalogue to a new node. It decides against that if
 * the node is established: it has been in sync, or holds entries from before this sync. Otherwise
 * the question stays open. */
static void decide_whether_to_defer(struct fc_first_sync *sync, uint64_t now_us)
{
    struct fc_core_status status;
    struct fc_digest stored;
    if (fc_replica_digest(sync->replica, &stored) != FC_OK)
        return;
    fc_core_get_status(sync->core, &status);
    const struct fc_core_announced announced = fc_core_get_announced(sync->core);
    const bool is_fetching = announced.entries > 0 || announced.is_partial;
    /* A few stored entries do not make the node established if they come from the sync that began
     * when it was empty. */
    bool arriving = sync->begun && is_fetching && stored.entries < FC_FIRST_SYNC_LARGE;
    if (status.synced_ms != 0 || (stored.entries > 0 && !arriving))
        sync->decided = true;
    else if (announced.entries >= FC_FIRST_SYNC_LARGE || announced.feeds >= FC_FIRST_SYNC_FEEDS)
        defer_index(sync, now_us, announced);
    sync->begun = is_fetching;
}

/* Lets indexing start once nothing is left to fetch, or a period has brought too little data. */
static void renew_wait(struct fc_first_sync *sync, uint64_t now_us)
{
    const struct fc_core_announced announced = fc_core_get_announced(sync->core);
    if (announced.entries == 0 && !announced.is_partial) {
        sync->until_us = 0;
    } else if (now_us >= sync->until_us) {
        uint64_t bytes = bytes_received(sync);
        sync->until_us = bytes - sync->bytes_in >= PERIOD_BYTES ? now_us + PERIOD_US : 0;
        sync->bytes_in = bytes;
    }
}

void fc_first_sync_run(struct fc_first_sync *sync, uint64_t now_us)
{
    if (!sync->decided)
        decide_whether_to_defer(sync, now_us);
    else if (sync->until_us != 0)
        renew_wait(sync, now_us);
}
