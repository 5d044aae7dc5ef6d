/* Places the nodes of a run at the sites of its topology. Note that a topology's `node_count`
 * counts sites, not simulated nodes.
 *
 * A scenario says how with a struct fc_place_spec. That has a rule, an optional selection of sites
 * (`where`), and optionally a number of nodes for `each` site or country. In the last case, the
 * number of nodes depends on the topology, and is computed here first.
 *
 * Nodes are placed in groups. A class of nodes that has placement settings of its own is one group,
 * with the class's index as its number. All other nodes form the group FC_CLASS_NONE, and follow
 * the scenario's default placement. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/placement.h"
#include "sim/run/priv.h"
#include "sim/underlay/sites.h"

/* Returns the generator for one numbered stream of random numbers. It is separate from the run's,
 * so that placement does not change the run's other choices. The stream's number goes into the
 * first 16 bytes of the seed, because the first number drawn depends on those alone. */
static struct fc_rng placement_rng(const struct fc_run *run, uint32_t stream)
{
    uint8_t seed[32] = {'s', 'i', 't', 'e'};
    struct fc_rng rng;
    fc_put_be64(seed + 8, run->scenario->seed);
    fc_put_be32(seed + 4, stream);
    fc_rng_init(&rng, seed);
    return rng;
}

static bool has_own_place(const struct fc_scenario *scenario, uint32_t class)
{
    if (class >= scenario->class_count)
        return false;
    const struct fc_place_spec *place = &scenario->classes[class].place;
    return place->rule != FC_PLACE_INHERITED || place->where.kind != FC_PICK_ALL || place->each;
}

static uint32_t group_of(const struct fc_run *run, uint32_t node)
{
    uint32_t class = fc_classes_of(&run->classes, node);
    return has_own_place(run->scenario, class) ? class : FC_CLASS_NONE;
}

/* Lists the sites that a group may use. A class's own settings override the default placement. The
 * caller finishes the placement, even on failure. */
static enum fc_err init_group_placement(struct fc_run *run, uint32_t group,
                                        struct fc_placement *placement)
{
    const struct fc_scenario *scenario = run->scenario;
    struct fc_place_spec spec = scenario->placement.place;
    struct fc_topology_fault fault = {.text = "out of memory"};
    if (group != FC_CLASS_NONE) {
        const struct fc_place_spec *class_place = &scenario->classes[group].place;
        if (class_place->rule != FC_PLACE_INHERITED)
            spec.rule = class_place->rule;
        spec.outside = class_place->outside;
        if (class_place->where.kind != FC_PICK_ALL)
            spec.where = class_place->where;
    }

    /* A class that inherits a random selection of sites must draw the same one. */
    bool own_sites =
        group != FC_CLASS_NONE && scenario->classes[group].place.where.kind != FC_PICK_ALL;
    struct fc_rng rng = placement_rng(run, own_sites ? group : FC_CLASS_NONE);
    enum fc_err err =
        fc_placement_init(placement, &run->sites, &spec, run->usable_sites, &rng, &fault);
    if (err != FC_OK)
        (void)fc_error_set(run->error, err, "%s: %s%s %s", scenario->name,
                           group == FC_CLASS_NONE ? "placement" : "class ",
                           group == FC_CLASS_NONE ? "" : scenario->classes[group].name, fault.text);
    return err;
}

/* -- the number of nodes ---------------------------------------------------------------------- */

/* Marks only the sites in the topology's largest connected component as usable. fc_routes_part
 * returns the number of a site's component. */
static enum fc_err restrict_to_largest_component(struct fc_run *run)
{
    uint32_t count = run->topology.node_count, largest = 0;
    struct fc_routes *routes = nullptr;
    uint32_t *sizes = calloc(count, sizeof *sizes);
    run->usable_sites = calloc(count, sizeof *run->usable_sites);
    enum fc_err err = FC_E_NOMEM;
    if (sizes && run->usable_sites)
        err = fc_routes_create(&run->topology, 0, &routes);
    if (err == FC_OK) {
        for (uint32_t i = 0; i < count; i++)
            sizes[fc_routes_part(routes, i)]++;
        for (uint32_t i = 0; i < count; i++)
            if (sizes[i] > sizes[largest])
                largest = i;
        for (uint32_t i = 0; i < count; i++)
            run->usable_sites[i] = fc_routes_part(routes, i) == largest;
        fc_warn(&run->warnings, "sites-left-out", count - sizes[largest],
                "%u of %u sites get no nodes because they have no path to the largest part of the "
                "topology",
                count - sizes[largest], count);
    }
    fc_routes_destroy(routes);
    free(sizes);
    return err;
}

