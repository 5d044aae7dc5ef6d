/* Bootstrap lists: each is drawn without replacement from the initial nodes that are up and can be
 * dialled, so the number of dishonest peers in it has a hypergeometric distribution. If the
 * scenario names a class of bootstrap peers, the lists are drawn from its nodes instead. Those stay
 * on the lists when they are down, as they would in a published bootstrap file. */
#include "sim/run/bootstrap.h"

#include <stdlib.h>
#include <string.h>

#include "sim/light/light_join.h"
#include "sim/scenario/modules.h"

enum { DISHONEST, HONEST };

/* The state is needed if the scenario has bootstrap lists. Light nodes also need it to join during
 * the run. */
static bool is_needed(const struct fc_run *run)
{
    for (uint32_t i = 0; run->fleet.light && i < run->scenario->fault_count; i++)
        if (run->scenario->faults[i].kind == FC_FAULT_JOIN)
            return true;
    return fc_bootstrap_has_lists(&run->scenario->bootstrap);
}

static bool has_named_peers(const struct fc_run *run)
{
    return run->scenario->bootstrap.class_name[0] != 0;
}

static bool is_named_peer(const struct fc_run *run, uint32_t node)
{
    return has_named_peers(run) && node < run->fleet.nodes &&
           fc_classes_match(&run->classes, node, run->scenario->bootstrap.class_name);
}

static struct fc_peer_pool *pool_of(const struct fc_run *run, uint32_t node)
{
    return &run->bootstrap->pools[run->honest[node] ? HONEST : DISHONEST];
}

static void add_to_pool(struct fc_run *run, uint32_t node)
{
    struct fc_peer_pool *pool = pool_of(run, node);
    run->bootstrap->pool_index[node] = pool->count;
    pool->nodes[pool->count++] = node;
}

static enum fc_err allow_light_joining(struct fc_run *run)
{
    /* In a seeded start, the initial nodes already know each other and have the feeds' heads. */
    bool seeded = run->scenario->federation.start == FC_START_SEEDED;
    const struct fc_light_joining joining = {.members = seeded ? run->fleet.nodes : 0,
                                             .has_heads = seeded,
                                             .colluders = run->bootstrap->colluders,
                                             .colluder_count = run->bootstrap->colluder_count,
                                             .ctx = run,
                                             .reveals = fc_lie_light_reveals,
                                             .got_head = fc_eclipse_got_head};
    return fc_light_allow_joining(run->fleet.light, &joining);
}

enum fc_err fc_bootstrap_begin(struct fc_run *run)
{
    uint8_t seed[32] = {'b', 'o', 'o', 't'};
    if (!is_needed(run))
        return FC_OK;
    struct fc_bootstrap_run *state = calloc(1, sizeof *state);
    run->bootstrap = state;
    if (!state)
        return FC_E_NOMEM;
    fc_put_be64(seed + 8, run->scenario->seed);
    fc_rng_init(&state->rng, seed);

    /* `fleet.nodes` counts the initial nodes, and `total` includes those that join later. */
    state->pools[DISHONEST].nodes = calloc(run->fleet.nodes, sizeof(uint32_t));
    state->pools[HONEST].nodes = calloc(run->fleet.nodes, sizeof(uint32_t));
    state->pool_index = malloc(run->fleet.nodes * sizeof(uint32_t));
    state->colluders = calloc(run->fleet.nodes, sizeof(uint32_t));
    state->newcomer_of = malloc(run->total * sizeof(uint32_t));
    state->rows = calloc(run->total, sizeof *state->rows);
    state->newcomers = calloc(run->total, sizeof *state->newcomers);
    if (!state->pools[DISHONEST].nodes || !state->pools[HONEST].nodes || !state->pool_index ||
        !state->colluders || !state->newcomer_of || !state->rows || !state->newcomers)
        return FC_E_NOMEM;

    /* Fill both with FC_NUMBERS_NONE. */
    memset(state->pool_index, 0xff, run->fleet.nodes * sizeof(uint32_t));
    memset(state->newcomer_of, 0xff, run->total * sizeof(uint32_t));

