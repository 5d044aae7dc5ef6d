/* Ends a run: builds its summary, and checks that against the limits that the scenario expects.
 *
 * `run->fleet` holds the simulated nodes. Its `world` is set if they are full nodes, with replicas,
 * and is NULL for light nodes. The overlay is the graph of the nodes' links, and the underlay is
 * the physical network beneath it. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/results/build.h"
#include "sim/results/identities.h"
#include "sim/results/recount.h"
#include "sim/run/bootstrap.h"
#include "sim/run/priv.h"
#include "sim/scenario/text.h"

/* Whether `node` is the end that records its link to `peer`. Normally that is the end with the
 * lower number. The victim of an eclipse attack always does, because the attackers do not list
 * their victims as neighbours. */
static bool reports_link(const struct fc_run *run, uint32_t node, uint32_t peer)
{
    return node < peer || fc_collude_is_victim(run, peer, node);
}

/* Records the final overlay, without the links that have no physical route. */
static void record_links(struct fc_run *run)
{
    uint32_t cap = fc_fleet_count(&run->fleet);
    uint32_t *peers = malloc(cap * sizeof *peers);
    for (uint32_t i = 0; peers && i < fc_fleet_count(&run->fleet); i++) {
        if (!fc_fleet_is_up(&run->fleet, i))
            continue;
        uint32_t count = fc_fleet_neighbours(&run->fleet, i, peers, cap);
        for (uint32_t j = 0; j < count && j < cap; j++)
            if (peers[j] != FC_WORLD_NONE && reports_link(run, i, peers[j]) &&
                fc_underlay_connected(run->underlay, i, peers[j]))
                fc_results_link(run->results, i, peers[j],
                                fc_underlay_latency_us(run->underlay, i, peers[j]));
    }
    free(peers);
}

/* Builds the overlay graph of the running nodes. Returns false when out of memory. */
static bool build_overlay(const struct fc_run *run, struct fc_topology *graph)
{
    struct fc_topology_fault fault;
    uint32_t links = fc_results_link_count(run->results), total = fc_fleet_count(&run->fleet);
    uint32_t *vertex_of = calloc(total, sizeof *vertex_of);
    graph->sites = calloc(total, sizeof *graph->sites);
    graph->edges = calloc(links, sizeof *graph->edges);
    bool allocated = vertex_of && graph->sites && graph->edges;

    for (uint32_t i = 0; allocated && i < total; i++) {
        if (!fc_fleet_is_up(&run->fleet, i))
            continue;
        struct fc_site *site = &graph->sites[graph->node_count];
        snprintf(site->name, sizeof site->name, "n%u", i);
        site->hub = FC_TOPOLOGY_NONE;
        vertex_of[i] = graph->node_count++;
    }
    for (uint32_t i = 0; allocated && i < links; i++) {
        uint32_t a, b;
        fc_results_link_at(run->results, i, &a, &b);
        graph->edges[graph->edge_count++] =
            (struct fc_edge){.a = vertex_of[a], .b = vertex_of[b], .latency_us = 1};
    }
    free(vertex_of);
    return allocated && fc_topology_index(graph, &fault) == FC_OK;
}

/* Adds the overlay's graph statistics to the summary. Paths are measured from at most SOURCES
 * nodes. */
static void describe_overlay(struct fc_run *run, struct fc_summary *summary)
{
    enum { NODES_MAX = 20000, SOURCES = 200 };
    struct fc_topology graph = {};
    struct fc_topology_shape shape;
    if (fc_results_link_count(run->results) == 0)
        return;
    if (run->fleet.nodes > NODES_MAX) {
        fc_warn(&run->warnings, "overlay-size-limit", 1,
                "path_mean, diameter, clustering and components are measured for at most %d nodes; "
                "compute them from links.csv",
                NODES_MAX);
        return;
    }
    if (build_overlay(run, &graph) && fc_topology_describe(&graph, SOURCES, &shape) == FC_OK) {
        summary->value[FC_MEASURE_PATH_MEAN] = shape.path_hops_mean;
        summary->value[FC_MEASURE_DIAMETER] = shape.diameter_hops;
        summary->value[FC_MEASURE_CLUSTERING] = shape.clustering;
        summary->value[FC_MEASURE_COMPONENTS] = shape.components;
        fc_warn(&run->warnings, "path-sample-limit", graph.node_count > SOURCES,
                "path_mean and diameter come from a sample of %d nodes; links.csv has the whole "
                "overlay",
                SOURCES);
        fc_topology_shape_finish(&shape);
    }
    fc_topology_finish(&graph);
}

/* Returns the mean number of database rows in the running full nodes. */
double fc_run_rows(const struct fc_run *run)
{
    uint64_t rows = 0, replicas = 0;
    for (uint32_t i = 0; i < fc_fleet_count(&run->fleet); i++) {
        struct fc_kv_stat stat;
        if (!fc_fleet_is_up(&run->fleet, i) ||
            fc_kv_stat(fc_replica_kv(fc_world_replica(run->fleet.world, i)), &stat) != FC_OK)
            continue;
        for (int table = 0; table < FC_TABLE_COUNT; table++)
            rows += stat.rows[table];
        replicas++;
    }
    return replicas ? (double)rows / (double)replicas : 0;
}

