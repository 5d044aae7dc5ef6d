#include "sim/run/run.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/network/traffic.h"
#include "sim/network/view_static.h"
#include "sim/run/bootstrap.h"
#include "sim/run/missing_records.h"
#include "sim/run/priv.h"
#include "store/core/replica/checkpoint.h"

enum {
    SECOND_US = 1000000,
    START_OVER_US = 2 * SECOND_US, /* seeded nodes start within it */
    SETTLE_STEP_US = SECOND_US / 10,
    KNOWN_WITHIN_US = 60 * SECOND_US, /* who holds everything knows it by then */
    PROGRESS_STEPS = 2000,
};

/* -- what happens to nodes, into the measures and the promises -------------------------------- */

static void on_line(void *ctx, const char *text)
{
    fc_names_print(ctx, text);
}

static void count_message(struct fc_run *run, uint32_t from, uint32_t to, enum fc_traffic traffic,
                          uint8_t kind, uint64_t bytes)
{
    uint64_t now_us = fc_run_now_us(run);
    fc_results_message(run->results, now_us, from, to, traffic, kind, bytes);
    if (now_us >= run->scenario->measure_us)
        fc_underlay_count(run->underlay, now_us, from, to, bytes);
}

static void on_sent(void *ctx, uint32_t from, uint32_t to, struct fc_span message)
{
    struct fc_run *run = ctx;
    enum fc_traffic traffic = fc_traffic_of(message);
    count_message(run, from, to, traffic, fc_traffic_kind_of(message), message.len);
    if (run->events)
        fc_event_message(run, "send", from, to, traffic, message.len);
}

static void on_arrived(void *ctx, uint32_t from, uint32_t to, struct fc_span message)
{
    fc_event_message(ctx, "arrive", to, from, fc_traffic_of(message), message.len);
}

static bool tamper(void *ctx, uint32_t from, uint32_t to, struct fc_buf *message)
{
    return fc_collude_tamper(ctx, from, to, message) && fc_lie_tamper(ctx, from, to, message);
}

static void on_pushed(void *ctx, uint32_t node, uint32_t from, uint32_t owner, fc_version version)
{
    struct fc_run *run = ctx;
    if (fc_work_has_feed(run, owner))
        fc_results_payload(run->results, fc_run_now_us(run), from, node, owner, version);
}

static void on_accepted(void *ctx, uint32_t node, uint32_t from, uint32_t owner,
                        const struct fc_arrival *head)
{
    struct fc_run *run = ctx;
    if (fc_work_has_feed(run, owner)) {
        if (run->events)
            fc_event_accepted(run, node, from, owner, head->version);
        fc_results_deliver(run->results, fc_run_now_us(run), node, from, owner, head->version);
    }
    fc_eclipse_accepted(run, node, owner, head->version);
    fc_promise_accepted(run, node, owner, head->version, &head->hash);
}

static void on_signed(void *ctx, uint32_t owner, fc_version version, const struct fc_hash *hash)
{
    fc_promise_signed(ctx, owner, version, hash);
}

static void on_life(void *ctx, uint32_t node, bool up)
{
    struct fc_run *run = ctx;
    fc_event_life(run, node, up);
    if (run->fleet.light)
        fc_run_say(run, "n%u %s", node, up ? "starts" : "crashes");
    if (node < run->total)
        fc_results_up(run->results, fc_run_now_us(run), node, up);
    fc_bootstrap_life(run, node, up);
    if (up) {
        fc_promise_started(run, node);
        fc_decisions_on_stored(run, node); /* a newcomer may start with its certificate */
    }
}