    for (uint32_t i = 0; i < run->fleet.nodes; i++) {
        if (!run->honest[i] && run->liars[i].kind == FC_DISHONEST_ECLIPSE)
            state->colluders[state->colluder_count++] = i;
        if (is_named_peer(run, i))
            add_to_pool(run, i);
    }

    const struct fc_federation_spec *federation = &run->scenario->federation;
    state->links =
        federation->active ? federation->active : fc_module_view(federation->view)->active_default;
    state->first_publisher = FC_NUMBERS_NONE;
    if (federation->start == FC_START_JOIN)
        state->first_heads_us[0] = state->first_heads_us[1] = FC_ECLIPSE_NEVER;
    fc_network_observe_dials(
        fc_fleet_network(&run->fleet),
        &(struct fc_network_dial_observer){.ctx = run, .dialled = fc_eclipse_dialled});
    if (run->fleet.light)
        return allow_light_joining(run);
    return FC_OK;
}

void fc_bootstrap_finish(struct fc_run *run)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    if (!state)
        return;
    for (uint32_t i = 0; i < state->count; i++) {
        free(state->rows[i].peers);
        free(state->newcomers[i].peers);
        free(state->newcomers[i].wanted);
    }
    free(state->pools[DISHONEST].nodes);
    free(state->pools[HONEST].nodes);
    free(state->pool_index);
    free(state->colluders);
    free(state->newcomer_of);
    free(state->rows);
    free(state->newcomers);
    free(state);
    run->bootstrap = nullptr;
}

/* -- the pools -------------------------------------------------------------------------------- */

static void swap_in_pool(struct fc_bootstrap_run *state, struct fc_peer_pool *pool, uint32_t a,
                         uint32_t b)
{
    uint32_t first = pool->nodes[a], second = pool->nodes[b];
    pool->nodes[a] = second;
    pool->nodes[b] = first;
    state->pool_index[second] = a;
    state->pool_index[first] = b;
}

/* Handles a node's start or stop. Records when a newcomer first goes down, and keeps only running
 * nodes in the pools, unless the peers are named. */
void fc_bootstrap_life(struct fc_run *run, uint32_t node, bool up)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    if (!state)
        return;
    uint32_t index = state->newcomer_of[node];
    if (!up && index != FC_NUMBERS_NONE && state->newcomers[index].down_us == FC_ECLIPSE_NEVER)
        state->newcomers[index].down_us = fc_run_now_us(run);

    /* Only initial nodes that accept connections can be on a list. */
    if (has_named_peers(run) || node >= run->fleet.nodes || fc_fleet_dials_only(&run->fleet, node))
        return;
    struct fc_peer_pool *pool = pool_of(run, node);
    if (up && state->pool_index[node] == FC_NUMBERS_NONE) {
        add_to_pool(run, node);
    } else if (!up && state->pool_index[node] != FC_NUMBERS_NONE) {
        swap_in_pool(state, pool, state->pool_index[node], --pool->count);
        state->pool_index[node] = FC_NUMBERS_NONE;
    }
}

/* -- drawing ---------------------------------------------------------------------------------- */

/* Adds random peers to the row's list until it has `count`, or no candidate is left. `undrawn` is
 * indexed by DISHONEST and HONEST. The candidates are the first `undrawn[i]` nodes of pool i, so 0
 * excludes a pool. Each node that is drawn is swapped to just after the remaining candidates, so
 * that it cannot be drawn again. */
static void draw_peers(struct fc_run *run, uint32_t undrawn[2], uint32_t count,
                       struct fc_eclipse_row *row)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    while (row->peer_count < count && undrawn[DISHONEST] + undrawn[HONEST] != 0) {
        uint32_t at = (uint32_t)fc_rng_below(&state->rng, undrawn[DISHONEST] + undrawn[HONEST]);
        int side = at < undrawn[DISHONEST] ? DISHONEST : HONEST;
        if (side == HONEST)
            at -= undrawn[DISHONEST];
        uint32_t peer = state->pools[side].nodes[at];
        swap_in_pool(state, &state->pools[side], at, --undrawn[side]);
        if (run->left[peer])
            continue; /* its operator was revoked */
        row->peers[row->peer_count++] = peer;
        if (side == DISHONEST)
            row->dishonest_peers++;
    }
}

