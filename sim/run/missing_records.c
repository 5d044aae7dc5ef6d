/* The node's store is compared with that of another node. A list of all that was ever signed would
 * also hold records that have been replaced, or that no running node could send. */
#include "sim/run/missing_records.h"

#include <stdlib.h>

#include "sim/run/priv.h"

struct comparison {
    const struct fc_run *run;
    struct fc_replica *replica; /* of the node that lacks records */
    uint64_t bytes;
};

/* The store of the running honest member that holds the most records; NULL if there is none. */
static struct fc_replica *find_fullest_replica(const struct fc_run *run, uint32_t except)
{
    struct fc_replica *fullest = nullptr;
    size_t most = 0;
    for (uint32_t node = 0; node < fc_fleet_count(&run->fleet); node++) {
        if (node == except || !fc_fleet_is_up(&run->fleet, node) || !run->honest[node] ||
            run->left[node])
            continue;
        struct fc_replica *replica = fc_world_replica(run->fleet.world, node);
        const size_t count = fc_ledger_record_count(fc_replica_ledger(replica));
        if (count > most) {
            most = count;
            fullest = replica;
        }
    }
    return fullest;
}

/* Whether a node that holds this version of the feed waits for a delta that brings a head. */
static bool waits_for_delta(const struct fc_run *run, uint32_t feed, fc_version held)
{
    if (feed >= run->total || held >= run->feeds[feed].sizes.head_version)
        return false;
    const uint32_t host = fc_fleet_host(&run->fleet, feed);
    return run->honest[host] && !run->left[host];
}

static bool is_missing(const struct comparison *comparison, const struct fc_arrival *arrival)
{
    if (arrival->type != FC_RECORD_HEAD)
        return !fc_ledger_find(fc_replica_ledger(comparison->replica), &arrival->hash);

    struct fc_feed held;
    if (fc_replica_feed(comparison->replica, &arrival->subject, &held) != FC_OK)
        held.version = 0;
    const uint32_t feed = fc_world_owner_of(comparison->run->fleet.world, &arrival->subject);
    return held.version < arrival->version && !waits_for_delta(comparison->run, feed, held.version);
}

static enum fc_err add_if_missing(void *ctx, const struct fc_arrival *arrival)
{
    struct comparison *comparison = ctx;
    if (is_missing(comparison, arrival))
        comparison->bytes += arrival->record.len;
    return FC_OK;
}

uint64_t fc_missing_records_bytes(void *ctx, uint32_t node)
{
    const struct fc_run *run = ctx;
    struct comparison comparison = {.run = run,
                                    .replica = fc_world_replica(run->fleet.world, node)};
    struct fc_replica *fullest = find_fullest_replica(run, node);
    if (fullest && fc_replica_arrivals(fullest, 0, add_if_missing, &comparison) != FC_OK)
        abort(); /* as when a simulated node cannot open its store */
    return comparison.bytes;
}