static void record_stores(struct fc_run *run)
{
    for (uint32_t i = 0; run->fleet.world && i < fc_fleet_count(&run->fleet); i++) {
        struct fc_kv_stat stat;
        if (fc_fleet_is_up(&run->fleet, i) &&
            fc_kv_stat(fc_replica_kv(fc_world_replica(run->fleet.world, i)), &stat) == FC_OK)
            fc_results_store_bytes(run->results, i, stat.used_bytes);
    }
}

/* Records whether a measured value meets a limit. The limit is a minimum if `at_least` is true, and
 * otherwise a maximum. */
static void add_expectation(struct fc_summary *summary, const char *name, const char *unit,
                            double value, double limit, bool at_least)
{
    struct fc_summary_expect *expectation = &summary->expects[summary->expect_count++];
    snprintf(expectation->name, sizeof expectation->name, "%s", name);
    snprintf(expectation->unit, sizeof expectation->unit, "%s", unit);
    expectation->limit = limit;
    expectation->value = value;
    expectation->at_least = at_least;
    expectation->met = at_least ? value >= limit : value <= limit;
}

/* Adds an upper limit on a ratio, if the scenario sets one. The limit is in millionths. */
static void expect_at_most(struct fc_summary *summary, const char *name, uint32_t limit_ppm,
                           enum fc_measure measure)
{
    if (limit_ppm != UINT32_MAX)
        add_expectation(summary, name, "1", summary->value[measure], limit_ppm / 1e6, false);
}

/* UINT32_MAX and FC_SCENARIO_ANY mark the limits that the scenario does not set. */
static void check_expectations(const struct fc_run *run, struct fc_summary *summary)
{
    const struct fc_expect_spec *limits = &run->scenario->expect;
    const double *value = summary->value;
    if (limits->delivery_ppm_min != UINT32_MAX)
        add_expectation(summary, "delivery", "share", value[FC_MEASURE_DELIVERY],
                        limits->delivery_ppm_min / 1e6, true);
    expect_at_most(summary, "redundancy", limits->redundancy_ppm_max, FC_MEASURE_RMR);
    expect_at_most(summary, "bytes_ratio", limits->bytes_ratio_ppm_max, FC_MEASURE_BYTES_RATIO);
    expect_at_most(summary, "last_ratio", limits->last_ratio_ppm_max, FC_MEASURE_LAST_RATIO_P99);
    if (limits->converge_us_max != FC_SCENARIO_ANY)
        add_expectation(summary, "converge", "s", value[FC_MEASURE_CONVERGE_MAX_US] / 1e6,
                        (double)limits->converge_us_max / 1e6, false);
    expect_at_most(summary, "heal_bytes", limits->heal_bytes_ratio_ppm_max, FC_MEASURE_HEAL_RATIO);
    expect_at_most(summary, "growth", limits->growth_ppm_max, FC_MEASURE_ROWS_GROWTH);
    if (limits->eclipsed_ppm_max != UINT32_MAX)
        add_expectation(summary, "eclipsed", "share", value[FC_MEASURE_ECLIPSED_SHARE],
                        limits->eclipsed_ppm_max / 1e6, false);
    if (limits->memory_bytes_max != FC_SCENARIO_ANY)
        add_expectation(summary, "memory", "B", value[FC_MEASURE_RSS_BYTES],
                        (double)limits->memory_bytes_max, false);
    if (limits->speed_milli_min != UINT32_MAX)
        add_expectation(summary, "speed", "1", value[FC_MEASURE_RUN_US] / value[FC_MEASURE_WALL_US],
                        limits->speed_milli_min / 1000.0, true);
}

/* A run without faults, such as a control run, has no recovery to measure. This marks its
 * expectations about faults as met, and warns that they were not checked.
 *
 * Newcomers normally come from `join` faults, so the same applies to the expectation "eclipsed".
 * The exception is a run whose initial nodes join one by one (`joins`). */
static void waive_fault_expectations(struct fc_run *run, struct fc_summary *summary)
{
    static const char *const about_faults[] = {"converge", "heal_bytes", "eclipsed", nullptr};
    const struct fc_scenario *scenario = run->scenario;
    const bool joins = scenario->federation.start == FC_START_JOIN;
    /* Also warn if the scenario has bootstrap lists that no newcomer will use. */
    bool should_warn = fc_bootstrap_has_lists(&scenario->bootstrap) && !joins;
    if (scenario->fault_count > 0)
        return;
    for (uint32_t i = 0; i < summary->expect_count; i++) {
        struct fc_summary_expect *expectation = &summary->expects[i];
        if (!fc_is_one_of(expectation->name, about_faults))
            continue;
        if (joins && strcmp(expectation->name, "eclipsed") == 0)
            continue; /* the initial nodes are newcomers */
        expectation->met = true;
        should_warn = true;
    }
    fc_warn(&run->warnings, "no-faults", should_warn,
            "the run has no faults, so the measures of convergence, recovery and newcomers are "
            "empty, and expectations about them are not checked");
}

