#include "sim/run/hub_links.h"

enum {
    SECOND_US = 1000000,
    LINKS_LEAST = 2,
    LINKED_WITHIN_S = 90, /* longer than the longest wait before a failed dial is retried */
    NEIGHBOURS = 2 * FC_PEERS_ACTIVE_MAX, /* more than a dial-only node can have */
};

struct census { /* of the nodes to which the invariants apply */
    uint32_t hubs, last_hub, dial_only;
};

static struct census take_census(struct fc_run *run)
{
    struct census census = {0};
    for (uint32_t i = 0; i < fc_world_count(run->fleet.world); i++) {
        if (!fc_promise_counts(run, i))
            continue;
        if (fc_fleet_dials_only(&run->fleet, i)) {
            census.dial_only++;
        } else {
            census.hubs++;
            census.last_hub = i;
        }
    }
    return census;
}

uint32_t fc_hub_links_spare(struct fc_run *run)
{
    struct census census = take_census(run);
    return census.dial_only != 0 && census.hubs > 1 ? census.last_hub : FC_WORLD_NONE;
}

static uint32_t count_links(struct fc_run *run, uint32_t node)
{
    uint32_t peers[NEIGHBOURS], links = 0;
    uint32_t count = fc_fleet_neighbours(&run->fleet, node, peers, NEIGHBOURS);
    for (uint32_t i = 0; i < count && i < NEIGHBOURS; i++)
        links += peers[i] != FC_WORLD_NONE && fc_promise_counts(run, peers[i]);
    return links;
}

/* FC_WORLD_NONE: each has enough. */
static uint32_t find_short_of_links(struct fc_run *run)
{
    struct census census = take_census(run);
    uint32_t wanted = census.hubs < LINKS_LEAST ? census.hubs : LINKS_LEAST;
    for (uint32_t i = 0; i < fc_world_count(run->fleet.world); i++)
        if (fc_fleet_dials_only(&run->fleet, i) && fc_promise_counts(run, i) &&
            count_links(run, i) < wanted)
            return i;
    return FC_WORLD_NONE;
}

void fc_hub_links_await(struct fc_run *run)
{
    uint32_t node = find_short_of_links(run);
    for (int s = 0; node != FC_WORLD_NONE && s < LINKED_WITHIN_S; s++) {
        fc_network_run(fc_fleet_network(&run->fleet), fc_run_now_us(run) + SECOND_US);
        node = find_short_of_links(run);
    }
    if (node != FC_WORLD_NONE)
        fc_promise_broken(run, "%s only dials out and is linked to %u of %u hubs after %d s",
                          fc_fleet_name(&run->fleet, node), count_links(run, node),
                          take_census(run).hubs, LINKED_WITHIN_S);
}
