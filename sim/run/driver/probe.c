/* Final checks on a fault-free network. One node crashes and the others publish at once: the trees
 * must repair themselves long before a cursor would show the gap, and only members may get the
 * updates. Dial-only nodes must be linked to two hubs before and after the crash. */
#include <stdio.h>
#include <stdlib.h>

#include "sim/run/priv.h"

enum {
    SECOND_US = 1000000,
    FEEDS_MAX = 16,
    CALM_US = 20 * SECOND_US, /* neighbours are found and trees have grown */
    GONE_US = SECOND_US / 2,
    ARRIVES_US = 6 * SECOND_US,
    AUDITS_US = 30 * SECOND_US, /* each node looks at one that it has no link with */
    LOSS_PPM_MAX = 10000,
};

struct probe {
    uint32_t feed;
    fc_version version;
};

static uint32_t publish_all(struct fc_run *run, struct probe *probes)
{
    uint32_t count = 0;
    for (uint32_t feed = 0; feed < run->fleet.feeds && count < FEEDS_MAX; feed++) {
        char key[48];
        struct fc_world_op op = {.key = key, .content = "{\"name\":\"The last\"}"};
        struct fc_publication publication = {.feed = feed, .ops = &op, .count = 1};
        snprintf(key, sizeof key, "urn:example:%u:probe:%llu", feed,
                 (unsigned long long)fc_run_now_us(run));
        if (!fc_promise_counts(run, fc_fleet_host(&run->fleet, feed)) ||
            fc_fleet_publish(&run->fleet, &publication) != FC_OK)
            continue;
        run->feeds[feed].acknowledged = publication.version;
        probes[count++] = (struct probe){feed, publication.version};
    }
    return count;
}

static void run_for(struct fc_run *run, uint64_t us)
{
    fc_network_run(fc_fleet_network(&run->fleet), fc_run_now_us(run) + us);
}

/* Retransmission timers double with each loss, so a message that was lost during a fault can block
 * its link for minutes after it. If one outlasts the calm period, that period starts after it. */
static void await_retransmissions(struct fc_run *run)
{
    struct fc_network *network = fc_fleet_network(&run->fleet);
    struct fc_network_stats stats;
    fc_network_get_stats(network, &stats);
    if (stats.resent_until_us <= fc_run_now_us(run) + CALM_US)
        return;
    fc_run_say(run, "waiting for the retransmission of a lost message, to test the broadcast");
    fc_network_run(network, stats.resent_until_us);
}

/* The invariant that dial-only nodes are linked to two hubs. */

enum {
    LINKS_LEAST = 2,
    LINKED_WITHIN_S = 90, /* longer than the longest wait before a failed dial is retried */
    NEIGHBOURS = 2 * FC_PEERS_ACTIVE_MAX, /* more than a dial-only node can have */
};

struct census {              /* of the nodes to which the invariants apply */
    uint32_t hubs, last_hub; /* without those that a class limits, which may be full */
    uint32_t dial_only;
};

static struct census take_census(struct fc_run *run)
{
    struct census census = {0};
    for (uint32_t i = 0; i < fc_world_count(run->fleet.world); i++) {
        if (!fc_promise_counts(run, i))
            continue;
        if (fc_fleet_dials_only(&run->fleet, i)) {
            census.dial_only++;
        } else if (fc_classes_spec(&run->classes, i)->dial_only_max == 0) {
            census.hubs++;
            census.last_hub = i;
        }
    }
    return census;
}

/* The last reachable node to which the invariants apply, if there are dial-only nodes and another
 * such hub remains for them. FC_WORLD_NONE otherwise. */
static uint32_t hub_links_spare(struct fc_run *run)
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

/* Runs until each dial-only node is linked to two hubs, or to the only one. Reports a violated
 * invariant if that takes too long. */
static void hub_links_await(struct fc_run *run)
{
    uint32_t node = find_short_of_links(run);
    for (int s = 0; node != FC_WORLD_NONE && s < LINKED_WITHIN_S; s++) {
        run_for(run, SECOND_US);
        node = find_short_of_links(run);
    }
    if (node != FC_WORLD_NONE)
        fc_promise_broken(run, "%s only dials out and is linked to %u of %u hubs after %d s",
                          fc_fleet_name(&run->fleet, node), count_links(run, node),
                          take_census(run).hubs, LINKED_WITHIN_S);
}

