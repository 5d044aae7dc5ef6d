#include <stdlib.h>
#include <string.h>

#include "sim/output/rule.h"
#include "sim/results/priv.h"

static void set_bit(uint64_t *map, uint32_t index, bool on)
{
    uint64_t mask = (uint64_t)1 << index % 64;
    map[index / 64] = on ? map[index / 64] | mask : map[index / 64] & ~mask;
}

static bool allocate(struct fc_results *results)
{
    uint32_t nodes = results->config.nodes, feeds = results->config.feeds;
    results->words = (nodes + 63) / 64;
    results->nodes = calloc(nodes, sizeof *results->nodes);
    results->up_honest = calloc(results->words, sizeof(uint64_t));
    results->scratch = calloc(results->words, sizeof(uint64_t));
    results->feed_newest = malloc((feeds + 1) * sizeof(uint32_t));
    results->feed_open = malloc((feeds + 1) * sizeof(uint32_t));
    results->feed_host = malloc((feeds + 1) * sizeof(uint32_t));
    results->to_each = calloc(1, sizeof *results->to_each);
    if (!results->nodes || !results->up_honest || !results->scratch || !results->feed_newest ||
        !results->feed_open || !results->feed_host || !results->to_each)
        return false;
    memset(results->feed_newest, 0xff, (feeds + 1) * sizeof(uint32_t));
    memset(results->feed_open, 0xff, (feeds + 1) * sizeof(uint32_t));
    memset(results->feed_host, 0xff, (feeds + 1) * sizeof(uint32_t));
    for (uint32_t i = 0; i < nodes; i++)
        results->nodes[i].latitude_udeg = results->nodes[i].longitude_udeg = FC_RESULTS_NOWHERE;
    for (uint32_t i = results->config.seeded; i < nodes; i++)
        results->nodes[i].joined_us = UINT64_MAX;
    return true;
}

enum fc_err fc_results_create(const struct fc_results_config *config, struct fc_results **out)
{
    enum { SECOND_US = 1000000 };
    if (config->nodes == 0 || config->nodes > FC_RESULTS_NODES_MAX ||
        config->feeds > FC_RESULTS_NODES_MAX)
        return FC_E_ARG;
    struct fc_results *results = calloc(1, sizeof *results);
    if (!results)
        return FC_E_NOMEM;
    results->config = *config;
    results->config.events_path = NULL;
    if (config->interval_us == 0) {
        uint64_t part_us = config->run_us / 600;
        results->config.interval_us = part_us > SECOND_US ? part_us : SECOND_US;
    }
    if (config->behind_us == 0)
        results->config.behind_us = SECOND_US;
    results->fastest = results->slowest = FC_RESULTS_NONE;
    results->sample_stride = 1;
    results->starting = config->startup;
    enum fc_err err = allocate(results) ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && config->events_path &&
        fc_output_log_open(config->events_path, fc_sim_output_rule("run --events"), false,
                           &results->events) != FC_OK)
        err = FC_E_IO;
    if (err != FC_OK) {
        fc_results_destroy(results);
        return err;
    }
    *out = results;
    return FC_OK;
}

static void land(struct fc_result_flight *flight)
{
    free(flight->wanted);
    free(flight->have);
    free(flight->pushed);
    free(flight->hops);
    flight->wanted = flight->have = flight->pushed = NULL;
    flight->hops = NULL;
}

void fc_results_destroy(struct fc_results *results)
{
    if (!results)
        return;
    (void)!fc_output_log_close(&results->events, false);
    for (uint32_t i = 0; results->nodes && i < results->config.nodes; i++)
        free(results->nodes[i].name);
    for (uint32_t i = 0; i < results->delta_count; i++) {
        land(&results->deltas[i].flight);
        free(results->deltas[i].flight.arrivals);
    }
    free(results->nodes);
    free(results->up_honest);
    free(results->scratch);
    free(results->deltas);
    free(results->feed_newest);
    free(results->feed_open);
    free(results->feed_host);
    free(results->freshness.rows);
    free(results->open);
    free(results->to_each);
    for (uint32_t i = 0; i < results->class_count; i++)
        free(results->classes[i]);
    free(results->intervals);
    free(results->changes);
    free(results->faults);
    free(results->recoveries.list);
    fc_periods_finish(&results->periods);
    free(results->recount.events);
    free(results->catch_ups);
    free(results->links);
    fc_hash_map_finish(&results->pairs);
    free(results);
}