/* Counts the nodes of a group that has `each` nodes per site or country. The count saturates just
 * above the limit. */
static enum fc_err count_group(struct fc_run *run, uint32_t group, uint32_t each, uint32_t *count)
{
    struct fc_placement placement;
    enum fc_err err = init_group_placement(run, group, &placement);
    uint64_t nodes = (uint64_t)placement.unit_count * each;
    fc_placement_finish(&placement);
    *count = nodes <= FC_SCENARIO_NODES_MAX ? (uint32_t)nodes : FC_SCENARIO_NODES_MAX + 1;
    return err;
}

/* Replaces `each` in classes by a count. This changes `run->own`, the run's writable copy of the
 * scenario.
 *
 * The classes determine the size of the federation if at least one uses `each`, and all have a
 * fixed size. `*sum` is then their total, and otherwise 0. */
static enum fc_err count_classes(struct fc_run *run, uint32_t *sum)
{
    bool any_has_each = false, all_counted = true;
    *sum = 0;
    for (uint32_t i = 0; i < run->own.class_count; i++) {
        struct fc_class_spec *class = &run->own.classes[i];
        if (class->place.each != 0) {
            enum fc_err err = count_group(run, i, class->place.each, &class->pick.count);
            if (err != FC_OK)
                return err;
            /* Make the rule explicit, so that the class stays a group of its own once `each` is
             * cleared. */
            if (class->place.rule == FC_PLACE_INHERITED)
                class->place.rule = run->own.placement.place.rule;
            class->pick.kind = FC_PICK_COUNT;
            class->place.each = 0;
            any_has_each = true;
        }
        all_counted =
            all_counted && (class->pick.kind == FC_PICK_COUNT || class->pick.kind == FC_PICK_LIST);
        *sum += class->pick.count;
    }
    if (!any_has_each || !all_counted)
        *sum = 0;
    return FC_OK;
}

/* Determines the sizes of the classes and of the federation, where they depend on the topology, and
 * validates the scenario with them. The number of nodes is the first of these that applies:
 * 1. The scenario's federation.nodes, if it is not 0.
 * 2. The default placement's `each`, times its number of sites or countries.
 * 3. The sum of the classes' sizes, if count_classes finds one.
 * 4. One node for each site or country of the default placement. */
enum fc_err fc_run_count_nodes(struct fc_run *run)
{
    struct fc_scenario *scenario = &run->own;
    uint32_t *nodes = &scenario->federation.nodes, each = scenario->placement.place.each, sum = 0;
    run->sites.topology = &run->topology;
    enum fc_err err = FC_OK;
    if (scenario->placement.largest_part)
        err = restrict_to_largest_component(run);
    if (err == FC_OK)
        err = count_classes(run, &sum);
    if (err == FC_OK && *nodes == 0 && each == 0)
        *nodes = sum;
    if (err == FC_OK && *nodes == 0)
        err = count_group(run, FC_CLASS_NONE, each ? each : 1, nodes);
    if (err != FC_OK)
        return err;

    scenario->placement.place.each = 0;
    scenario->topology.nodes = *nodes;
    if (*nodes > FC_SCENARIO_NODES_MAX)
        return fc_error_set(run->error, FC_E_ARG,
                            "%s: the placement exceeds the limit of %d nodes; lower 'each'",
                            scenario->name, FC_SCENARIO_NODES_MAX);
    return fc_scenario_check(scenario, run->error) == FC_OK ? FC_OK : FC_E_ARG;
}

/* -- placing ---------------------------------------------------------------------------------- */

/* Sets `run->site_of` for the group's initial nodes, and warns about sites or countries that are
 * left out. */
