/* Warns of keys that a scenario sets but that had no effect on its run. They are not refused,
 * because a sweep often varies one key that another depends on.
 *
 * A scenario does not remember which keys its file had, so a key counts as set if it differs from
 * its default. */
#include <stdio.h>
#include <string.h>

#include "net/view/registry.h"
#include "sim/run/priv.h"
#include "sim/scenario/classes.h"
#include "sim/scenario/module_load.h"
#include "sim/scenario/modules.h"
#include "store/core/replica/large_version.h"

/* Each key has a code of its own, because a summary keeps one text for each code. */
static void warn_if(struct fc_run *run, bool is_unused, const char *key, const char *why)
{
    char code[FC_WARNING_CODE_SIZE];
    snprintf(code, sizeof code, "unused-%s", key);
    fc_warn(&run->warnings, code, is_unused, "%s has no effect: %s", key, why);
}

static bool has_fanout(const char *spread)
{
    return strcmp(spread, "eager") == 0 || !fc_module_spread(spread);
}

static bool is_joiner(const struct fc_run *run, uint32_t node)
{
    return node >= run->fleet.nodes && fc_classes_of(&run->classes, node) != FC_CLASS_NONE;
}

static void check_federation(struct fc_run *run, const struct fc_federation_spec *defaults)
{
    static const char only_full[] = "it does not apply to light nodes";
    const struct fc_federation_spec *federation = &run->scenario->federation;
    const bool is_light = federation->kind == FC_NODE_LIGHT;
    bool is_fanout_used = false;
    for (uint32_t i = 0; i < run->classes.count; i++)
        if (has_fanout(run->classes.list[i].spec.spread))
            is_fanout_used = true;

    warn_if(run, federation->fanout != defaults->fanout && !is_fanout_used, "federation.fanout",
            "only spread: eager and protocol modules have a fanout");
    warn_if(run, federation->active != 0 && strcmp(federation->view, "static") == 0,
            "federation.active", "with view: static, the topology decides who is linked");
    warn_if(run, federation->entry_bytes != defaults->entry_bytes && federation->entries == 0,
            "federation.entry_size", "there are no initial entries; set federation.entries");
    warn_if(run, is_light && federation->governors != defaults->governors, "federation.governors",
            only_full);
    warn_if(run, is_light && federation->pace != defaults->pace, "federation.pace", only_full);
    warn_if(run, is_light && federation->batch_us != 0, "federation.batch", only_full);
    warn_if(run, is_light && !federation->checkpoints, "federation.checkpoints", only_full);
    warn_if(run, is_light && run->scenario->probe, "run.probe", only_full);
}

/* Whether reading the topology's file left a note whose kind begins with this text. */
static bool has_note(const struct fc_topology *topology, const char *prefix)
{
    for (uint32_t i = 0; i < topology->note_count; i++)
        if (strncmp(topology->notes[i].kind, prefix, strlen(prefix)) == 0)
            return true;
    return false;
}

static void check_topology_file(struct fc_run *run)
{
    static const char nothing_estimated[] = "no edge's latency was estimated from a distance";
    const struct fc_import_options *options = &run->scenario->topology_import;
    const bool has_estimates = has_note(&run->topology, "latency-from-");
    if (!run->scenario->topology_file)
        return;
    warn_if(run,
            options->values[FC_IMPORT_LATENCY][0] != 0 && !has_estimates &&
                !has_note(&run->topology, "stated-latency"),
            "topology.latency", "it is for edges without a latency, and the file has none");
    warn_if(run, options->values[FC_IMPORT_INFLATION][0] != 0 && !has_estimates,
            "topology.inflation", nothing_estimated);
    warn_if(run, options->values[FC_IMPORT_HOP][0] != 0 && !has_estimates, "topology.hop",
            nothing_estimated);
}

static void check_links(struct fc_run *run)
{
    const struct fc_links_spec *links = &run->scenario->links;
    bool has_jitter = links->jitter_us != 0;
    for (uint32_t i = 0; i < run->scenario->fault_count; i++)
        if (run->scenario->faults[i].jitter_us != 0)
            has_jitter = true;
    const bool has_shape =
        links->jitter_kind == FC_JITTER_LOGNORMAL || links->jitter_kind == FC_JITTER_PARETO;

    warn_if(run, links->jitter_kind != FC_JITTER_UNIFORM && !has_jitter, "links.jitter_kind",
            "there is no jitter; set links.jitter");
    warn_if(run, links->jitter_shape_milli != 0 && !has_shape, "links.jitter_shape",
            "only lognormal and pareto have a shape; set links.jitter_kind");
}

static bool has_dial_only_nodes(const struct fc_run *run)
{
    for (uint32_t node = 0; node < fc_fleet_count(&run->fleet); node++)
        if (fc_classes_spec(&run->classes, node) && fc_fleet_dials_only(&run->fleet, node))
            return true;
    return false;
}

static void check_class(struct fc_run *run, uint32_t index)
{
    const struct fc_class_spec *given = &run->scenario->classes[index];
    const struct fc_class_spec *class = &run->classes.list[index].spec;
    const bool serves_dial_only_nodes =
        !class->dials_only && strcmp(class->view, "registry") == 0 && has_dial_only_nodes(run);

    warn_if(run, given->fanout != 0 && !has_fanout(class->spread), "classes.fanout",
            "only spread: eager and protocol modules have a fanout");
    warn_if(run, given->active != 0 && strcmp(class->view, "static") == 0, "classes.active",
            "with view: static, the topology decides who is linked");
    warn_if(run,
            given->active > FC_REGISTRY_HUBS && class->dials_only &&
                strcmp(class->view, "registry") == 0,
            "classes.active", "a dial-only node keeps at most three links");
    warn_if(run, given->dial_only_max != 0 && !serves_dial_only_nodes, "classes.dial_only_max",
            "it needs view: registry, a class that accepts connections, and dial-only nodes");
    fc_warn(&run->warnings, "empty-class",
            fc_scenario_class_is_for_joiners(run->scenario, class->name) &&
                !fc_scenario_class_has_joiners(run->scenario, class->name),
            "class %s has count: 0 and no node joins it, so its settings have no effect",
            class->name);
}