/* -- nodes ------------------------------------------------------------------------------------ */

static void take_part(struct fc_results *results, struct fc_result_node *node)
{
    results->here_count += !node->here;
    node->here = true;
}

void fc_results_site(struct fc_results *results, uint32_t node, const char *site)
{
    results->nodes[node].site = site;
}

void fc_results_node(struct fc_results *results, uint32_t node, const char *name,
                     const char *country, int32_t latitude_udeg, int32_t longitude_udeg)
{
    struct fc_result_node *it = &results->nodes[node];
    free(it->name);
    it->name = name ? strdup(name) : NULL;
    if (name && !it->name)
        results->failed = true;
    snprintf(it->country, sizeof it->country, "%s", country ? country : "");
    it->latitude_udeg = latitude_udeg;
    it->longitude_udeg = longitude_udeg;
    take_part(results, it);
}

const char *fc_results_name(const struct fc_results *results, uint32_t node)
{
    return node < results->config.nodes ? results->nodes[node].name : NULL;
}

/* It is wanted no more for what it does not have. */
static void wait_no_more(struct fc_results *results, uint32_t node)
{
    for (uint32_t i = results->open_count; i-- > 0;) { /* one that closes makes way for a later */
        struct fc_result_delta *delta = &results->deltas[results->open[i]];
        if (fc_results_lacks(delta, node)) {
            set_bit(delta->flight.wanted, node, false);
            delta->wanted--;
        }
        if (delta->reached == delta->wanted)
            fc_results_close(results, results->open[i]);
    }
}

void fc_results_up(struct fc_results *results, uint64_t at_us, uint32_t node, bool up)
{
    struct fc_result_node *it = &results->nodes[node];
    fc_results_clock(results, at_us);
    if (it->up == up)
        return;
    it->up = up;
    it->catch_up = 0;
    if (up && it->joined_us == UINT64_MAX)
        it->joined_us = at_us;
    if (up) {
        fc_catch_up_begin(results, at_us, node, !it->known);
        it->up_since_us = at_us;
        it->start_number = ++results->start_count;
    } else {
        fc_recovery_excuse_node(results, at_us, node);
    }
    it->known = true;
    take_part(results, it);
    results->up_count = up ? results->up_count + 1 : results->up_count - 1;
    set_bit(results->up_honest, node, up && !it->dishonest && !it->left);
    if (!up && results->config.no_catch_up)
        wait_no_more(results, node);
}

uint64_t fc_results_joined_us(const struct fc_results *results, uint32_t node)
{
    return results->nodes[node].joined_us;
}

void fc_results_dishonest(struct fc_results *results, uint32_t node)
{
    results->nodes[node].dishonest = true;
    set_bit(results->up_honest, node, false);
}

void fc_results_leave(struct fc_results *results, uint64_t at_us, uint32_t node)
{
    fc_results_clock(results, at_us);
    fc_recovery_excuse_node(results, at_us, node);
    results->nodes[node].left = true;
    set_bit(results->up_honest, node, false);
    results->nodes[node].catch_up = 0;
    for (uint32_t i = results->open_count; i-- > 0;) {
        struct fc_result_delta *delta = &results->deltas[results->open[i]];
        if (delta->node != node)
            continue;
        fc_catch_up_waive(results, at_us, results->open[i]);
        fc_recovery_excuse_delta(results, at_us, delta);
        delta->wanted = delta->reached;
        fc_results_close(results, results->open[i]);
    }
    wait_no_more(results, node);
}