/* Each node's own, spread over the interval that the protocol gives a federation of this size. */
static void checkpoint(struct fc_run *run, uint32_t node)
{
    uint64_t interval_us =
        fc_checkpoint_interval_ms(run->fleet.nodes, FC_CHECKPOINT_LEAST_MS) * 1000;
    bool first = !run->checkpointed[node];
    uint64_t wait_us =
        first ? fc_rng_below(&run->rng, interval_us) : fc_rng_jitter(&run->rng, interval_us);
    enum fc_err err = FC_OK;
    if (!first && run->honest[node] && fc_fleet_is_up(&run->fleet, node) &&
        fc_world_can_govern(run->fleet.world, node))
        err = fc_world_checkpoint(run->fleet.world, node);
    if (err != FC_OK)
        fc_run_say(run, "%s makes no checkpoint: %s", fc_fleet_name(&run->fleet, node),
                   fc_err_text(err));
    run->checkpointed[node] = 1;
    if (fc_run_now_us(run) + wait_us < run->scenario->run_us)
        fc_run_alarm(run, fc_run_now_us(run) + wait_us, FC_ACTION_CHECKPOINT, node);
}

static void on_alarm(void *ctx, uint64_t tag)
{
    struct fc_run *run = ctx;
    uint32_t number = (uint32_t)tag;
    switch ((enum fc_action)(tag >> 32)) {
    case FC_ACTION_START:
        fc_run_start(run, number);
        break;
    case FC_ACTION_PUBLISH:
        fc_work_alarm(run, number);
        break;
    case FC_ACTION_LIE:
        fc_lie_alarm(run, number);
        break;
    case FC_ACTION_STAGE:
        fc_withhold_stage(run, number);
        break;
    case FC_ACTION_CHECKPOINT:
        checkpoint(run, number);
        break;
    case FC_ACTION_SIGN:
        fc_signing_alarm(run);
        break;
    case FC_ACTION_SESSION:
        fc_churn_alarm(run, number);
        break;
    case FC_ACTION_RETURN:
        fc_run_bring_back(run, number);
        break;
    case FC_ACTION_FAULT:
    case FC_ACTION_FAULT_NEXT:
    case FC_ACTION_FAULT_END:
        fc_fault_alarm(run, (enum fc_action)(tag >> 32), number);
        break;
    }
}

static void on_light_alarm(void *ctx, uint32_t node, uint64_t tag)
{
    (void)node;
    on_alarm(ctx, tag);
}

static enum fc_traffic light_traffic(enum fc_light_class class)
{
    static const enum fc_traffic traffic[] = {[FC_LIGHT_PAYLOAD] = FC_TRAFFIC_PAYLOAD,
                                              [FC_LIGHT_SPREAD] = FC_TRAFFIC_CONTROL,
                                              [FC_LIGHT_VIEW] = FC_TRAFFIC_MEMBERSHIP};
    return traffic[class];
}

static void on_light_sent(void *ctx, uint32_t from, uint32_t to, enum fc_light_class class,
                          uint32_t bytes)
{
    struct fc_run *run = ctx;
    count_message(run, from, to, light_traffic(class), 0, bytes);
    if (run->events)
        fc_event_message(run, "send", from, to, light_traffic(class), bytes);
}

static void on_light_heard(void *ctx, const struct fc_light_message *message)
{
    struct fc_run *run = ctx;
    struct fc_buf text = {0};
    fc_event_message(run, "arrive", message->to, message->from, light_traffic(message->class),
                     message->size);
    if (!run->config.line)
        return;
    fc_light_print(run->fleet.light, message, &text);
    fc_buf_append(&text, "", 1);
    if (!text.failed)
        fc_run_tell(run, (const char *)text.data);
    fc_buf_finish(&text);
}

static void on_light_arrived(void *ctx, const struct fc_light_arrival *arrival)
{
    struct fc_run *run = ctx;
    const struct fc_light_delta *delta = fc_light_delta(run->fleet.light, arrival->delta);
    uint8_t row[17];
    if (arrival->from != FC_LIGHT_NONE)
        fc_results_payload(run->results, arrival->now_us, arrival->from, arrival->node, delta->feed,
                           delta->version);
    if (!arrival->duplicate) {
        if (run->events)
            fc_event_accepted(run, arrival->node, arrival->from, delta->feed, delta->version);
        fc_results_deliver(run->results, arrival->now_us, arrival->node, arrival->from, delta->feed,
                           delta->version);
        fc_eclipse_accepted(run, arrival->node, delta->feed, delta->version);
    }
    fc_put_be64(row, arrival->now_us);
    fc_put_be32(row + 8, arrival->node);
    fc_put_be32(row + 12, arrival->delta);
    row[16] = arrival->duplicate;
    fc_hasher_add(&run->trace, fc_span(row, sizeof row));
}