static void check_workload(struct fc_run *run, const struct fc_workload_spec *work)
{
    const struct fc_scenario *scenario = run->scenario;
    warn_if(run, work->zipf_milli != 0 && work->in_turn, "workload.zipf",
            "with in_turn, all feeds publish equally often");
    warn_if(run, work->update_ppm != 0 && work->delete_ppm == 0 && run->fleet.light,
            "workload.updates", "light nodes keep no entries; it only shifts the random draws");
    warn_if(run,
            work->shared_ppm != 0 && run->fleet.light &&
                work->ops * work->content_bytes_max <= FC_LARGE_VERSION_BYTES,
            "workload.shared", "light nodes compress only deltas above 64 KiB");
    fc_warn(&run->warnings, "joiners-left-out",
            work->class_name[0] != 0 && fc_scenario_class_has_joiners(scenario, work->class_name) &&
                !fc_scenario_class_is_for_joiners(scenario, work->class_name),
            "only the initial nodes of class %s publish; to let joiners publish, give them a class "
            "with count: 0, and name it in a workload",
            work->class_name);
}

/* -- joiners ---------------------------------------------------------------------------------- */

static bool is_selected_place(const struct fc_pick *pick, const struct fc_site *site)
{
    for (uint32_t i = 0; i < pick->count; i++) {
        if (pick->kind == FC_PICK_COUNTRIES && strcmp(pick->countries[i], site->country) == 0)
            return true;
        if (pick->kind == FC_PICK_SITES && strcmp(pick->names[i], site->name) == 0)
            return true;
    }
    return false;
}

/* Whether a reader of the scenario would expect the selection to include this joiner. A random
 * share or count of all nodes promises nothing about any one of them. */
static bool seems_selected(const struct fc_run *run, const struct fc_pick *pick, uint32_t node)
{
    if (fc_pick_is_zero(pick) || !fc_classes_match(&run->classes, node, pick->class_name))
        return false;
    if (pick->kind == FC_PICK_COUNTRIES || pick->kind == FC_PICK_SITES)
        return is_selected_place(pick, &run->topology.sites[run->site_of[node]]);
    return pick->kind == FC_PICK_ALL || pick->class_name[0] != 0;
}

/* The last time at which the fault could affect a node. */
static uint64_t last_effect_us(const struct fc_fault_spec *fault)
{
    const bool never_ends = fc_fault_has(fault->kind, FC_WITH_FOR) && fault->for_us == 0;
    if (never_ends || fault->every_us != 0)
        return UINT64_MAX;
    return fault->at_us + fault->for_us;
}

static void check_joiner(struct fc_run *run, uint32_t node)
{
    const struct fc_scenario *scenario = run->scenario;
    fc_warn(&run->warnings, "joiners-reachable",
            scenario->federation.dials_only_ppm != 0 && !fc_fleet_dials_only(&run->fleet, node),
            "federation.dials_only applies only to the initial nodes; to make joiners dial-only, "
            "give them a class with dials_only: yes");

    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fc_fault_spec *fault = &scenario->faults[i];
        /* An outage cuts off every node at its sites. */
        if (!fc_fault_has(fault->kind, FC_WITH_PICK) ||
            fc_fault_has(fault->kind, FC_FAULT_OF_UNDERLAY))
            continue;
        fc_warn(&run->warnings, "joiners-spared",
                fc_results_joined_us(run->results, node) < last_effect_us(fault) &&
                    seems_selected(run, &fault->pick, node),
                "faults.%u (%s) selects only initial nodes, so it spared a node that had joined; "
                "site-down and edge-down affect joiners too",
                i, fc_fault_name(fault->kind));
    }
}

void fc_run_warn_of_unused_keys(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    struct fc_scenario defaults;
    const char *module;
    if (fc_scenario_init(&defaults, "defaults") != FC_OK)
        return;

    check_federation(run, &defaults.federation);
    check_topology_file(run);
    check_links(run);
    for (uint32_t i = 0; i < scenario->class_count; i++)
        check_class(run, i);
    for (uint32_t i = 0; i < scenario->workload_count; i++)
        check_workload(run, &scenario->workload[i]);
    for (uint32_t node = 0; node < fc_fleet_count(&run->fleet); node++)
        if (is_joiner(run, node))
            check_joiner(run, node);
    for (uint32_t i = 0; (module = fc_scenario_module_name(scenario, i)); i++)
        fc_warn(&run->warnings, "unused-modules", !fc_scenario_uses_module(scenario, module),
                "modules.%s has no effect: neither the federation nor a class has it as its spread",
                module);
    warn_if(run,
            scenario->bootstrap.eclipsed_after_us != defaults.bootstrap.eclipsed_after_us &&
                !fc_bootstrap_has_lists(&scenario->bootstrap),
            "bootstrap.eclipsed_after",
            "there are no lists; set bootstrap.class or bootstrap.peers");
    fc_scenario_finish(&defaults);
}