/* -- traffic ---------------------------------------------------------------------------------- */

static struct fc_result_interval *interval_of(struct fc_results *results, uint64_t at_us)
{
    fc_results_clock(results, at_us);
    if (!fc_results_room(results, &results->intervals, &results->interval_cap,
                         results->interval_now, sizeof *results->intervals))
        return NULL;
    if (results->interval_count <= results->interval_now)
        results->interval_count = results->interval_now + 1;
    return &results->intervals[results->interval_now];
}

void fc_results_message(struct fc_results *results, uint64_t at_us, uint32_t from, uint32_t to,
                        enum fc_traffic traffic, uint8_t kind, uint64_t bytes)
{
    struct fc_result_interval *interval = interval_of(results, at_us);
    if (!interval)
        return;
    interval->bytes[traffic] += bytes;
    results->recoveries.unshared_bytes += (int64_t)bytes;
    if (traffic == FC_TRAFFIC_SYNC && fc_catch_up_of(results, to))
        fc_catch_up_of(results, to)->received_bytes += bytes;
    if (traffic == FC_TRAFFIC_SYNC && fc_catch_up_of(results, from))
        fc_catch_up_of(results, from)->sent_bytes += bytes;
    if (at_us < results->config.measure_us)
        return;
    results->bytes_measured[traffic] += bytes;
    results->nodes[from].bytes_out[traffic] += bytes;
    results->nodes[to].bytes_in[traffic] += bytes;
    fc_message_kinds_add(results, from, to, traffic, kind, bytes);
    if (traffic == FC_TRAFFIC_CONTROL)
        results->control_measured++;
}

static void count_pair(struct fc_results *results, uint32_t from, uint32_t to)
{
    const uint32_t pair[] = {from, to};
    const struct fc_span key = fc_span(pair, sizeof pair);
    uint64_t first = 1, *payloads = fc_hash_map_get(&results->pairs, key);
    if (payloads)
        ++*payloads;
    else if (results->pairs.table.count >= FC_RESULTS_LINKS_MAX / 4 * 3)
        results->overflows.pairs++;
    else if (from != to)
        results->failed |= fc_hash_map_add(&results->pairs, key, &first, sizeof first) != FC_OK;
}

uint64_t fc_results_payloads_of(const struct fc_results *results, uint32_t from, uint32_t to)
{
    const uint32_t pair[] = {from, to};
    const uint64_t *payloads = fc_hash_map_get(&results->pairs, fc_span(pair, sizeof pair));
    return payloads ? *payloads : 0;
}

void fc_results_payload(struct fc_results *results, uint64_t at_us, uint32_t from, uint32_t to,
                        uint32_t feed, uint64_t version)
{
    struct fc_result_interval *interval = interval_of(results, at_us);
    uint32_t at = feed < results->config.feeds ? results->feed_newest[feed] : FC_RESULTS_NONE;
    while (at != FC_RESULTS_NONE && results->deltas[at].version > version)
        at = results->deltas[at].older;
    if (!interval || at == FC_RESULTS_NONE || results->deltas[at].version != version)
        return;
    struct fc_result_delta *delta = &results->deltas[at];
    bool held = !delta->flight.have || fc_bitmap_has(delta->flight.have, to);
    delta->payloads++;
    delta->newcomer_payloads += at < results->nodes[to].backlog;
    if (!held && delta->flight.pushed)
        set_bit(delta->flight.pushed, to, true);
    interval->payloads++;
    if (delta->measured)
        count_pair(results, from, to);
    if (!held)
        return;
    delta->duplicates++;
    interval->duplicates++;
    results->nodes[to].duplicates += delta->measured;
}

/* -- deltas ----------------------------------------------------------------------------------- */

