/* Several events can share a microsecond, so "before" and "after" go by an event's position in the
 * list. NEVER is a position after all others. */
#include "sim/results/recount.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/results/priv.h"
#include "store/util/list.h"

static constexpr uint32_t NEVER = UINT32_MAX;

enum kind { HOLDS, UP, DOWN, LEAVE, HEAL };

struct fc_recount_event {
    enum kind kind;
    uint32_t node, feed;
    uint64_t at_us, version;
    uint64_t measured_bytes; /* sent before this event */
};

/* What the events say of one node. */
struct life {
    uint32_t joined;     /* the position of its first `up` */
    uint32_t left;       /* of its `leave` */
    uint32_t started;    /* of its latest `up`, while the events are replayed */
    uint32_t next_pause; /* of its next `down` or `leave`, as find_pauses sets it */
    bool is_up;
};

struct replay {
    const struct fc_results *results;
    const struct fc_recount_event *events;
    uint32_t event_count;
    struct life *lives;
    uint32_t
        *arrivals; /* for each delta and node, the position at which the node came to hold it */
    double value[FC_MEASURE_COUNT];
    uint64_t timed, latency_sum_us;
    uint32_t recovered;      /* the position at which all recoveries so far were over */
    uint64_t recovery_bytes; /* sent while at least one of them was under way */
};

/* -- collecting ------------------------------------------------------------------------------- */

static bool find_kind(const char *name, enum kind *kind)
{
    static const struct {
        const char *name;
        enum kind kind;
    } kinds[] = {{"publish", HOLDS}, {"deliver", HOLDS}, {"up", UP},
                 {"down", DOWN},     {"leave", LEAVE},   {"heal", HEAL}};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        *kind = kinds[i].kind;
        if (strcmp(name, kinds[i].name) == 0)
            return true;
    }
    return false;
}

void fc_recount_add(struct fc_results *results, const struct fc_results_event *event)
{
    struct fc_recount *recount = &results->recount;
    enum kind kind;
    if (strcmp(event->kind, "send") == 0 && event->at_us >= results->config.measure_us)
        recount->measured_bytes += event->bytes;
    if (!find_kind(event->kind, &kind))
        return;
    if (!fc_list_room(recount->events, recount->count, recount->cap)) {
        results->failed = true;
        return;
    }
    recount->events[recount->count++] =
        (struct fc_recount_event){.kind = kind,
                                  .node = event->node,
                                  .feed = event->feed,
                                  .at_us = event->at_us,
                                  .version = event->version,
                                  .measured_bytes = recount->measured_bytes};
}

/* -- who held what, and when ------------------------------------------------------------------ */

static uint32_t *arrival_of(const struct replay *replay, uint32_t delta, uint32_t node)
{
    return &replay->arrivals[((size_t)delta * replay->results->config.nodes) + node];
}

static uint32_t earlier(uint32_t a, uint32_t b)
{
    if (a < b)
        return a;
    return b;
}

/* The position from which the node no longer needs the delta, because it or the publisher has left.
 * It is 0 if the node never needed it. */
static uint32_t needed_until(const struct replay *replay, uint32_t index, uint32_t node)
{
    const struct fc_results *results = replay->results;
    const struct fc_result_delta *delta = &results->deltas[index];
    const bool was_seeded = delta->preloaded && node < results->config.seeded;
    if (was_seeded || node == delta->node || results->nodes[node].dishonest ||
        results->nodes[delta->node].dishonest)
        return 0;
    return earlier(replay->lives[node].left, replay->lives[delta->node].left);
}

/* A node that holds a version holds all deltas of the feed up to it. After a rollback or a second
 * recovery, a later delta may have a lower version. */
static void find_arrivals(struct replay *replay)
{
    const struct fc_results *results = replay->results;
    for (uint32_t at = 0; at < replay->event_count; at++) {
        const struct fc_recount_event *event = &replay->events[at];
        if (event->kind == UP)
            replay->lives[event->node].joined = earlier(replay->lives[event->node].joined, at);
        if (event->kind == LEAVE)
            replay->lives[event->node].left = at;
        if (event->kind != HOLDS)
            continue;
        for (uint32_t i = results->feed_newest[event->feed]; i != FC_RESULTS_NONE;
             i = results->deltas[i].older) {
            uint32_t *arrival = arrival_of(replay, i, event->node);
            if (*arrival == NEVER && results->deltas[i].version <= event->version &&
                results->deltas[i].at_us <= event->at_us)
                *arrival = at;
        }
    }
}