/* -- beginning -------------------------------------------------------------------------------- */

static void warn_of_notes(struct fc_run *run)
{
    for (uint32_t i = 0; i < run->topology.note_count; i++) {
        const struct fc_topology_note *note = &run->topology.notes[i];
        char code[FC_WARNING_CODE_SIZE];
        snprintf(code, sizeof code, "topology-%s", note->kind);
        fc_warn(&run->warnings, code, note->count, "topology file: %s", note->text);
    }
}

static enum fc_err make_topology(struct fc_run *run)
{
    struct fc_topology_fault fault = {{0}};
    const struct fc_scenario *scenario = run->scenario;
    struct fc_topology_spec spec = scenario->topology;
    if (scenario->topology_sites != 0)
        spec.nodes = scenario->topology_sites;
    spec.required_countries = fc_countries_required(scenario);
    enum fc_err err = scenario->topology_file
                          ? fc_import_file(scenario->topology_file, &scenario->topology_import,
                                           scenario->seed, &run->topology, &fault)
                          : fc_topology_generate(&spec, scenario->seed, &run->topology, &fault);
    if (err != FC_OK)
        (void)fc_error_set(run->error, err, "%s", fault.text[0] ? fault.text : fc_err_text(err));
    warn_of_notes(run);
    if (err == FC_OK && !scenario->topology_file)
        fc_names_number_sites(&run->topology);
    if (err == FC_OK)
        fc_countries_warn_of_missing(run);
    return err == FC_OK ? fc_run_count_nodes(run) : err;
}

static uint64_t latency_us(void *ctx, uint32_t from, uint32_t to)
{
    const struct fc_run *run = ctx;
    return fc_underlay_latency_us(run->underlay, from, to);
}

static enum fc_err make_fleet(struct fc_run *run)
{
    struct fc_fleet_config config = {
        .scenario = run->scenario,
        .topology = &run->topology,
        .underlay = run->underlay,
        .modules = &run->modules,
        .classes = &run->classes,
        .newcomers = fc_run_newcomers(run->scenario),
        .lmdb_dir = run->config.lmdb_dir,
        .observer = {.ctx = run,
                     .sent = on_sent,
                     .arrived = run->config.events_path ? on_arrived : NULL,
                     .pushed = on_pushed,
                     .accepted = on_accepted,
                     .signed_head = on_signed,
                     .handed_in = fc_decisions_on_handed_in,
                     .stored = fc_decisions_on_stored,
                     .dated = fc_signing_check_date,
                     .gate_evidence = fc_excuses_note_evidence,
                     .life = on_life,
                     .limit = fc_run_limit,
                     .alarm = on_alarm},
        .latency_us = latency_us,
        .tamper = run->scenario->dishonest_count ? tamper : NULL,
        .arrived = on_light_arrived,
        .light_sent = on_light_sent,
        .light_heard = run->events || run->config.line ? on_light_heard : NULL,
        .light_tamper = run->scenario->dishonest_count ? fc_lie_light_tamper : NULL,
        .light_alarm = on_light_alarm,
        .ctx = run,
        .line = run->config.line ? on_line : NULL,
        .log = run->config.log};
    if (fc_signing_needs_gates(run->scenario))
        config.gates = run->config.ignores_gates ? FC_WORLD_GATES_IGNORED : FC_WORLD_GATES_ON;
    return fc_fleet_create(&config, &run->fleet, run->error);
}