static void shuffle(struct fc_rng *rng, uint32_t *list, uint32_t count)
{
    for (uint32_t i = count; i > 1; i--) {
        uint32_t other = (uint32_t)fc_rng_below(rng, i), last = list[i - 1];
        list[i - 1] = list[other];
        list[other] = last;
    }
}

/* Draws a list of `count` peers. If there are too few dishonest nodes, honest ones take their
 * place, so that the newcomer can still join. Returns false if the list is shorter than the
 * scenario says, or has another number of dishonest peers. */
static bool draw_list(struct fc_run *run, uint32_t count, struct fc_eclipse_row *row)
{
    const struct fc_bootstrap_spec *spec = &run->scenario->bootstrap;
    const struct fc_peer_pool *pools = run->bootstrap->pools;
    /* The scenario may fix the number of either the honest or the dishonest peers. UINT32_MAX means
     * that it does not. If it fixes neither, the mix is left to chance. */
    uint32_t dishonest = spec->honest != UINT32_MAX ? count - spec->honest : spec->dishonest;
    /* Without bootstrap lists in the scenario, a newcomer gets one honest peer. */
    if (!fc_bootstrap_has_lists(spec))
        dishonest = 0;
    if (dishonest == UINT32_MAX) {
        draw_peers(run, (uint32_t[]){pools[DISHONEST].count, pools[HONEST].count}, count, row);
        return row->peer_count == count;
    }

    /* Draw the dishonest peers, fill up with honest ones, and mix the two. */
    draw_peers(run, (uint32_t[]){pools[DISHONEST].count, 0}, dishonest, row);
    draw_peers(run, (uint32_t[]){0, pools[HONEST].count}, count, row);
    shuffle(&run->bootstrap->rng, row->peers, row->peer_count);
    return row->peer_count == count && row->dishonest_peers == dishonest;
}

/* The newcomers are the nodes that are added during the run. If the initial nodes join one by one
 * with bootstrap lists, so are they, except the founder (node 0) and the named peers. */
static bool is_newcomer(const struct fc_run *run, uint32_t node)
{
    if (node >= run->fleet.nodes)
        return true;
    return run->scenario->federation.start == FC_START_JOIN &&
           fc_bootstrap_has_lists(&run->scenario->bootstrap) && node != 0 &&
           !is_named_peer(run, node);
}

static uint32_t list_length(const struct fc_run *run)
{
    const struct fc_peer_pool *pools = run->bootstrap->pools;
    if (run->scenario->bootstrap.peers != 0)
        return run->scenario->bootstrap.peers;
    if (has_named_peers(run))
        return pools[DISHONEST].count + pools[HONEST].count;
    return 1;
}

void fc_bootstrap_assign(struct fc_run *run, uint32_t node)
{
    struct fc_bootstrap_run *state = run->bootstrap;
    if (!state || !is_newcomer(run, node) || !run->honest[node] ||
        state->newcomer_of[node] != FC_NUMBERS_NONE)
        return;

    const uint32_t count = list_length(run);
    struct fc_eclipse_row *row = &state->rows[state->count];
    *row = (struct fc_eclipse_row){.node = node, .peers = calloc(count, sizeof *row->peers)};
    if (!row->peers)
        abort();
    if (!draw_list(run, count, row))
        state->irregular_lists++;
    if (row->peer_count == 0) /* nobody is up: it waits for the founder */
        row->peers[row->peer_count++] = 0;
    state->newcomer_of[node] = state->count++;
    fc_eclipse_watch(run, state->newcomer_of[node]);
    fc_fleet_bootstrap(&run->fleet, node, row->peers, row->peer_count);
}
