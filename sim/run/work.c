#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/priv.h"
#include "sim/scenario/classes.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { HOST_TRIES = 32, KEY_BYTES = FC_WORLD_KEY_SIZE };

static enum fc_err find_publishers(struct fc_run *run, uint32_t index)
{
    const struct fc_workload_spec *work = &run->scenario->workload[index];
    struct fc_publishers *found = &run->publishers[index];
    found->count = run->fleet.feeds;
    if (!run->classes.declared)
        return FC_OK;
    found->feeds = malloc(run->total * sizeof *found->feeds);
    if (!found->feeds)
        return FC_E_NOMEM;
    found->count = 0;
    for (uint32_t feed = 0; feed < run->fleet.feeds; feed++) {
        uint32_t host = fc_fleet_host(&run->fleet, feed);
        if (fc_classes_spec(&run->classes, host)->publishes &&
            fc_classes_match(&run->classes, host, work->class_name))
            found->feeds[found->count++] = feed;
    }
    if (found->count > 0 || fc_scenario_class_is_for_joiners(run->scenario, work->class_name))
        return FC_OK;
    return fc_error_set(
        run->error, FC_E_ARG,
        "%s: workload.%u has no publisher: none of the %u feeds is at a node %s%s; %s",
        run->scenario->name, index, run->fleet.feeds,
        work->class_name[0] ? "of class " : "whose class publishes", work->class_name,
        run->fleet.feeds < run->fleet.nodes ? "raise federation.feeds"
                                            : "set publishes: yes for a class");
}

static bool remember(struct fc_feed_work *feed, uint32_t serial)
{
    if (!fc_list_room(feed->live, feed->count, feed->cap))
        return false;
    feed->live[feed->count++] = serial;
    return true;
}

/* Workloads may replace and delete the initial entries, and newcomers have to fetch them. They
 * also have to fetch the head of a feed without entries. */
static enum fc_err adopt_entries(struct fc_run *run, uint32_t feed)
{
    struct fc_feed_work *work = &run->feeds[feed];
    const uint32_t entries = run->fleet.entries ? run->fleet.entries[feed] : 0;
    const bool has_newcomers = run->total > fc_fleet_first_joiner_feed(&run->fleet);
    for (; work->next < entries; work->next++)
        if (!remember(work, work->next))
            return FC_E_NOMEM;
    if (entries > 0)
        fc_results_feed(run->results, feed, fc_fleet_host(&run->fleet, feed));
    return entries > 0 || has_newcomers ? fc_delta_sizes_preload(run, feed, entries) : FC_OK;
}

static void record_feeds(struct fc_run *run, const struct fc_publishers *publishers)
{
    for (uint32_t i = 0; i < publishers->count; i++) {
        uint32_t feed = publishers->feeds ? publishers->feeds[i] : i;
        fc_results_feed(run->results, feed, fc_fleet_host(&run->fleet, feed));
    }
}

enum fc_err fc_work_begin(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    run->feeds = calloc(run->total, sizeof *run->feeds);
    run->published_by = calloc(scenario->workload_count + 1u, sizeof *run->published_by);
    run->publishers = calloc(scenario->workload_count + 1u, sizeof *run->publishers);
    if (!run->feeds || !run->published_by || !run->publishers)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < scenario->workload_count; i++) {
        enum fc_err err = find_publishers(run, i);
        if (err != FC_OK)
            return err;
        record_feeds(run, &run->publishers[i]);
    }
    const bool has_heads = run->fleet.world && scenario->federation.start == FC_START_SEEDED;
    for (uint32_t feed = 0; has_heads && feed < run->fleet.feeds; feed++)
        if (adopt_entries(run, feed) != FC_OK)
            return FC_E_NOMEM;
    for (uint32_t i = 0; i < scenario->workload_count; i++)
        fc_run_alarm(run, scenario->workload[i].from_us, FC_ACTION_PUBLISH, i);
    return FC_OK;
}