/* Whether every version that a node accepts comes with its documents. A module may give its packets
 * any size, a dishonest node may sign a version without them, and governors may take them down. */
static bool are_all_documents_sent(const struct fc_run *run)
{
    if (run->modules.count > 0 || run->scenario->dishonest_count > 0)
        return false;
    for (uint32_t i = 0; i < run->fault_count; i++) {
        const enum fc_fault_kind kind = run->faults[i]->spec.kind;
        if (kind != FC_FAULT_JOIN && fc_fault_has(kind, FC_FAULT_OF_FULL))
            return false;
    }
    return true;
}

/* Checks the figures against each other, and with `run.probe` against the raw events. A
 * contradiction is a bug in the simulator. Any run warns of it, and a probing run fails. */
static enum fc_err verify_figures(struct fc_run *run, const struct fc_summary *summary)
{
    struct fc_error contradiction = {};
    bool agree = fc_identities_hold(run->results, summary, &contradiction);
    if (agree && are_all_documents_sent(run))
        agree = fc_identities_floor_holds(run->results, summary, &contradiction);
    if (agree && run->scenario->probe && run->fleet.world) {
        const enum fc_err err = fc_recount_compare(run->results, summary, &contradiction);
        if (err == FC_E_NOMEM)
            return err;
        agree = err == FC_OK;
    }
    if (agree)
        return FC_OK;

    fc_warn(&run->warnings, "figures-disagree", 1,
            "the figures contradict each other: %s; this is a bug in the simulator, so please "
            "report it with the scenario",
            contradiction.text);
    if (run->scenario->probe)
        fc_promise_broken(run, "the figures contradict each other: %s", contradiction.text);
    return FC_OK;
}

enum fc_err fc_run_conclude(struct fc_run *run, const struct fc_results_cost *start,
                            struct fc_summary *summary)
{
    struct fc_results_cost cost = {};
    fc_results_cost_read(&cost, start);
    cost.events = fc_fleet_events(&run->fleet);
    record_links(run);
    record_stores(run);
    fc_summary_init(summary);
    enum fc_err err = fc_results_finish(run->results, fc_run_now_us(run), &cost, summary);
    if (err == FC_E_IO || err == FC_E_FULL)
        (void)fc_error_set(run->error, err, "%s: %s", run->config.events_path, strerror(errno));
    if (err != FC_OK)
        return err;

    /* What identifies the run. */
    fc_text_fit(run->scenario->name, summary->name, sizeof summary->name);
    fc_text_fit(run->scenario->about, summary->about, sizeof summary->about);
    snprintf(summary->version, sizeof summary->version, "%s", FEDCAT_VERSION);
    snprintf(summary->commit, sizeof summary->commit, "%s", fc_build_commit());
    if (run->config.command && strlen(run->config.command) < sizeof summary->command)
        fc_text_fit(run->config.command, summary->command, sizeof summary->command);
    summary->seed = run->scenario->seed;
    for (uint32_t i = 0; i < run->config.set_count && i < FC_SUMMARY_SETS_MAX; i++)
        summary->sets[summary->set_count++] = run->config.sets[i];
    struct fc_hash trace =
        run->fleet.world ? fc_world_trace_hash(run->fleet.world) : fc_hasher_end(&run->trace);
    fc_hex(trace.b, sizeof trace.b, summary->trace);

    describe_overlay(run, summary);
    uint64_t now_us = fc_run_now_us(run), from_us = run->scenario->measure_us;
    fc_underlay_summarize(run->underlay, now_us > from_us ? now_us - from_us : 0, summary);
    fc_run_modules_conclude(run, summary);
    /* Growth compares the replicas' final size with their size halfway through the run. */
    if (run->fleet.world && run->rows_midway > 0) {
        summary->value[FC_MEASURE_ROWS] = fc_run_rows(run);
        summary->value[FC_MEASURE_ROWS_GROWTH] = summary->value[FC_MEASURE_ROWS] / run->rows_midway;
    }
    fc_eclipse_conclude(run, summary);

    err = verify_figures(run, summary);
    if (err != FC_OK)
        return err;
    /* Copy the first invariant that was violated, if any, with the nodes' names as the user knows
     * them. */
    fc_names_copy(run, run->failure, summary->failure, sizeof summary->failure);

    check_expectations(run, summary);
    waive_fault_expectations(run, summary);
    fc_run_network_limits(run);
    fc_run_warn_if_idle(run, summary);
    fc_countries_warn_of_hubs(run);
    fc_run_warn_of_unused_keys(run);
    fc_warnings_merge(&summary->warnings, &run->warnings);
    if (run->config.out_dir)
        return fc_run_write(run, summary);
    return FC_OK;
}

bool fc_run_passed(const struct fc_summary *summary)
{
    for (uint32_t i = 0; i < summary->expect_count; i++)
        if (!summary->expects[i].met)
            return false;
    return summary->failure[0] == 0;
}