static enum fc_err make_results(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    struct fc_results_config config = {.nodes = run->total,
                                       .feeds = run->total,
                                       .run_us = scenario->run_us,
                                       .measure_us = scenario->measure_us,
                                       .no_catch_up = scenario->federation.kind == FC_NODE_LIGHT,
                                       .startup = true,
                                       .ctx = run,
                                       .events_path = run->config.events_path};
    if (scenario->federation.kind == FC_NODE_FULL)
        config.missing_record_bytes = fc_missing_records_bytes;
    config.recounts = scenario->probe && scenario->federation.kind == FC_NODE_FULL;
    config.trees = strncmp(scenario->federation.spread, "plumtree", strlen("plumtree")) == 0;
    if (scenario->federation.start == FC_START_SEEDED)
        config.seeded = scenario->federation.nodes;
    enum fc_err err = fc_results_create(&config, &run->results);
    if (err != FC_OK)
        (void)fc_error_set(run->error, err, "%s: %s",
                           run->config.events_path ? run->config.events_path : "results",
                           err == FC_E_IO ? strerror(errno) : fc_err_text(err));
    else if (fc_results_wants_events(run->results))
        run->events = run->results;
    return err;
}

static void describe_nodes(struct fc_run *run)
{
    for (uint32_t i = 0; i < run->scenario->federation.nodes; i++) {
        char name[FC_RUN_NAME_SIZE];
        fc_run_name_node(run, i, name);
        fc_run_describe_node(run, i, name);
    }
}

static void start_nodes(struct fc_run *run)
{
    const struct fc_federation_spec *spec = &run->scenario->federation;
    uint32_t nodes = run->fleet.nodes;
    uint64_t over_us = spec->start == FC_START_JOIN ? spec->join_over_us : START_OVER_US;
    run->last_start_us = run->startup_check_us = over_us * (nodes - 1) / nodes;
    for (uint32_t i = 0; i < nodes; i++) {
        fc_run_alarm(run, over_us * i / nodes, FC_ACTION_START, i);
        if (spec->checkpoints && run->fleet.world && run->fleet.config.gates == FC_WORLD_GATES_OFF)
            checkpoint(run, i);
    }
}

static enum fc_err allocate(struct fc_run *run)
{
    const struct fc_federation_spec *spec = &run->scenario->federation;
    uint32_t feeds = spec->feeds ? spec->feeds : spec->nodes;
    run->total = (feeds > spec->nodes ? feeds : spec->nodes) + fc_run_newcomers(run->scenario);
    run->honest = malloc(run->total);
    run->left = calloc(run->total, 1);
    run->faulty = calloc(run->total, 1);
    run->checkpointed = calloc(run->total, 1);
    if (!run->honest || !run->left || !run->faulty || !run->checkpointed)
        return FC_E_NOMEM;
    memset(run->honest, 1, run->total);
    return FC_OK;
}

static enum fc_err begin(struct fc_run *run)
{
    uint8_t seed[32] = {0};
    enum fc_err err = fc_scenario_copy(run->config.scenario, &run->own);
    run->scenario = &run->own;
    fc_put_be64(seed, run->scenario->seed);
    fc_rng_init(&run->rng, seed);
    fc_hasher_init(&run->trace, "fedcat.light.1");
    if (err == FC_OK)
        err = make_topology(run);
    if (err == FC_OK)
        err = allocate(run);
    if (err == FC_OK)
        err = fc_classes_init(&run->classes, run->scenario, run->total, run->error);
    if (err == FC_OK)
        err = fc_run_place_nodes(run);
    if (err == FC_OK)
        err = make_results(run);
    if (err == FC_OK)
        err = fc_underlay_record_loads(run->underlay, fc_results_interval_us(run->results));
    if (err == FC_OK)
        err = fc_run_modules_begin(run);
    if (err == FC_OK)
        err = make_fleet(run);
    if (err != FC_OK)
        return err;
    describe_nodes(run);
    fc_run_record_classes(run);
    start_nodes(run);
    err = fc_names_select(run);
    if (err == FC_OK)
        err = fc_work_begin(run);
    if (err == FC_OK)
        err = fc_signing_begin(run);
    if (err == FC_OK)
        err = fc_fault_begin_all(run);
    if (err == FC_OK)
        err = fc_lie_begin(run);
    if (err == FC_OK)
        err = fc_bootstrap_begin(run);
    return err;
}

