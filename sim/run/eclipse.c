/* Decides whether newcomers are eclipsed. A newcomer is eclipsed if it gets no honest head within
 * `bootstrap.eclipsed_after`. An honest head is a head of another, honest node's feed that is at
 * least as new as that feed was when the newcomer joined: stale heads do not count.
 *
 * Apart from that verdict, a newcomer may be "cut off", which exempts it from the run's invariants.
 * That is so if it was `exposed` (a peer on its list was dishonest or cut off) and is not yet
 * `informed` of the honest nodes, or if it was `captured` (at the end, no path of honest links led
 * to it).
 *
 * `run->fleet.world` is set in a run of full nodes, and `run->fleet.light` in one of light
 * nodes. */
#include <stdlib.h>

#include "sim/light/light_join.h"
#include "sim/run/bootstrap.h"

bool fc_eclipse_is_cut_off(struct fc_run *run, uint32_t node)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    struct fc_participant founder;
    if (!state || node >= run->total || state->newcomer_of[node] == FC_NUMBERS_NONE)
        return false;
    struct fc_newcomer *newcomer = &state->newcomers[state->newcomer_of[node]];
    if (newcomer->captured)
        return true;
    if (!newcomer->exposed || newcomer->informed)
        return false;

    /* Check whether the newcomer has learned of the honest nodes by now, and remember it if so. A
     * full node has if its ledger has the founder, node 0, which is always honest. */
    if (run->fleet.light) {
        newcomer->informed = fc_light_knowledge(run->fleet.light, node) & FC_KNOWS_REGISTRY;
    } else if (fc_fleet_is_up(&run->fleet, node)) {
        const struct fc_ledger *ledger =
            fc_replica_ledger(fc_world_replica(run->fleet.world, node));
        struct fc_hash id = fc_world_participant(run->fleet.world, 0);
        newcomer->informed = fc_ledger_participant(ledger, &id, &founder) == FC_OK;
    }
    return !newcomer->informed;
}

/* Sets `reached` for each node to which a path of honest nodes leads from an established honest
 * node. This is a breadth-first search. `queue` and `peers` are scratch arrays with an element for
 * each node. */
static void find_reached(const struct fc_run *run, uint32_t *queue, uint32_t *peers, bool *reached)
{
    uint32_t total = fc_fleet_count(&run->fleet), count = 0;
    for (uint32_t i = 0; i < total; i++) {
        reached[i] = run->honest[i] && run->bootstrap->newcomer_of[i] == FC_NUMBERS_NONE &&
                     fc_fleet_is_up(&run->fleet, i);
        if (reached[i])
            queue[count++] = i;
    }
    for (uint32_t next = 0; next < count; next++) {
        uint32_t degree = fc_fleet_neighbours(&run->fleet, queue[next], peers, total);
        for (uint32_t i = 0; i < degree && i < total; i++) {
            if (peers[i] >= total || reached[peers[i]] || !run->honest[peers[i]])
                continue;
            reached[peers[i]] = true;
            queue[count++] = peers[i];
        }
    }
}

bool fc_eclipse_find_captured(struct fc_run *run)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    uint32_t total = fc_fleet_count(&run->fleet), captured = 0;
    if (!state || state->colluder_count == 0)
        return false;

    uint32_t *scratch = malloc(2 * (size_t)total * sizeof *scratch);
    bool *reached = malloc(total * sizeof *reached);
    if (!scratch || !reached)
        abort();
    find_reached(run, scratch, scratch + total, reached);
    for (uint32_t i = 0; i < state->count; i++) {
        uint32_t node = state->rows[i].node;
        if (reached[node] || !fc_fleet_is_up(&run->fleet, node) || fc_eclipse_is_cut_off(run, node))
            continue;
        state->newcomers[i].captured = true;
        captured++;
    }
    free(scratch);
    free(reached);

    fc_warn(&run->warnings, "eclipse-later", captured,
            "a newcomer learned of the honest nodes, but at the end no path of honest links led to "
            "it; it does not count as eclipsed if it got an honest head in time");
    return captured != 0;
}

/* Whether a feed's heads count as honest. Its host, the node that publishes it, must be honest and
 * not cut off. Otherwise newcomers that are cut off together would free each other with their own
 * heads. */
static bool is_honest_feed(struct fc_run *run, uint32_t feed)
{
    uint32_t host = fc_fleet_host(&run->fleet, feed);
    return fc_work_has_feed(run, feed) && run->honest[host] && !fc_eclipse_is_cut_off(run, host);
}

/* Records the current version of each honest feed, which the newcomer has to reach. Its own feeds
 * and those of revoked participants (`left`) are skipped. In a seeded start, a feed that has not
 * published during the run is at version 1.1. */
