#include "sim/run/delta_sizes.h"

#include <stdlib.h>
#include <string.h>

#include "sim/run/priv.h"
#include "store/core/replica/large_version.h"
#include "store/util/list.h"

static bool reserve_entries(struct fc_feed_sizes *sizes, uint32_t count)
{
    const uint32_t before = sizes->entry_cap;
    if (count <= before)
        return true;
    if (!fc_reserve(sizes->entries, sizes->entry_cap, count, 4))
        return false;
    memset(sizes->entries + before, 0, (sizes->entry_cap - before) * sizeof *sizes->entries);
    return true;
}

static void replace(struct fc_run *run, struct fc_delta_part *part, uint32_t delta, uint32_t bytes)
{
    fc_results_supersede(run->results, part->delta, part->bytes);
    *part = (struct fc_delta_part){.delta = delta, .bytes = bytes};
}

enum fc_err fc_delta_sizes_preload(struct fc_run *run, uint32_t feed, uint32_t entries)
{
    struct fc_feed_sizes *sizes = &run->feeds[feed].sizes;
    const uint32_t entry_bytes = run->scenario->federation.entry_bytes;
    const uint32_t head_bytes = fc_world_seeded_head_bytes(run->fleet.world, feed);
    const struct fc_results_delta delta = {.node = fc_fleet_host(&run->fleet, feed),
                                           .feed = feed,
                                           .version = fc_world_last_signed(run->fleet.world, feed),
                                           .bytes = head_bytes + ((uint64_t)entries * entry_bytes)};
    if (!reserve_entries(sizes, entries))
        return FC_E_NOMEM;
    const uint32_t number = fc_results_preload(run->results, &delta);
    sizes->head = (struct fc_delta_part){.delta = number, .bytes = head_bytes};
    sizes->head_version = delta.version;
    for (uint32_t serial = 0; serial < entries; serial++)
        sizes->entries[serial] = (struct fc_delta_part){.delta = number, .bytes = entry_bytes};
    return FC_OK;
}

/* The size of a pushed delta whose documents are compressed together. A large delta's operations
 * are compressed too, by an amount that is not known here, so they are left out of its minimum. */
static uint64_t packed_bytes_of(const struct fc_publication *publication)
{
    if (publication->content_bytes > FC_LARGE_VERSION_BYTES)
        return publication->head_bytes + publication->packed_bytes;
    return publication->bytes - (publication->content_bytes - publication->packed_bytes);
}

void fc_delta_sizes_publish(struct fc_run *run, const struct fc_publication *publication,
                            const struct fc_entry_change *changes, struct fc_results_delta *delta)
{
    struct fc_feed_work *feed = &run->feeds[publication->feed];
    delta->packed_bytes = packed_bytes_of(publication);
    /* Light nodes cannot catch up: they need each delta whole. */
    if (run->fleet.light) {
        delta->fetched_bytes = delta->packed_bytes;
        fc_results_publish(run->results, fc_run_now_us(run), delta);
        return;
    }

    delta->fetched_bytes = publication->head_bytes;
    for (uint32_t i = 0; i < publication->count; i++)
        delta->fetched_bytes += changes[i].bytes;
    const uint32_t number = fc_results_publish(run->results, fc_run_now_us(run), delta);

    if (!reserve_entries(&feed->sizes, feed->next))
        abort(); /* as in the network, whose events need more memory than this */
    replace(run, &feed->sizes.head, number, (uint32_t)publication->head_bytes);
    feed->sizes.head_version = publication->version;
    for (uint32_t i = 0; i < publication->count; i++)
        replace(run, &feed->sizes.entries[changes[i].serial], number, changes[i].bytes);
}