/* -- playing ---------------------------------------------------------------------------------- */

static void tell_progress(const struct fc_run *run, uint64_t end_us, bool settling)
{
    struct fc_run_progress progress = {.now_us = fc_run_now_us(run),
                                       .end_us = end_us,
                                       .up = run->fleet.nodes,
                                       .published = run->published,
                                       .events = fc_fleet_events(&run->fleet),
                                       .settling = settling};
    if (run->config.progress)
        run->config.progress(run->config.ctx, &progress);
}

/* The end of start-up: all initial nodes have started, and their overlay has formed. Until then a
 * delta may wait seconds for a link, which says nothing about the steady state. */

enum {
    CHECK_EVERY_US = 100000,
    FORMS_WITHIN_US = 10000000, /* after the last start; faults may keep it from ever forming */
};

/* Union-find with path halving. */
static uint32_t root_of(uint32_t *parent, uint32_t node)
{
    while (parent[node] != node)
        node = parent[node] = parent[parent[node]];
    return node;
}

static bool is_connected(const struct fc_fleet *fleet, uint32_t *parent, uint32_t *peers)
{
    uint32_t components = 0;
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        parent[i] = i;
        components += fc_fleet_is_up(fleet, i);
    }
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        if (!fc_fleet_is_up(fleet, i))
            continue;
        uint32_t count = fc_fleet_neighbours(fleet, i, peers, fleet->nodes);
        if (count == 0 && components > 1)
            return false;
        for (uint32_t j = 0; j < count && j < fleet->nodes; j++) {
            if (peers[j] >= fleet->nodes || !fc_fleet_is_up(fleet, peers[j]))
                continue;
            uint32_t a = root_of(parent, i), b = root_of(parent, peers[j]);
            components -= a != b;
            parent[a] = b;
        }
    }
    return components <= 1;
}

/* With a static view: whether each running node has all its links to running nodes. */
static bool has_all_edges(const struct fc_fleet *fleet, uint32_t *wanted, uint32_t *peers)
{
    memset(wanted, 0, fleet->nodes * sizeof *wanted);
    for (size_t i = 0; i < fleet->static_link_count; i++) {
        const uint32_t *ends = fleet->static_links[i];
        if (fc_network_reaches(fc_fleet_network(fleet), ends[0], ends[1])) {
            wanted[ends[0]]++;
            wanted[ends[1]]++;
        }
    }
    for (uint32_t i = 0; i < fleet->nodes; i++)
        if (wanted[i] > 0 && fc_fleet_neighbours(fleet, i, peers, fleet->nodes) < wanted[i])
            return false;
    return true;
}

static bool has_formed(const struct fc_run *run)
{
    const struct fc_fleet *fleet = &run->fleet;
    uint32_t *scratch = malloc(2 * (size_t)fleet->nodes * sizeof *scratch);
    if (!scratch)
        return false;
    bool is_static = strcmp(run->scenario->federation.view, fc_view_static.name) == 0;
    bool formed = is_static ? has_all_edges(fleet, scratch, scratch + fleet->nodes)
                            : is_connected(fleet, scratch, scratch + fleet->nodes);
    free(scratch);
    return formed;
}

static void startup_check(struct fc_run *run)
{
    uint64_t now_us = fc_run_now_us(run);
    run->startup_check_us = now_us + CHECK_EVERY_US;
    if (now_us < run->last_start_us + FORMS_WITHIN_US && !has_formed(run))
        return;
    run->startup_check_us = UINT64_MAX;
    fc_results_startup_ends(run->results, now_us);
}