/* -- the figures ------------------------------------------------------------------------------ */

/* Whether the node has been running ever since the delta was published. */
static bool was_up_since(const struct replay *replay, uint32_t index, uint32_t node)
{
    const struct fc_result_delta *delta = &replay->results->deltas[index];
    const struct life *life = &replay->lives[node];
    const uint32_t published = *arrival_of(replay, index, delta->node);
    return life->joined < published && replay->events[life->started].at_us <= delta->at_us;
}

/* Counts the deltas that the node came to hold at this position. */
static void count_deliveries(struct replay *replay, uint32_t at)
{
    const struct fc_results *results = replay->results;
    const struct fc_recount_event *event = &replay->events[at];
    for (uint32_t i = results->feed_newest[event->feed]; i != FC_RESULTS_NONE;
         i = results->deltas[i].older) {
        const struct fc_result_delta *delta = &results->deltas[i];
        if (*arrival_of(replay, i, event->node) != at || !delta->measured ||
            at >= needed_until(replay, i, event->node))
            continue;
        replay->value[FC_MEASURE_DELIVERIES]++;
        if (!was_up_since(replay, i, event->node) || !fc_results_is_steady(results, delta))
            continue;
        const uint64_t latency_us = event->at_us - delta->at_us;
        replay->timed++;
        replay->latency_sum_us += latency_us;
        replay->value[FC_MEASURE_LATENCY_MAX_US] =
            fmax(replay->value[FC_MEASURE_LATENCY_MAX_US], (double)latency_us);
    }
}

static void find_pauses(struct replay *replay, uint32_t from)
{
    for (uint32_t node = 0; node < replay->results->config.nodes; node++)
        replay->lives[node].next_pause = NEVER;
    for (uint32_t at = replay->event_count; at > from; at--) {
        const struct fc_recount_event *event = &replay->events[at - 1];
        if (event->kind == DOWN || event->kind == LEAVE)
            replay->lives[event->node].next_pause = at - 1;
    }
}

/* The position at which each node that was running at position `healed` had all deltas that were
 * published before then, or had stopped. */
static uint32_t find_recovery(struct replay *replay, uint32_t healed)
{
    const struct fc_results *results = replay->results;
    uint32_t last = healed;
    find_pauses(replay, healed);
    for (uint32_t i = 0; i < results->delta_count; i++) {
        if (results->deltas[i].at_us >= replay->events[healed].at_us)
            break;
        for (uint32_t node = 0; node < results->config.nodes; node++) {
            uint32_t done = earlier(*arrival_of(replay, i, node), needed_until(replay, i, node));
            done = earlier(done, replay->lives[node].next_pause);
            if (replay->lives[node].is_up && done > last)
                last = done;
        }
    }
    return last;
}

static uint64_t bytes_before(const struct replay *replay, uint32_t at)
{
    if (at == NEVER)
        return replay->results->recount.measured_bytes;
    return replay->events[at].measured_bytes;
}

static void count_recovery(struct replay *replay, uint32_t healed)
{
    double *slowest_us = &replay->value[FC_MEASURE_CONVERGE_MAX_US];
    if (replay->events[healed].at_us < replay->results->config.measure_us)
        return;
    const uint32_t recovered = find_recovery(replay, healed);
    replay->value[FC_MEASURE_FAULTS]++;
    if (recovered == NEVER)
        *slowest_us = INFINITY;
    else
        *slowest_us = fmax(
            *slowest_us, (double)(replay->events[recovered].at_us - replay->events[healed].at_us));

    /* Add only the traffic that no earlier recovery has covered. */
    if (replay->recovered < healed)
        replay->recovered = healed;
    if (replay->recovered < recovered) {
        replay->recovery_bytes +=
            bytes_before(replay, recovered) - bytes_before(replay, replay->recovered);
        replay->recovered = recovered;
    }
}