static enum fc_err place_group(struct fc_run *run, uint32_t group)
{
    struct fc_placement placement;
    struct fc_rng rng =
        placement_rng(run, ~group); /* another stream than the one that selects sites */
    uint32_t nodes = run->scenario->federation.nodes, count = 0, index = 0;
    for (uint32_t i = 0; i < nodes; i++)
        if (group_of(run, i) == group)
            count++;
    enum fc_err err = init_group_placement(run, group, &placement);
    for (uint32_t i = 0; err == FC_OK && i < nodes; i++)
        if (group_of(run, i) == group)
            run->site_of[i] = fc_placement_site(&placement, index++, count, &rng);

    if (count > 0 && placement.skipped > 0 && !fc_warnings_find(&run->warnings, "no-country"))
        fc_warn(&run->warnings, "no-country", placement.skipped,
                "placement by country leaves out %u sites that have no country", placement.skipped);
    bool fills_in_order = placement.rule == FC_PLACE_SITE || placement.rule == FC_PLACE_COUNTRY;
    if (fills_in_order && count > 0 && count < placement.unit_count && run->scenario->topology_file)
        fc_warn(&run->warnings, "first-sites-only", 1,
                "%u nodes fill only the first %u of %u %s; place them by even or random to spread "
                "them",
                count, count, placement.unit_count,
                placement.rule == FC_PLACE_SITE ? "sites" : "countries");
    fc_placement_finish(&placement);
    return err;
}

static enum fc_err check_connected(struct fc_run *run)
{
    const struct fc_site *sites = run->topology.sites;
    for (uint32_t i = 1; i < run->scenario->federation.nodes; i++) {
        if (fc_underlay_connected(run->underlay, 0, i))
            continue;
        return fc_error_set(
            run->error, FC_E_ARG,
            "%s: the topology is not connected: there is no path between the nodes at '%s' "
            "and '%s'; add an edge, set placement.largest_part=yes, or choose "
            "placement.sites or placement.countries within one part",
            run->scenario->name, sites[run->site_of[0]].name, sites[run->site_of[i]].name);
    }
    return FC_OK;
}

/* Warns that this many nodes share a site with another, if the scenario gives no latency for that.
 * A complete graph (`whole`) gets no warning. */
static void warn_about_site_latency(struct fc_run *run, uint32_t nodes)
{
    if (!run->topology.whole && run->scenario->placement.site_latency_us == 0)
        fc_warn(&run->warnings, "site-latency-default", nodes,
                "some nodes share a site, and the latency within a site is assumed to be %u us; "
                "set placement.site_latency",
                fc_underlay_site_latency_us(&run->topology));
}

/* Records the first node at each site, which takes the site's name. */
static enum fc_err find_first_nodes(struct fc_run *run)
{
    uint32_t sharing = 0;
    run->first_at = malloc(run->topology.node_count * sizeof *run->first_at);
    if (!run->first_at)
        return FC_E_NOMEM;
    /* Fill the array with FC_TOPOLOGY_NONE. */
    memset(run->first_at, 0xff, run->topology.node_count * sizeof *run->first_at);
    for (uint32_t i = 0; i < run->scenario->federation.nodes; i++)
        if (run->first_at[run->site_of[i]] == FC_TOPOLOGY_NONE)
            run->first_at[run->site_of[i]] = i;
        else
            sharing++;
    warn_about_site_latency(run, sharing);
    return FC_OK;
}

enum fc_err fc_run_place_nodes(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    run->site_of = calloc(run->total, sizeof *run->site_of);
    if (!run->site_of)
        return FC_E_NOMEM;

    enum fc_err err = place_group(run, FC_CLASS_NONE);
    for (uint32_t i = 0; err == FC_OK && i < scenario->class_count; i++)
        if (has_own_place(scenario, i))
            err = place_group(run, i);
    /* Participants without a node are at their host's site. Later joiners move when they join. */
    for (uint32_t i = scenario->federation.nodes; err == FC_OK && i < run->total; i++)
        run->site_of[i] = run->site_of[i % scenario->federation.nodes];

    if (err == FC_OK)
        err = fc_underlay_create(
            &(struct fc_underlay_config){.topology = &run->topology,
                                         .site_of = run->site_of,
                                         .nodes = run->total,
                                         .site_latency_us = scenario->placement.site_latency_us},
            &run->underlay);
    if (err == FC_OK)
        err = check_connected(run);
    if (err != FC_OK)
        return err;
    return find_first_nodes(run);
}