static void list_wanted_heads(struct fc_run *run, uint32_t node, struct fc_newcomer *newcomer)
{
    bool seeded = run->scenario->federation.start == FC_START_SEEDED;
    newcomer->wanted = calloc(run->total, sizeof *newcomer->wanted);
    if (!newcomer->wanted)
        abort();
    for (uint32_t feed = 0; feed < run->total; feed++) {
        fc_version version = run->feeds[feed].acknowledged;
        if (fc_fleet_host(&run->fleet, feed) == node || run->left[feed] ||
            !is_honest_feed(run, feed))
            continue;
        if (version == 0 && seeded && feed < run->fleet.feeds)
            version = fc_version_make(1, 1);
        newcomer->wanted[feed] = version;
        if (newcomer->wanted[feed] != 0)
            newcomer->wanted_count++;
    }
}

/* A peer that was revoked, or is cut off itself, cannot lead a newcomer to the honest nodes. */
static bool is_honest_peer(struct fc_run *run, uint32_t peer)
{
    return run->honest[peer] && !run->left[peer] && !fc_eclipse_is_cut_off(run, peer);
}

static void watch_peers(struct fc_run *run, const struct fc_eclipse_row *row,
                        struct fc_newcomer *newcomer)
{
    newcomer->peers = calloc(row->peer_count, sizeof *newcomer->peers);
    if (!newcomer->peers)
        abort();
    for (uint32_t i = 0; i < row->peer_count; i++) {
        const uint32_t peer = row->peers[i];
        newcomer->peers[i] = (struct fc_listed_peer){
            .was_available = is_honest_peer(run, peer) && fc_fleet_is_awake(&run->fleet, peer) &&
                             fc_network_has_route(fc_fleet_network(&run->fleet), row->node, peer),
            .dialled_us = FC_ECLIPSE_NEVER,
            .reached_us = FC_ECLIPSE_NEVER};
    }
}

void fc_eclipse_dialled(void *ctx, uint32_t from, uint32_t to, bool has_arrived)
{
    struct fc_run *run = ctx;
    const uint32_t index = run->bootstrap->newcomer_of[from];
    if (index == FC_NUMBERS_NONE)
        return;
    const struct fc_eclipse_row *row = &run->bootstrap->rows[index];
    for (uint32_t i = 0; i < row->peer_count; i++) {
        struct fc_listed_peer *peer = &run->bootstrap->newcomers[index].peers[i];
        if (row->peers[i] != to)
            continue;
        if (peer->dialled_us == FC_ECLIPSE_NEVER)
            peer->dialled_us = fc_run_now_us(run);
        if (has_arrived && peer->reached_us == FC_ECLIPSE_NEVER && is_honest_peer(run, to))
            peer->reached_us = fc_run_now_us(run);
    }
}

void fc_eclipse_watch(struct fc_run *run, uint32_t index)
{
    struct fc_eclipse_row *row = &run->bootstrap->rows[index];
    struct fc_newcomer *newcomer = &run->bootstrap->newcomers[index];
    row->joined_us = fc_run_now_us(run);
    row->first_head_us = row->all_heads_us = newcomer->down_us = FC_ECLIPSE_NEVER;
    newcomer->exposed = row->dishonest_peers != 0;
    for (uint32_t i = 0; i < row->peer_count && !newcomer->exposed; i++)
        newcomer->exposed = fc_eclipse_is_cut_off(run, row->peers[i]);
    watch_peers(run, row, newcomer);
    if (run->fleet.world)
        list_wanted_heads(run, row->node, newcomer);
}

void fc_eclipse_got_head(void *ctx, uint32_t node)
{
    struct fc_run *run = ctx;
    uint32_t index = run->bootstrap->newcomer_of[node];
    if (index != FC_NUMBERS_NONE && run->bootstrap->rows[index].first_head_us == FC_ECLIPSE_NEVER)
        run->bootstrap->rows[index].first_head_us = fc_run_now_us(run);
}

/* Records the first publication of each of the first two honest publishers, for set_verdict. */
static void record_publication(struct fc_bootstrap_run *state, uint32_t node, uint64_t now_us)
{
    if (state->first_heads_us[0] == FC_ECLIPSE_NEVER) {
        state->first_heads_us[0] = now_us;
        state->first_publisher = node;
    } else if (state->first_heads_us[1] == FC_ECLIPSE_NEVER && node != state->first_publisher) {
        state->first_heads_us[1] = now_us;
    }
}

/* Handles a head of an honest feed that newcomer `index` has accepted. A head older than
 * `wanted[feed]` is stale, and is ignored. Any other head ends the wait for a first head, and is
 * crossed off in `wanted`. When the last wanted feed is crossed off, the newcomer has all heads. */
static void on_full_node_accepted(struct fc_run *run, uint32_t index, uint32_t feed,
                                  fc_version version)
{
    struct fc_eclipse_row *row = &run->bootstrap->rows[index];
    struct fc_newcomer *newcomer = &run->bootstrap->newcomers[index];
    if (!newcomer->wanted || version < newcomer->wanted[feed])
        return;
    newcomer->informed = true;
    fc_eclipse_got_head(run, row->node);
    if (newcomer->wanted[feed] != 0 && --newcomer->wanted_count == 0)
        row->all_heads_us = fc_run_now_us(run);
    newcomer->wanted[feed] = 0;
    if (newcomer->wanted_count == 0) {
        free(newcomer->wanted);
        newcomer->wanted = nullptr;
    }
}