static void replay_events(struct replay *replay)
{
    for (uint32_t at = 0; at < replay->event_count; at++) {
        const struct fc_recount_event *event = &replay->events[at];
        switch (event->kind) {
        case HOLDS:
            count_deliveries(replay, at);
            break;
        case UP:
            replay->lives[event->node].is_up = true;
            replay->lives[event->node].started = at;
            break;
        case DOWN:
            replay->lives[event->node].is_up = false;
            break;
        case HEAL:
            count_recovery(replay, at);
            break;
        case LEAVE:
            break;
        }
    }
}

/* Completes the figures, once all events have been replayed. */
static void conclude(struct replay *replay)
{
    const struct fc_results *results = replay->results;
    double *value = replay->value, expected = value[FC_MEASURE_DELIVERIES];
    for (uint32_t node = 0; node < results->config.nodes; node++) {
        if (!replay->lives[node].is_up)
            continue;
        value[FC_MEASURE_NODES_UP]++;
        for (uint32_t i = 0; i < results->delta_count; i++)
            if (results->deltas[i].measured && *arrival_of(replay, i, node) == NEVER &&
                needed_until(replay, i, node) == NEVER)
                expected++;
    }

    value[FC_MEASURE_BYTES] = (double)results->recount.measured_bytes;
    value[FC_MEASURE_DELIVERY] = 1;
    if (expected > 0)
        value[FC_MEASURE_DELIVERY] = value[FC_MEASURE_DELIVERIES] / expected;
    if (replay->timed > 0)
        value[FC_MEASURE_LATENCY_MEAN_US] = (double)replay->latency_sum_us / (double)replay->timed;
}

/* -- comparing -------------------------------------------------------------------------------- */

/* What the replay gives for a measure that has no value in the summary. */
static bool stands_for_no_value(enum fc_measure measure, double recounted)
{
    if (measure == FC_MEASURE_DELIVERY)
        return recounted == 1;
    return recounted == 0 || isinf(recounted);
}

static enum fc_err compare(const struct replay *replay, const double *value, struct fc_error *error)
{
    static const enum fc_measure headlines[] = {
        FC_MEASURE_NODES_UP,        FC_MEASURE_BYTES,          FC_MEASURE_DELIVERIES,
        FC_MEASURE_DELIVERY,        FC_MEASURE_FAULTS,         FC_MEASURE_CONVERGE_MAX_US,
        FC_MEASURE_LATENCY_MEAN_US, FC_MEASURE_LATENCY_MAX_US,
    };
    for (size_t i = 0; i < sizeof headlines / sizeof headlines[0]; i++) {
        const double reported = value[headlines[i]], recounted = replay->value[headlines[i]];
        if (reported == recounted ||
            (isnan(reported) && stands_for_no_value(headlines[i], recounted)))
            continue;
        return fc_error_set(error, FC_E_FORMAT, "%s is %.15g, but the raw events give %.15g",
                            fc_measure_info(headlines[i])->name, reported, recounted);
    }
    if (value[FC_MEASURE_HEAL_BYTES] > (double)replay->recovery_bytes)
        return fc_error_set(error, FC_E_FORMAT,
                            "heal_bytes is %.15g, but only %.15g bytes were sent during recoveries",
                            value[FC_MEASURE_HEAL_BYTES], (double)replay->recovery_bytes);
    return FC_OK;
}

enum fc_err fc_recount_compare(const struct fc_results *results, const struct fc_summary *summary,
                               struct fc_error *error)
{
    const size_t pairs = (size_t)results->delta_count * results->config.nodes;
    struct replay replay = {.results = results,
                            .events = results->recount.events,
                            .event_count = results->recount.count};
    replay.lives = calloc(results->config.nodes, sizeof *replay.lives);
    replay.arrivals = malloc((pairs + 1) * sizeof *replay.arrivals);
    enum fc_err err = FC_E_NOMEM;
    if (replay.lives && replay.arrivals) {
        memset(replay.arrivals, 0xff, pairs * sizeof *replay.arrivals); /* NEVER */
        for (uint32_t node = 0; node < results->config.nodes; node++)
            replay.lives[node] = (struct life){.joined = NEVER, .left = NEVER};
        find_arrivals(&replay);
        replay_events(&replay);
        conclude(&replay);
        err = compare(&replay, summary->value, error);
    }
    free(replay.lives);
    free(replay.arrivals);
    return err;
}