void fc_work_add_joiner(struct fc_run *run, uint32_t node)
{
    const uint32_t feed = fc_fleet_joiner_feed(&run->fleet, node);
    for (uint32_t i = 0; i < run->scenario->workload_count; i++) {
        const char *name = run->scenario->workload[i].class_name;
        if (!fc_scenario_class_is_for_joiners(run->scenario, name) ||
            !fc_classes_match(&run->classes, node, name))
            continue;
        run->publishers[i].feeds[run->publishers[i].count++] = feed;
        run->feeds[feed].has_joined = true;
        fc_results_feed(run->results, feed, node);
    }
}

void fc_work_finish(struct fc_run *run)
{
    for (uint32_t i = 0; run->feeds && i < run->total; i++) {
        free(run->feeds[i].live);
        free(run->feeds[i].sizes.entries);
    }
    free(run->feeds);
    for (uint32_t i = 0; run->publishers && i < run->scenario->workload_count; i++)
        free(run->publishers[i].feeds);
    free(run->publishers);
    free(run->published_by);
    free(run->popularity);
}

/* -- whose turn ------------------------------------------------------------------------------- */

/* Zipf: the feed at rank k is 1 / k^s as popular as the first. */
static bool weigh(struct fc_run *run, uint32_t zipf_milli)
{
    double sum = 0;
    if (run->popularity && run->popularity_milli == zipf_milli)
        return true;
    if (!run->popularity)
        run->popularity = calloc(run->total, sizeof *run->popularity);
    if (!run->popularity)
        return false;
    for (uint32_t i = 0; i < run->total; i++) {
        sum += pow(i + 1.0, -(double)zipf_milli / 1000);
        run->popularity[i] = sum;
    }
    run->popularity_milli = zipf_milli;
    return true;
}

/* A place among the workload's `feeds` feeds. */
static uint32_t draw_rank(struct fc_run *run, const struct fc_workload_spec *work, uint32_t feeds)
{
    if (work->in_turn)
        return (uint32_t)(run->turn++ % feeds);
    if (work->zipf_milli == 0 || !weigh(run, work->zipf_milli))
        return (uint32_t)fc_rng_below(&run->rng, feeds);
    double at = (double)(fc_rng_next(&run->rng) >> 11) / 9007199254740992.0;
    at *= run->popularity[feeds - 1];
    return (uint32_t)fc_lower_bound(i, feeds - 1, run->popularity[i] <= at);
}

/* A joiner cannot sign before its certificate has reached it. */
static bool can_publish(const struct fc_run *run, uint32_t feed)
{
    uint32_t node = fc_fleet_host(&run->fleet, feed);
    if (run->fleet.world && run->feeds[feed].has_joined &&
        !fc_world_is_admitted(run->fleet.world, node))
        return false;
    return fc_fleet_is_awake(&run->fleet, node);
}

/* A feed whose node can publish now; FC_NUMBERS_NONE: none was found. */
static uint32_t choose_feed(struct fc_run *run, const struct fc_workload_spec *work)
{
    const struct fc_publishers *publishers = &run->publishers[work - run->scenario->workload];
    for (int i = 0; i < HOST_TRIES && publishers->count > 0; i++) {
        uint32_t rank = draw_rank(run, work, publishers->count);
        uint32_t feed = publishers->feeds ? publishers->feeds[rank] : rank;
        if (can_publish(run, feed))
            return feed;
    }
    return FC_NUMBERS_NONE;
}

/* -- what ------------------------------------------------------------------------------------- */

struct batch {
    struct fc_world_op *ops;
    char (*keys)[KEY_BYTES];
    struct fc_entry_change *changes;
    uint8_t *contents;
    uint32_t count;
    uint32_t touched; /* the feed's last so many live entries have an operation already */
    uint64_t content_bytes;
    uint64_t common_bytes, longest_common; /* the sum and the maximum of the documents' shared parts */
};

/* Bytes that no compression makes smaller: they stand for what is left after it. Light nodes
 * have no content (`out` is NULL); for sizes that full nodes support they draw the same numbers,
 * so that a seed gives both kinds the same workload. */