static bool take_off(struct fc_results *results, struct fc_result_delta *delta)
{
    struct fc_result_flight *flight = &delta->flight;
    uint32_t nodes = results->config.nodes;
    flight->wanted = calloc(results->words, sizeof(uint64_t));
    flight->have = calloc(results->words, sizeof(uint64_t));
    flight->pushed = calloc(results->words, sizeof(uint64_t));
    flight->hops = malloc(nodes * sizeof *flight->hops);
    if (!flight->wanted || !flight->have || !flight->pushed || !flight->hops) {
        land(flight);
        results->failed = true;
        return false;
    }
    memset(flight->hops, 0xff, nodes * sizeof *flight->hops); /* FC_HOPS_UNKNOWN */
    for (uint32_t i = 0; i < nodes; i++) {
        const struct fc_result_node *node = &results->nodes[i];
        bool can_have = results->config.no_catch_up ? node->up : node->known;
        if (!can_have || node->dishonest || node->left || i == delta->node)
            continue;
        set_bit(flight->wanted, i, true);
        delta->wanted++;
    }
    set_bit(flight->have, delta->node, true);
    flight->hops[delta->node] = 0;
    return true;
}

void fc_results_startup_ends(struct fc_results *results, uint64_t at_us)
{
    results->starting = false;
    results->startup_us = at_us;
}

/* Discards the latencies of start-up, which were kept in case no other delta would follow. */
static void begin_steady_state(struct fc_results *results)
{
    results->steady = true;
    memset(results->to_each, 0, sizeof *results->to_each);
    for (uint32_t i = 0; i < results->class_count; i++)
        memset(&results->classes[i]->latency, 0, sizeof results->classes[i]->latency);
    fc_periods_clear(&results->periods);
    results->fastest = results->slowest = FC_RESULTS_NONE;
    results->sample_count = results->closed_count = 0;
    results->sample_stride = 1;
}

/* A tree that was built during start-up lacks the nodes that had no link yet. The feed's next delta
 * waits for its repair, however much later it is published. */
static void follow_startup(const struct fc_results *results, struct fc_result_delta *delta)
{
    if (!results->config.trees || delta->startup || delta->older == FC_RESULTS_NONE)
        return;
    const struct fc_result_delta *older = &results->deltas[delta->older];
    if (older->startup || older->since_startup > 0)
        delta->since_startup = older->since_startup + 1;
    delta->startup = delta->since_startup == 1;
}

void fc_results_feed(struct fc_results *results, uint32_t feed, uint32_t node)
{
    results->feed_host[feed] = node;
}

static void set_sizes(struct fc_result_delta *delta, const struct fc_results_delta *given)
{
    delta->bytes = delta->packed_bytes = delta->fetched_bytes = given->bytes;
    if (given->packed_bytes != 0)
        delta->packed_bytes = given->packed_bytes;
    if (given->fetched_bytes != 0)
        delta->fetched_bytes = given->fetched_bytes;
}

uint32_t fc_results_preload(struct fc_results *results, const struct fc_results_delta *given)
{
    if (!fc_results_room(results, &results->deltas, &results->delta_cap, results->delta_count,
                         sizeof *results->deltas))
        return FC_RESULTS_NONE;
    results->deltas[results->delta_count] = (struct fc_result_delta){.node = given->node,
                                                                     .feed = given->feed,
                                                                     .version = given->version,
                                                                     .preloaded = true,
                                                                     .older = FC_RESULTS_NONE};
    set_sizes(&results->deltas[results->delta_count], given);
    results->feed_newest[given->feed] = results->delta_count;
    return results->delta_count++;
}