/* A hub that is not the only one, or else the last node that counts. */
static void take_one_down(struct fc_run *run)
{
    uint32_t node = hub_links_spare(run);
    for (uint32_t i = run->fleet.nodes; node == FC_WORLD_NONE && i-- > 1;)
        if (fc_promise_counts(run, i))
            node = i;
    if (node == FC_WORLD_NONE)
        return;
    fc_run_say(run, "%s crashes, to test the broadcast", fc_fleet_name(&run->fleet, node));
    fc_fleet_crash(&run->fleet, node);
}

/* Whether links lead from any of those that count to any other. A few links for each node hold a
 * small network together in most cases, not in all: when the one between two halves goes, they find
 * one another by their audits. */
static bool is_in_one_part(struct fc_run *run)
{
    uint32_t total = fc_world_count(run->fleet.world), counting = 0, found = 0, looked = 0;
    uint32_t *list = calloc(total, sizeof *list), *peers = calloc(total, sizeof *peers);
    bool *seen = calloc(total, sizeof *seen);
    for (uint32_t i = 0; list && peers && seen && i < total; i++) {
        seen[i] = !fc_promise_counts(run, i);
        counting += !seen[i];
        if (!seen[i] && found == 0) {
            list[found++] = i;
            seen[i] = true;
        }
    }
    while (looked < found) {
        uint32_t count = fc_fleet_neighbours(&run->fleet, list[looked++], peers, total);
        for (uint32_t i = 0; i < count && i < total; i++) {
            if (peers[i] == FC_WORLD_NONE || seen[peers[i]])
                continue;
            seen[peers[i]] = true;
            list[found++] = peers[i];
        }
    }
    free(list);
    free(peers);
    free(seen);
    return found == counting;
}

static bool holds(const struct fc_run *run, uint32_t node, const struct probe *probe)
{
    struct fc_hash owner = fc_world_participant(run->fleet.world, probe->feed);
    struct fc_feed feed = {0};
    return fc_replica_feed(fc_world_replica(run->fleet.world, node), &owner, &feed) == FC_OK &&
           feed.version >= probe->version;
}

static void check_members(struct fc_run *run, const struct probe *probes, uint32_t count,
                          uint64_t within_us)
{
    struct fc_world *world = run->fleet.world;
    for (uint32_t i = 0; i < fc_world_count(world); i++) {
        for (uint32_t j = 0; j < count && fc_promise_counts(run, i); j++) {
            struct fc_hash owner = fc_world_participant(world, probes[j].feed);
            if (!holds(run, i, &probes[j]) && !fc_excuses_may_diverge(run, &owner))
                fc_promise_broken(
                    run, "%s did not receive %s %u.%llu within %d s on a fault-free network (%s)",
                    fc_world_name(world, i), fc_world_name(world, probes[j].feed),
                    fc_version_incarnation(probes[j].version),
                    (unsigned long long)fc_version_seq(probes[j].version),
                    (int)(within_us / SECOND_US),
                    fc_promise_verdict(run, i, fc_fleet_host(&run->fleet, probes[j].feed), &owner));
        }
    }
}

static void check_outsiders(struct fc_run *run, const struct probe *probes, uint32_t count)
{
    struct fc_world *world = run->fleet.world;
    for (uint32_t i = 0; i < fc_world_count(world); i++) {
        if (!fc_world_is_up(world, i) || fc_promise_is_member(run, i))
            continue;
        for (uint32_t j = 0; j < count; j++)
            if (holds(run, i, &probes[j]))
                fc_promise_broken(run, "%s is no longer a member, but received %s %u.%llu",
                                  fc_world_name(world, i), fc_world_name(world, probes[j].feed),
                                  fc_version_incarnation(probes[j].version),
                                  (unsigned long long)fc_version_seq(probes[j].version));
    }
}

static void check_broadcast(struct fc_run *run)
{
    struct probe probes[FEEDS_MAX];
    await_retransmissions(run);
    run_for(run, CALM_US);
    uint32_t count = publish_all(run, probes); /* builds the trees */
    run_for(run, ARRIVES_US);
    check_outsiders(run, probes, count);
    take_one_down(run);
    run_for(run, GONE_US);
    uint64_t within_us = is_in_one_part(run) ? ARRIVES_US : ARRIVES_US + AUDITS_US;
    count = publish_all(run, probes);
    run_for(run, within_us);
    check_members(run, probes, count, within_us);
}

void fc_probe(struct fc_run *run)
{
    if (run->fleet.light || run->failure[0] != 0 || run->scenario->dishonest_count != 0)
        return;
    hub_links_await(run);
    fc_signing_await_gates(run);
    if (run->failure[0] != 0 || run->scenario->links.loss_ppm > LOSS_PPM_MAX)
        return;
    check_broadcast(run);
    if (run->failure[0] == 0)
        hub_links_await(run);
}