static void fill_content(struct fc_run *run, uint8_t *out, uint64_t len)
{
    if (len <= FC_CONTENT_BYTES_MAX)
        fc_world_random_content(&run->rng, out, len);
}

/* Overwrites the start of a document with bytes that all documents of the feed begin with. They come
 * from a generator of their own, so that `shared` changes no other draw. */
static void fill_common_part(uint32_t feed, uint8_t *out, uint64_t len)
{
    uint8_t seed[32] = {'s', 'h', 'a', 'r', 'e', 'd'};
    struct fc_rng rng;
    if (!out || len == 0)
        return;
    fc_put_be32(seed + 8, feed);
    fc_rng_init(&rng, seed);
    fc_world_random_content(&rng, out, len);
}

static void add_op(struct fc_run *run, const struct fc_workload_spec *work, uint32_t feed_index,
                   struct batch *batch)
{
    struct fc_feed_work *feed = &run->feeds[feed_index];
    struct fc_world_op *op = &batch->ops[batch->count];
    char *key = batch->keys[batch->count];
    uint64_t dice = fc_rng_below(&run->rng, 1000000);
    uint64_t span = work->content_bytes_max > work->content_bytes
                        ? work->content_bytes_max - work->content_bytes
                        : 0;
    uint64_t len = work->content_bytes + fc_rng_below(&run->rng, span + 1);
    uint32_t untouched = feed->count - batch->touched;
    bool deletes = dice < work->delete_ppm && feed->count > 1 && untouched;
    bool updates = !deletes && dice < (uint64_t)work->delete_ppm + work->update_ppm && untouched;
    uint32_t serial = feed->next;
    if (deletes || updates) {
        uint32_t at = (uint32_t)fc_rng_below(&run->rng, untouched);
        serial = feed->live[at];
        if (deletes || work->ops > 1) { /* draw without replacement */
            feed->live[at] = feed->live[untouched - 1];
            feed->live[untouched - 1] = deletes ? feed->live[--feed->count] : serial;
        }
        batch->touched += updates;
    } else if (remember(feed, serial)) {
        feed->next++;
        batch->touched++;
    } else {
        return;
    }
    fc_world_entry_key(feed_index, serial, key);
    uint8_t *content = batch->contents ? batch->contents + batch->content_bytes : NULL;
    *op = (struct fc_world_op){.key = key};
    batch->changes[batch->count] = (struct fc_entry_change){.serial = serial};
    if (!deletes) {
        const uint64_t common = len * work->shared_ppm / 1000000;
        fill_content(run, content, len);
        fill_common_part(feed_index, content, common);
        batch->changes[batch->count].bytes = (uint32_t)(len - common);
        batch->common_bytes += common;
        if (common > batch->longest_common)
            batch->longest_common = common;
        op->content = (const char *)content;
        op->content_len = len;
        batch->content_bytes += len;
    }
    batch->count++;
}

static bool make_batch(struct fc_run *run, const struct fc_workload_spec *work, uint32_t feed,
                       struct batch *batch)
{
    uint64_t len_max = work->content_bytes_max > work->content_bytes ? work->content_bytes_max
                                                                     : work->content_bytes;
    batch->ops = calloc(work->ops, sizeof *batch->ops);
    batch->keys = calloc(work->ops, sizeof *batch->keys);
    batch->changes = calloc(work->ops, sizeof *batch->changes);
    if (run->fleet.world)
        batch->contents = malloc(work->ops * len_max + 8);
    if (!batch->ops || !batch->keys || !batch->changes || (run->fleet.world && !batch->contents))
        return false;
    for (uint32_t i = 0; i < work->ops; i++)
        add_op(run, work, feed, batch);
    return batch->count != 0;
}

/* -- publishing ------------------------------------------------------------------------------- */

static uint64_t farthest_us(const struct fc_run *run, uint32_t from)
{
    uint64_t far_us = 0;
    for (uint32_t i = 0, count = fc_fleet_count(&run->fleet); i < count; i++) {
        if (i == from || !run->honest[i] || run->left[i] || !fc_fleet_is_up(&run->fleet, i))
            continue;
        uint32_t us = fc_underlay_scan_latency_us(run->underlay, from, i);
        far_us = us != FC_TOPOLOGY_NONE && us > far_us ? us : far_us;
    }
    return far_us;
}