uint32_t fc_results_publish(struct fc_results *results, uint64_t at_us,
                            const struct fc_results_delta *given)
{
    struct fc_result_interval *interval = interval_of(results, at_us);
    if (!interval || given->feed >= results->config.feeds ||
        !fc_results_room(results, &results->deltas, &results->delta_cap, results->delta_count,
                         sizeof *results->deltas) ||
        !fc_results_room(results, &results->open, &results->open_cap, results->open_count,
                         sizeof *results->open))
        return FC_RESULTS_NONE;
    uint32_t index = results->delta_count;
    struct fc_result_delta *delta = &results->deltas[index];
    *delta = (struct fc_result_delta){.node = given->node,
                                      .feed = given->feed,
                                      .version = given->version,
                                      .farthest_direct_us = given->farthest_direct_us,
                                      .at_us = at_us,
                                      .measured = at_us >= results->config.measure_us,
                                      .startup = results->starting,
                                      .older = results->feed_newest[given->feed],
                                      .open_older = results->feed_open[given->feed],
                                      .open_newer = FC_RESULTS_NONE,
                                      .open_index = results->open_count};
    set_sizes(delta, given);
    if (!take_off(results, delta))
        return FC_RESULTS_NONE;
    if (delta->measured)
        delta->period = fc_periods_current(results);
    fc_results_feed(results, given->feed, given->node);
    follow_startup(results, delta);
    if (delta->measured && !delta->startup && !results->steady)
        begin_steady_state(results);
    results->delta_count++;
    interval->published++;
    results->feed_newest[given->feed] = results->feed_open[given->feed] = index;
    if (delta->open_older != FC_RESULTS_NONE)
        results->deltas[delta->open_older].open_newer = index;
    results->open[results->open_count++] = index;
    if (delta->wanted == 0)
        fc_results_close(results, index);
    return index;
}

static uint16_t count_hop(struct fc_results *results, struct fc_result_flight *flight,
                          uint32_t node, uint32_t from)
{
    uint16_t hops = from != FC_RESULTS_NONE ? flight->hops[from] : FC_HOPS_UNKNOWN;
    results->overflows.hops += hops == FC_HOPS_MAX;
    if (hops < FC_HOPS_MAX)
        hops++;
    return flight->hops[node] = hops;
}

static void arrive(struct fc_results *results, struct fc_result_delta *delta, uint32_t node,
                   uint32_t from, uint64_t at_us)
{
    struct fc_result_flight *flight = &delta->flight;
    uint32_t index = (uint32_t)(delta - results->deltas);
    uint16_t hops = flight->hops ? count_hop(results, flight, node, from) : FC_HOPS_UNKNOWN;
    set_bit(flight->have, node, true);
    if (!fc_bitmap_has(flight->wanted, node))
        return;
    delta->reached++;
    results->nodes[node].delivered += delta->measured;
    uint64_t bytes = fc_floor_on_delivery(results, at_us, delta, node);
    fc_recovery_on_delivery(results, at_us, delta, node, bytes);
    fc_catch_up_advance(results, at_us, node, index);
    if (index < results->nodes[node].backlog) {
        delta->newcomers++;
        if (delta->measured)
            fc_results_class_arrival(results, node, false, 0);
        return;
    }
    if (!fc_results_room(results, &flight->arrivals, &flight->arrival_cap, delta->arrivals,
                         sizeof *flight->arrivals))
        return;
    uint64_t after_us = at_us - delta->at_us;
    bool timed = results->nodes[node].up && results->nodes[node].up_since_us <= delta->at_us;
    flight->arrivals[delta->arrivals++] =
        (struct fc_result_arrival){node, from, after_us & ((UINT64_C(1) << 47) - 1), hops, timed};
    if (hops != FC_HOPS_UNKNOWN) {
        delta->hops_known++;
        delta->hops_sum += hops;
        if (hops > delta->hops_max)
            delta->hops_max = hops;
    }
    if (delta->measured)
        fc_results_class_arrival(results, node, timed && fc_results_is_steady(results, delta),
                                 after_us);
    if (!timed)
        return;
    delta->timed++;
    if (!fc_results_is_steady(results, delta))
        return;
    fc_histogram_add(results->to_each, after_us);
    fc_periods_add(results, delta->period, node, after_us);
}