void fc_eclipse_accepted(struct fc_run *run, uint32_t node, uint32_t feed, fc_version version)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    if (!state || !is_honest_feed(run, feed))
        return;
    bool is_own_feed = fc_fleet_host(&run->fleet, feed) == node;
    if (is_own_feed)
        record_publication(state, node, fc_run_now_us(run));
    bool is_newcomer = state->newcomer_of[node] != FC_NUMBERS_NONE;
    if (is_own_feed && is_newcomer)
        return; /* its own head does not count */
    /* A light node tracks only whether it knows some honest head, and reports that through
     * fc_eclipse_got_head. */
    if (run->fleet.light)
        fc_light_learn(run->fleet.light, node, FC_KNOWS_HEAD);
    else if (is_newcomer)
        on_full_node_accepted(run, state->newcomer_of[node], feed, version);
}

/* -- verdicts --------------------------------------------------------------------------------- */

/* Whether a newcomer got a verdict, or why not. */
enum reason { JUDGED, NO_HEAD, TOO_SHORT, WENT_DOWN, REASONS };

/* Whether the newcomer reached an honest peer in time, or left an available one untried. The second
 * counts too, or a protocol that ignores most of its list would never be at fault. */
static bool had_honest_peer(const struct fc_bootstrap_run *state, uint32_t index, uint64_t due_us)
{
    for (uint32_t i = 0; i < state->rows[index].peer_count; i++) {
        const struct fc_listed_peer *peer = &state->newcomers[index].peers[i];
        if (peer->reached_us < due_us || (peer->was_available && peer->dialled_us >= due_us))
            return true;
    }
    return false;
}

/* Decides whether a newcomer was eclipsed, and sets `*due_us` to the end of the period in which it
 * had to get an honest head. A newcomer is judged only if its whole period was observed, even if it
 * got a head early: counting the early successes alone would bias the share. */
static enum reason set_verdict(struct fc_run *run, uint32_t index, uint64_t *due_us)
{
    const struct fc_bootstrap_run *state = run->bootstrap;
    struct fc_eclipse_row *row = &state->rows[index];
    /* The period starts once the newcomer has joined and another node has an honest head. For the
     * node that published first, that is when a second one published. */
    uint64_t heads_us = state->first_heads_us[row->node == state->first_publisher ? 1 : 0];
    if (heads_us == FC_ECLIPSE_NEVER)
        return NO_HEAD;
    *due_us = (heads_us > row->joined_us ? heads_us : row->joined_us) +
              run->scenario->bootstrap.eclipsed_after_us;
    if (*due_us > run->scenario->run_us || *due_us > fc_run_now_us(run))
        return TOO_SHORT;
    if (state->newcomers[index].down_us < *due_us)
        return WENT_DOWN;
    row->verdict = row->first_head_us <= *due_us ? FC_ECLIPSE_NO : FC_ECLIPSE_YES;
    row->had_honest_peer = had_honest_peer(state, index, *due_us);
    return JUDGED;
}

void fc_eclipse_conclude(struct fc_run *run, struct fc_summary *summary)
{
    const struct fc_bootstrap_run *state = run->bootstrap;
    uint32_t counts[REASONS] = {};
    uint64_t last_us = 0;
    if (!state || !fc_bootstrap_has_lists(&run->scenario->bootstrap))
        return;
    for (uint32_t i = 0; i < state->count; i++) {
        uint64_t due_us = 0;
        counts[set_verdict(run, i, &due_us)]++;
        if (due_us > last_us)
            last_us = due_us;
    }
    fc_results_eclipse(run->results, state->rows, state->count, summary);

    fc_warn(&run->warnings, "eclipse-too-short", counts[TOO_SHORT],
            "the run is too short to judge whether a newcomer is eclipsed; to judge all, it must "
            "last at least %llu s (run.for)",
            (unsigned long long)((last_us + 999999) / 1000000));
    fc_warn(&run->warnings, "eclipse-no-head", counts[NO_HEAD],
            "cannot judge whether a newcomer is eclipsed, because no honest head was published, "
            "except by itself or by nodes that were cut off too; publish more (workload)");
    fc_warn(&run->warnings, "eclipse-went-down", counts[WENT_DOWN],
            "cannot judge whether a newcomer is eclipsed, because it went down before "
            "bootstrap.eclipsed_after had passed");
    fc_warn(
        &run->warnings, "bootstrap-list", state->irregular_lists,
        "a bootstrap list has fewer peers, or fewer dishonest ones, than the scenario asks for, "
        "because too few such nodes were reachable; bootstrap.csv has the lists");
}