/* The group's initial node with this rank, counted from 0. It must exist. */
static uint32_t nth_member(const struct fc_run *run, uint32_t group, uint32_t rank)
{
    for (uint32_t node = 0;; node++) {
        if (group_of(run, node) != group)
            continue;
        if (rank == 0)
            return node;
        rank--;
    }
}

/* Whether the scenario says where the group's nodes go. */
static bool has_stated_place(const struct fc_scenario *scenario, uint32_t group)
{
    const struct fc_place_spec *place = &scenario->placement.place;
    return group != FC_CLASS_NONE || place->rule != FC_PLACE_SITE ||
           place->where.kind != FC_PICK_ALL;
}

/* The site that the group's placement gives a joiner, as if all nodes that may join were placed at
 * the start. Returns false when out of memory. */
static bool find_joiner_site(struct fc_run *run, uint32_t node, struct fc_rng *rng, uint32_t *site)
{
    struct fc_placement placement;
    const uint32_t group = group_of(run, node);
    uint32_t earlier = 0;
    for (uint32_t i = run->scenario->federation.nodes; i < node; i++)
        if (fc_classes_of(&run->classes, i) != FC_CLASS_NONE && group_of(run, i) == group)
            earlier++;

    const bool is_found = init_group_placement(run, group, &placement) == FC_OK;
    if (is_found)
        *site = fc_placement_site(&placement, earlier, run->fleet.config.newcomers, rng);
    fc_placement_finish(&placement);
    return is_found;
}

/* A joiner goes to the site of a random initial node of its group. If the group has none, it
 * follows the group's placement, or without one goes to the site of any initial node. */
void fc_run_place_newcomer(struct fc_run *run, uint32_t node)
{
    uint32_t group = group_of(run, node), nodes = run->scenario->federation.nodes, group_size = 0;
    /* Each newcomer has a random stream of its own, numbered above those of the groups. */
    struct fc_rng rng = placement_rng(run, FC_CLASS_NONE + 1 + node);
    for (uint32_t i = 0; i < nodes; i++)
        if (group_of(run, i) == group)
            group_size++;

    uint32_t site;
    if (group_size > 0)
        site = run->site_of[nth_member(run, group, (uint32_t)fc_rng_below(&rng, group_size))];
    else if (!has_stated_place(run->scenario, group) || !find_joiner_site(run, node, &rng, &site))
        site = run->site_of[fc_rng_below(&rng, nodes)];
    fc_underlay_place(run->underlay, node, site);
    warn_about_site_latency(run, 1);

    fc_warn(&run->warnings, "joiner-without-route", !fc_underlay_connected(run->underlay, 0, node),
            "a node joined at '%s', which had no route to node 0; unless an outage is the cause, "
            "set placement.largest_part=yes",
            run->topology.sites[site].name);
}

/* Names a node after its site: "Paris" for the first one there, and otherwise with its number, as
 * "Paris#17". If a site has that very name, further '#' are inserted. */
void fc_run_name_node(struct fc_run *run, uint32_t node, char name[FC_RUN_NAME_SIZE])
{
    const char *site = run->topology.sites[run->site_of[node]].name;
    int length = snprintf(name, FC_RUN_NAME_SIZE, "%s", site);
    if (run->first_at[run->site_of[node]] == node)
        return;
    do {
        name[length++] = '#';
        snprintf(name + length, FC_RUN_NAME_SIZE - (size_t)length, "%u", node);
    } while (fc_sites_lookup(&run->sites, name) != FC_TOPOLOGY_NONE);
}

/* Enters a node into the results, with its site and, if that is `placed` on the map, its
 * coordinates. */
void fc_run_describe_node(struct fc_run *run, uint32_t node, const char *name)
{
    const struct fc_site *site = &run->topology.sites[run->site_of[node]];
    fc_results_node(run->results, node, name, site->country,
                    site->placed ? site->latitude_udeg : FC_RESULTS_NOWHERE,
                    site->placed ? site->longitude_udeg : FC_RESULTS_NOWHERE);
    fc_results_site(run->results, node, site->name);
}

/* Frees all that placing the nodes has allocated. */
void fc_run_unplace(struct fc_run *run)
{
    fc_underlay_destroy(run->underlay);
    fc_sites_finish(&run->sites);
    free(run->site_of);
    free(run->first_at);
    free(run->usable_sites);
}