void fc_results_deliver(struct fc_results *results, uint64_t at_us, uint32_t node, uint32_t from,
                        uint32_t feed, uint64_t version)
{
    struct fc_result_interval *interval = interval_of(results, at_us);
    uint32_t at = feed < results->config.feeds ? results->feed_open[feed] : FC_RESULTS_NONE;
    while (interval && at != FC_RESULTS_NONE) {
        struct fc_result_delta *delta = &results->deltas[at];
        uint32_t index = at;
        at = delta->open_older;
        if (delta->version > version)
            continue;
        if (fc_bitmap_has(delta->flight.have, node) ||
            (results->config.no_catch_up && delta->version < version))
            break;
        uint32_t reached = delta->reached;
        arrive(results, delta, node, delta->version == version ? from : FC_RESULTS_NONE, at_us);
        if (delta->reached == reached)
            continue;
        interval->delivered++;
        if (delta->reached == delta->wanted)
            fc_results_close(results, index);
    }
}

/* Whether a delta's arrivals are worth keeping: it is the fastest or slowest so far, or one of a
 * few in even steps. What it takes the place of is let go. */
static void let_go(struct fc_results *results, uint32_t index)
{
    if (index == FC_RESULTS_NONE || index == results->fastest || index == results->slowest)
        return;
    for (uint32_t i = 0; i < results->sample_count; i++)
        if (results->samples[i] == index)
            return;
    free(results->deltas[index].flight.arrivals);
    results->deltas[index].flight.arrivals = NULL;
}

static void thin_samples(struct fc_results *results)
{
    uint32_t old[FC_SAMPLES_MAX];
    memcpy(old, results->samples, sizeof old);
    results->sample_count = FC_SAMPLES_MAX / 2;
    for (uint32_t i = 0; i < results->sample_count; i++)
        results->samples[i] = old[2 * i];
    for (uint32_t i = 0; i < results->sample_count; i++)
        let_go(results, old[2 * i + 1]);
    results->sample_stride *= 2;
}

static void consider(struct fc_results *results, uint32_t index)
{
    const struct fc_result_delta *delta = &results->deltas[index];
    uint32_t fastest = results->fastest, slowest = results->slowest;
    if (!fc_results_is_steady(results, delta) || delta->timed == 0) {
        let_go(results, index);
        return;
    }
    if (fastest == FC_RESULTS_NONE || delta->last_us < results->deltas[fastest].last_us)
        results->fastest = index;
    if (slowest == FC_RESULTS_NONE || delta->last_us > results->deltas[slowest].last_us)
        results->slowest = index;
    if (results->closed_count++ % results->sample_stride == 0) {
        if (results->sample_count == FC_SAMPLES_MAX)
            thin_samples(results);
        results->samples[results->sample_count++] = index;
    }
    let_go(results, fastest);
    let_go(results, slowest);
    let_go(results, index);
}

static uint64_t timed_at(const struct fc_result_delta *delta, double share)
{
    double exact = share * delta->timed;
    uint32_t rank = (uint32_t)exact + ((double)(uint32_t)exact < exact), seen = 0;
    for (uint32_t i = 0; i < delta->arrivals; i++)
        if (delta->flight.arrivals[i].timed && ++seen >= rank)
            return delta->flight.arrivals[i].after_us;
    return 0;
}

void fc_results_close(struct fc_results *results, uint32_t index)
{
    struct fc_result_delta *delta = &results->deltas[index];
    uint32_t last = results->open[--results->open_count];
    results->open[delta->open_index] = last;
    results->deltas[last].open_index = delta->open_index;
    if (delta->open_older != FC_RESULTS_NONE)
        results->deltas[delta->open_older].open_newer = delta->open_newer;
    if (delta->open_newer != FC_RESULTS_NONE)
        results->deltas[delta->open_newer].open_older = delta->open_older;
    else
        results->feed_open[delta->feed] = delta->open_older;
    land(&delta->flight);
    if (delta->reopened)
        return;
    delta->p50_us = timed_at(delta, 0.5);
    delta->p95_us = timed_at(delta, 0.95);
    delta->p99_us = timed_at(delta, 0.99);
    delta->last_us = timed_at(delta, 1);
    consider(results, index);
}