/* What full disks and governors do to those who publish. FC_E_STALE: a charter did not carry their
 * recovery over, and what they signed since is held yet. */
static bool may_refuse(enum fc_err err)
{
    return err == FC_E_FULL || err == FC_E_CONTESTED || err == FC_E_REVOKED || err == FC_E_DENIED ||
           err == FC_E_DISPUTED || err == FC_E_UNKNOWN || err == FC_E_MISSING ||
           err == FC_E_SIGNATURE || err == FC_E_COUNTER || err == FC_E_STALE;
}

/* Told before the nodes are: the first of them may hear within the call. */
static void publish(struct fc_run *run, const struct fc_workload_spec *work)
{
    struct batch batch = {0};
    uint32_t feed = choose_feed(run, work);
    if (feed == FC_NUMBERS_NONE && fc_scenario_class_is_for_joiners(run->scenario, work->class_name)) {
        fc_warn(&run->warnings, "publication-skipped", 1,
                "a delta was not published, because no node of class %s had joined yet, or those "
                "drawn were down; begin the workload after the first join",
                work->class_name);
        return;
    }
    if (feed == FC_NUMBERS_NONE) {
        bool starting = fc_run_now_us(run) < run->last_start_us; /* expected then, unless counted */
        fc_warn(&run->warnings, "publication-skipped", !starting || work->count != 0,
                "a delta was not published, because the nodes of %d feeds in a row were down",
                HOST_TRIES);
        return;
    }
    if (make_batch(run, work, feed, &batch)) {
        struct fc_publication publication = {.feed = feed,
                                             .ops = batch.ops,
                                             .count = batch.count,
                                             .content_bytes = batch.content_bytes,
                                             .packed_bytes = batch.content_bytes -
                                                             batch.common_bytes + batch.longest_common};
        uint32_t node = fc_fleet_host(&run->fleet, feed);
        fc_lie_publishing(run, node);
        enum fc_err err = fc_fleet_publish(&run->fleet, &publication);
        if (err == FC_OK) {
            struct fc_results_delta delta = {.node = node,
                                             .feed = feed,
                                             .version = publication.version,
                                             .bytes = publication.bytes,
                                             .farthest_direct_us = farthest_us(run, node)};
            run->published++;
            run->feeds[feed].acknowledged = publication.version;
            if (run->honest[node] && !run->left[node])
                fc_delta_sizes_publish(run, &publication, batch.changes, &delta);
            fc_lie_published(run, node, feed);
        } else if (run->signing.records && (err == FC_E_AGAIN || err == FC_E_FUTURE)) {
            fc_warn(&run->warnings, "publication-gated", 1,
                    "a delta was not published, because its node's signing gate refused it");
        } else if (!may_refuse(err)) {
            fc_promise_broken(run, "%s cannot publish: %s", fc_fleet_name(&run->fleet, node),
                              fc_err_text(err));
        }
    }
    free(batch.ops);
    free(batch.keys);
    free(batch.changes);
    free(batch.contents);
}

void fc_work_alarm(struct fc_run *run, uint32_t index)
{
    const struct fc_workload_spec *work = &run->scenario->workload[index];
    uint64_t end_us = work->for_us ? work->from_us + work->for_us : run->scenario->run_us;
    uint64_t now_us = fc_run_now_us(run);
    if (now_us > end_us || now_us > run->scenario->run_us || work->per_hour == 0)
        return;
    for (uint32_t i = 0; i < work->burst; i++) {
        if (work->count != 0 && run->published_by[index] >= work->count)
            return;
        run->published_by[index]++;
        publish(run, work);
    }
    uint64_t mean_us = UINT64_C(3600000000) * work->burst / work->per_hour;
    uint64_t wait_us = work->even ? mean_us : fc_run_wait_us(run, mean_us);
    fc_run_alarm(run, now_us + (wait_us ? wait_us : 1), FC_ACTION_PUBLISH, index);
}