static void advance(struct fc_run *run, uint64_t until_us)
{
    struct fc_network *network = fc_fleet_network(&run->fleet);
    while (run->startup_check_us <= until_us) {
        fc_network_run(network, run->startup_check_us);
        startup_check(run);
    }
    fc_network_run(network, until_us);
}

/* Until the time, or until a promise is broken. */
static void play_until(struct fc_run *run, uint64_t until_us)
{
    uint64_t step_us = run->scenario->run_us / PROGRESS_STEPS + 1;
    while (fc_run_now_us(run) < until_us && run->failure[0] == 0) {
        uint64_t next_us = fc_run_now_us(run) + step_us;
        advance(run, next_us < until_us ? next_us : until_us);
        tell_progress(run, run->scenario->run_us, false);
    }
}

static bool settle(struct fc_run *run)
{
    uint64_t now_us = fc_run_now_us(run), due_us = fc_fault_due_us(run);
    if (run->signing.due_us > due_us)
        due_us = run->signing.due_us;
    uint64_t end_us = (due_us > now_us ? due_us : now_us) + run->scenario->settle_us;
    bool converged = fc_promise_is_converged(run);
    while (!converged && fc_run_now_us(run) < end_us && run->failure[0] == 0) {
        uint64_t until_us = fc_run_now_us(run) + SETTLE_STEP_US;
        fc_network_run(fc_fleet_network(&run->fleet), until_us < end_us ? until_us : end_us);
        if (run->settled)
            fc_world_pin_all(run->fleet.world);
        converged = fc_promise_is_converged(run);
        tell_progress(run, end_us, true);
    }
    fc_warn(&run->warnings, "settle-limit", !converged && run->failure[0] == 0,
            "some nodes still lacked deltas when the time to settle, %g s (run.settle), ran out",
            (double)run->scenario->settle_us / 1e6);
    uint64_t known_us = fc_run_now_us(run) + KNOWN_WITHIN_US;
    while (converged && !fc_promise_all_know(run) && fc_run_now_us(run) < known_us)
        fc_network_run(fc_fleet_network(&run->fleet), fc_run_now_us(run) + SETTLE_STEP_US);
    return converged;
}

/* -- ending ----------------------------------------------------------------------------------- */

static void finish(struct fc_run *run)
{
    fc_work_finish(run);
    fc_fault_finish(run);
    fc_decisions_finish(&run->decisions);
    fc_lie_finish(run);
    fc_signing_finish(run);
    fc_fleet_finish(&run->fleet);
    fc_bootstrap_finish(run);
    free(run->modules.hosts); /* after the nodes, which use them */
    fc_promise_finish(run);
    fc_classes_finish(&run->classes);
    fc_run_unplace(run);
    fc_topology_finish(&run->topology);
    fc_results_destroy(run->results);
    free(run->honest);
    free(run->left);
    free(run->faulty);
    free(run->checkpointed);
    fc_scenario_finish(&run->own);
}

enum fc_err fc_run(const struct fc_run_config *config, struct fc_summary *summary,
                   struct fc_error *error)
{
    struct fc_run run = {.config = *config, .error = error};
    struct fc_results_cost start = {0};
    error->text[0] = 0;
    fc_results_cost_read(&start, NULL);
    enum fc_err err = begin(&run);
    if (err == FC_OK) {
        uint64_t end_us = run.scenario->run_us;
        bool whole = config->until_us == 0 || config->until_us >= end_us;
        if (whole && run.fleet.world) {
            play_until(&run, end_us / 2);
            run.rows_midway = fc_run_rows(&run);
        }
        play_until(&run, whole ? end_us : config->until_us);
        if (whole && run.failure[0] == 0) {
            fc_fault_end_all(&run);
            fc_promise_end(&run, settle(&run));
            if (run.scenario->probe)
                fc_probe(&run);
        }
        fc_decisions_update(&run);
        err = fc_run_conclude(&run, &start, summary);
    }
    if (err != FC_OK && error->text[0] == 0)
        (void)fc_error_set(error, err, "%s", fc_err_text(err));
    finish(&run);
    return err;
}
