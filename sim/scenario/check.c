#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/classes.h"
#include "sim/scenario/fields.h"
#include "sim/scenario/module_load.h"
#include "sim/topology/europe.h"
#include "store/util/limits.h"

enum { DELTA_CONTENT_BYTES_MAX = 64 * 1024 * 1024 };

static bool before_end(const struct fc_scenario_item *check, uint64_t at_us)
{
    return at_us < check->scenario->run_us;
}

static bool sizes_fit(const struct fc_scenario_item *check)
{
    const struct fc_federation_spec *federation = &check->scenario->federation;
    bool light = federation->kind == FC_NODE_LIGHT, lmdb = federation->store == FC_STORE_LMDB;
    if (federation->nodes == 0 && !check->scenario->topology_file &&
        !check->scenario->topology_sites)
        return fc_clash(check->clash, "federation.nodes", "is 'file', which needs topology.file");
    if (light && lmdb)
        return fc_clash(check->clash, "federation.store",
                        "does not apply to light nodes, which have no replica; remove it");
    if (lmdb && federation->nodes > FC_SCENARIO_LMDB_NODES_MAX)
        return fc_clash(check->clash, "federation.nodes", "exceeds the limit of %u for store: lmdb",
                        FC_SCENARIO_LMDB_NODES_MAX);
    if (!light && federation->nodes > FC_SCENARIO_FULL_NODES_MAX)
        return fc_clash(check->clash, "federation.nodes",
                        "exceeds the limit of %u full nodes; set kind: light",
                        FC_SCENARIO_FULL_NODES_MAX);
    return true;
}

static bool catalogue_fits(const struct fc_scenario_item *check)
{
    const struct fc_federation_spec *federation = &check->scenario->federation;
    if (federation->entries == 0)
        return true;
    if (federation->kind == FC_NODE_LIGHT)
        return fc_clash(check->clash, "federation.entries",
                        "does not apply to light nodes, which have no replica; set it to 0");
    if (federation->start != FC_START_SEEDED)
        return fc_clash(check->clash, "federation.entries",
                        "requires start: seeded; add a join fault for nodes that fetch them");
    if ((uint64_t)federation->entries * federation->entry_bytes > FC_SCENARIO_CATALOGUE_BYTES_MAX)
        return fc_clash(check->clash, "federation.entries", "times entry_size exceeds 2 GB");
    return true;
}

static bool federation_fits(const struct fc_scenario_item *check)
{
    const struct fc_scenario *scenario = check->scenario;
    const struct fc_federation_spec *federation = &scenario->federation;
    enum fc_topology_kind kind = scenario->topology.kind;
    bool graph = scenario->topology_file || (kind != FC_TOPOLOGY_WHOLE && kind != FC_TOPOLOGY_MAP);
    if (!sizes_fit(check) || !catalogue_fits(check))
        return false;
    if (federation->join_over_us > 0 && federation->start != FC_START_JOIN)
        return fc_clash(check->clash, "federation.join_over", "requires start: join");
    if (federation->start == FC_START_JOIN && !before_end(check, federation->join_over_us))
        return fc_clash(check->clash, "federation.join_over",
                        "extends past the end of the run (run.for)");
    bool is_static = strcmp(federation->view, "static") == 0;
    if (is_static && !graph)
        return fc_clash(check->clash, "federation.view",
                        "is static, which needs a topology with edges; topology.kind %s has none",
                        fc_topology_kind_name(kind));
    return true;
}

/* What a graph is made from goes together, and with so many nodes. */
static bool topology_fits(const struct fc_scenario_item *check)
{
    struct fc_topology_spec spec = check->scenario->topology;
    struct fc_topology_fault fault = {{0}};
    char key[64];
    uint32_t sites = check->scenario->topology_sites;
    spec.nodes = sites ? sites : check->scenario->federation.nodes;
    if (check->scenario->topology_file || fc_topology_spec_check(&spec, &fault) == FC_OK)
        return true;
    if (fault.param && strcmp(fault.param, "nodes") == 0)
        return fc_clash(check->clash, sites ? "topology.sites" : "federation.nodes",
                        "is invalid: %s", fault.text);
    snprintf(key, sizeof key, "topology%s%s", fault.param ? "." : "",
             fault.param ? fault.param : "");
    for (char *at = key; *at; at++)
        if (*at == '-')
            *at = '_';
    return fc_clash(check->clash, key, "is invalid: %s", fault.text);
}

static bool jitter_fits(const struct fc_scenario_item *check)
{
    const struct fc_links_spec *links = &check->scenario->links;
    if (links->jitter_kind == FC_JITTER_PARETO && links->jitter_shape_milli != 0 &&
        links->jitter_shape_milli <= 1000)
        return fc_clash(check->clash, "links.jitter_shape",
                        "must be above 1 for pareto, or there is no mean");
    return true;
}

static bool placement_fits(const struct fc_scenario_item *check)
{
    const struct fc_scenario *scenario = check->scenario;
    if (scenario->placement.place.each == 0 || scenario->federation.nodes == 0)
        return true;
    return fc_clash(check->clash, "placement.each",
                    scenario->topology_file || scenario->topology_sites
                        ? "sets the number of nodes, and so does federation.nodes; remove one"
                        : "needs topology.file or topology.sites, and no federation.nodes");
}

static bool class_size_fits(const struct fc_scenario_item *check)
{
    const struct fc_class_spec *class = &check->scenario->classes[check->index];
    return class->place.each == 0 || class->pick.kind == FC_PICK_ALL ||
           fc_clash_in(check, "each", "cannot be combined with count, share or nodes; remove one");
}

static bool workload_fits(const struct fc_scenario_item *check)
{
    const struct fc_workload_spec *item = &check->scenario->workload[check->index];
    bool light = check->scenario->federation.kind == FC_NODE_LIGHT;
    if (!before_end(check, item->from_us))
        return fc_clash_in(check, "from", "is after the end of the run (run.for)");
    if (item->update_ppm + item->delete_ppm > 1000000)
        return fc_clash_in(check, "deletes", "and updates add up to more than 100 %%");
    if (item->content_bytes > item->content_bytes_max)
        return fc_clash_in(check, "content", "must list the smaller size first");
    if (!light && item->content_bytes_max > FC_CONTENT_BYTES_MAX)
        return fc_clash_in(check, "content",
                           "exceeds 1 MiB, the limit for a document of full nodes; set "
                           "federation.kind: light");
    if (item->ops * item->content_bytes_max >
        (light ? FC_SCENARIO_LIGHT_BYTES_MAX : DELTA_CONTENT_BYTES_MAX))
        return fc_clash_in(check, "ops", "times the content size exceeds %s per delta",
                           light ? "1 GiB" : "64 MiB");
    return true;
}

static bool on_map(const struct fc_scenario *scenario)
{
    return scenario->topology_file || scenario->topology.kind == FC_TOPOLOGY_MAP ||
           scenario->topology.kind == FC_TOPOLOGY_TWO_TIER ||
           scenario->topology.latency.kind == FC_LATENCY_MAP;
}

static bool has_country(const struct fc_topology_spec *spec, const char *code)
{
    return fc_europe_has(code) && (spec->countries[0] == 0 || strstr(spec->countries, code));
}

static bool pick_fits(const struct fc_scenario_item *check, const struct fc_pick *pick)
{
    const struct fc_scenario *scenario = check->scenario;
    uint64_t nodes = scenario->federation.nodes;
    if (pick->kind == FC_PICK_COUNTRIES && !on_map(scenario))
        return fc_clash_in(
            check, "countries",
            "needs a topology with countries (map or two-tier); topology.kind %s has none",
            fc_topology_kind_name(scenario->topology.kind));
    for (uint32_t i = 0; pick->kind == FC_PICK_COUNTRIES && i < pick->count; i++)
        if (!scenario->topology_file && !has_country(&scenario->topology, pick->countries[i]))
            return fc_clash_in(
                check, "countries", "names %s, which is not on the map%s%s", pick->countries[i],
                scenario->topology.countries[0] ? " of topology.countries" : "",
                strcmp(pick->countries[i], "UK") == 0 ? "; the United Kingdom is GB" : "");
    if (nodes == 0)
        return true; /* known later */
    if (pick->kind == FC_PICK_COUNT && pick->count > nodes)
        return fc_clash_in(check, "count", "exceeds the number of nodes");
    if (pick->kind == FC_PICK_LIST && pick->list[pick->count - 1] >= nodes)
        return fc_clash_in(check, "nodes", "names node %u, but the last node is %llu",
                           pick->list[pick->count - 1], (unsigned long long)nodes - 1);
    return true;
}

/* `key` is "session" or "down". */
static bool length_fits(const struct fc_scenario_item *check, const char *key,
                        const struct fc_length_spec *spec)
{
    char shape[32];
    snprintf(shape, sizeof shape, "%s_shape", key);
    if (spec->distribution == FC_LENGTH_EXPONENTIAL)
        return spec->shape_milli == 0 ||
               fc_clash_in(check, shape,
                           "does not apply to the exponential distribution; set %s_distribution",
                           key);
    if (spec->distribution == FC_LENGTH_WEIBULL)
        return spec->shape_milli != 0 ||
               fc_clash_in(check, shape, "is needed for weibull, such as 0.5");
    return spec->shape_milli > 1000 ||
           fc_clash_in(check, shape,
                       "must be above 1, such as 1.5; otherwise the distribution has no mean");
}

static bool churn_fits(const struct fc_scenario_item *check)
{
    const struct fc_fault_spec *fault = &check->scenario->faults[check->index];
    if (fault->per_hour == 0 && fault->session_us == 0)
        return fc_clash_in(check, "",
                           "churn needs 'rate', such as 20 %%/h, or 'session', such as 30 min");
    if (fault->per_hour != 0 && fault->session_us != 0)
        return fc_clash_in(check, "session",
                           "cannot be combined with 'rate'; set one of them to none");
    if (fault->session_us == 0 && fault->session.distribution != FC_LENGTH_EXPONENTIAL)
        return fc_clash_in(check, "session_distribution",
                           "needs 'session', the mean length, instead of 'rate'");
    return length_fits(check, "session", &fault->session) &&
           length_fits(check, "down", &fault->down);
}

static bool fault_fits(const struct fc_scenario_item *check)
{
    const struct fc_fault_spec *fault = &check->scenario->faults[check->index];
    const char *word = fc_fault_name(fault->kind);
    bool picked = fault->pick.kind != FC_PICK_ALL || fault->pick.class_name[0];
    if (check->scenario->federation.kind == FC_NODE_LIGHT &&
        fc_fault_has(fault->kind, FC_FAULT_OF_FULL))
        return fc_clash_in(check, "what", "is %s, which light nodes do not support; set kind: full",
                           word);
    if (check->scenario->federation.pace > 1 && fc_fault_has(fault->kind, FC_FAULT_GATED))
        return fc_clash_in(check, "what", "is %s, which needs federation.pace: 1", word);
    if (!before_end(check, fault->at_us))
        return fc_clash_in(check, "at", "is after the end of the run (run.for)");
    if (fault->kind == FC_FAULT_CHURN && !churn_fits(check))
        return false;
    if (picked && fault->parts)
        return fc_clash_in(
            check, "parts",
            "splits all nodes and cannot be combined with a node selection; remove one of them");
    if (fc_fault_has(fault->kind, FC_FAULT_OF_UNDERLAY) && !picked)
        return fc_clash_in(check, "", "%s needs %ssites, countries, nodes, share or count", word,
                           fc_fault_has(fault->kind, FC_FAULT_OF_EDGES) ? "edges, " : "");
    if (fault->pick.kind == FC_PICK_EDGES && fault->pick.class_name[0])
        return fc_clash_in(check, "class", "cannot be combined with edges; remove one of them");
    if (fc_fault_has(fault->kind, FC_FAULT_OF_UNDERLAY) && fault->pick.kind == FC_PICK_COUNT)
        return true; /* a count of sites or edges is checked when the run begins */
    if (fc_fault_has(fault->kind, FC_FAULT_OF_SOME) && !picked && !fault->parts)
        return fc_clash_in(check, "", "%s needs share, count, nodes%s", word,
                           fc_fault_has(fault->kind, FC_WITH_PARTS) ? ", countries or parts"
                                                                    : " or countries");
    return !fc_fault_has(fault->kind, FC_WITH_PICK) || pick_fits(check, &fault->pick);
}

static bool each_fits(struct fc_scenario_item check, const char *list, uint32_t count,
                      bool (*fits)(const struct fc_scenario_item *check))
{
    check.list = list;
    for (check.index = 0; check.index < count; check.index++)
        if (!fits(&check))
            return false;
    return true;
}

static bool is_in(const struct fc_pick *pick, uint32_t node)
{
    for (uint32_t i = 0; pick->kind == FC_PICK_LIST && i < pick->count; i++)
        if (pick->list[i] == node)
            return true;
    return false;
}

/* Nodes that are named are in one group, and not the first: that lets newcomers in. */
static bool liars_are_named_once(const struct fc_scenario_item *check)
{
    const struct fc_dishonest_spec *groups = check->scenario->dishonest;
    const struct fc_pick *pick = &groups[check->index].pick;
    if (is_in(pick, 0))
        return fc_clash_in(
            check, "nodes",
            "names node 0, which must stay honest because new nodes join through it");
    for (uint32_t i = 0; pick->kind == FC_PICK_LIST && i < pick->count; i++)
        for (uint32_t other = 0; other < check->index; other++)
            if (is_in(&groups[other].pick, pick->list[i]))
                return fc_clash_in(check, "nodes",
                                   "names node %u, which is already in dishonest.%u", pick->list[i],
                                   other);
    return true;
}

static bool works_on_light(enum fc_dishonesty kind)
{
    return kind == FC_DISHONEST_WITHHOLD || kind == FC_DISHONEST_STALE ||
           kind == FC_DISHONEST_GARBAGE || kind == FC_DISHONEST_ECLIPSE;
}

static bool dishonest_fit(const struct fc_scenario *scenario, struct fc_scenario_clash *clash)
{
    uint64_t all_ppm = 0, nodes = scenario->federation.nodes;
    for (uint32_t i = 0; i < scenario->dishonest_count; i++) {
        const struct fc_scenario_item *check =
            &(struct fc_scenario_item){scenario, clash, "dishonest", i};
        const struct fc_dishonest_spec *group = &scenario->dishonest[i];
        const struct fc_pick *pick = &group->pick;
        if (scenario->federation.kind == FC_NODE_LIGHT && !works_on_light(group->kind))
            return fc_clash_in(check, "what",
                               "is %s, which needs the records and checks of full nodes; set kind: "
                               "full, or use withhold, stale, garbage or eclipse",
                               fc_dishonesty_name(group->kind));
        if (group->kind == FC_DISHONEST_ECLIPSE && !fc_bootstrap_has_lists(&scenario->bootstrap))
            return fc_clash_in(check, "what",
                               "is eclipse, which attacks newcomers through their bootstrap lists; "
                               "set bootstrap.peers");
        if (!before_end(check, group->from_us))
            return fc_clash_in(check, "from", "is after the end of the run (run.for)");
        if (pick->kind == FC_PICK_ALL && !pick->class_name[0])
            return fc_clash_in(check, "", "needs share, count, nodes or countries");
        if (!pick_fits(check, pick) || !liars_are_named_once(check))
            return false;
        if (group->stages && scenario->federation.kind == FC_NODE_LIGHT)
            return fc_clash_in(check, "stage", "needs the records of full nodes; set kind: full");
        if (group->of.kind == FC_PICK_LIST && group->of.class_name[0])
            return fc_clash_in(check, "of_class",
                               "cannot be combined with of_feeds; remove one of them");
        bool counted = pick->kind == FC_PICK_COUNT || pick->kind == FC_PICK_LIST;
        if (counted || !pick->class_name[0]) /* a share of a class is checked when the run begins */
            all_ppm += counted && nodes ? pick->count * 1000000ull / nodes : pick->share_ppm;
        if (all_ppm >= 1000000)
            return fc_clash_in(check, "", "leaves no honest node");
    }
    return true;
}

static bool has_newcomers(const struct fc_scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        if (scenario->faults[i].kind == FC_FAULT_JOIN)
            return true;
    return scenario->federation.start == FC_START_JOIN;
}

static bool bootstrap_fits(const struct fc_scenario_item *check)
{
    const struct fc_scenario *scenario = check->scenario;
    const struct fc_bootstrap_spec *spec = &scenario->bootstrap;
    bool by_honest = spec->honest != UINT32_MAX, by_dishonest = spec->dishonest != UINT32_MAX;
    bool stated = by_honest || by_dishonest;
    const char *key = by_honest ? "bootstrap.honest" : "bootstrap.dishonest";
    uint32_t count = by_honest ? spec->honest : spec->dishonest;
    const char *lists_key = spec->class_name[0] ? "bootstrap.class" : "bootstrap.peers";
    if (!fc_bootstrap_has_lists(spec) && scenario->expect.eclipsed_ppm_max != UINT32_MAX)
        return fc_clash(check->clash, "expect.eclipsed",
                        "needs bootstrap lists; set bootstrap.peers");
    if (spec->peers == 0 && stated)
        return fc_clash(check->clash, key, "needs bootstrap.peers, the length of the lists");
    if (!fc_bootstrap_has_lists(spec))
        return true;
    if (by_honest && by_dishonest)
        return fc_clash(check->clash, key,
                        "cannot be combined with bootstrap.dishonest; remove one of them");
    if (stated && count > spec->peers)
        return fc_clash(check->clash, key, "exceeds bootstrap.peers, which is %u", spec->peers);
    if (stated && count != (by_honest ? spec->peers : 0) && scenario->dishonest_count == 0)
        return fc_clash(check->clash, key,
                        "asks for dishonest peers, but there are none; add `dishonest:`");
    if (!has_newcomers(scenario) && scenario->fault_count > 0) /* else it is a control run */
        return fc_clash(check->clash, lists_key,
                        "is for newcomers, but no node joins; add a join fault or set start: join");
    if (strcmp(scenario->federation.view, "static") == 0)
        return fc_clash(check->clash, lists_key,
                        "does not apply to view: static, where the topology decides who is linked");
    return true;
}

enum fc_err fc_scenario_find_clash(const struct fc_scenario *scenario,
                                   struct fc_scenario_clash *out)
{
    const struct fc_scenario_item check = {.scenario = scenario, .clash = out};
    bool fits = federation_fits(&check) && topology_fits(&check) && jitter_fits(&check) &&
                placement_fits(&check) &&
                each_fits(check, "classes", scenario->class_count, class_size_fits) &&
                fc_scenario_classes_fit(scenario, out) && fc_scenario_modules_fit(scenario, out) &&
                each_fits(check, "workload", scenario->workload_count, workload_fits) &&
                each_fits(check, "faults", scenario->fault_count, fault_fits) &&
                dishonest_fit(scenario, out) && bootstrap_fits(&check);
    if (fits && !before_end(&check, scenario->measure_us))
        fits = fc_clash(out, "measure.from", "is after the end of the run (run.for)");
    return fits ? FC_OK : FC_E_FORMAT;
}

enum fc_err fc_scenario_check_small(const struct fc_scenario_source *source,
                                    const struct fc_yaml_node *list,
                                    const struct fc_scenario *scenario)
{
    struct fc_error inner = {0};
    struct fc_scenario copy;
    if (scenario->small_count == 0)
        return FC_OK;
    enum fc_err err = fc_scenario_copy(scenario, &copy);
    if (err != FC_OK)
        return fc_scenario_fail(source, err, NULL, "out of memory");
    for (uint32_t i = 0; err == FC_OK && i < scenario->small_count; i++) {
        err = fc_scenario_set(&copy, scenario->small[i], &inner);
        if (err != FC_OK)
            (void)fc_scenario_fail(source, err, list ? &list->nodes[i] : NULL, "small: %s", inner.text);
    }
    fc_scenario_finish(&copy);
    return err;
}

static void drop_stale_small(struct fc_scenario *scenario)
{
    struct fc_error error;
    const struct fc_scenario_source source = {scenario->name, false, &error};
    if (fc_scenario_check_small(&source, NULL, scenario) == FC_OK)
        return;
    while (scenario->small_count > 0)
        free(scenario->small[--scenario->small_count]);
}

enum fc_err fc_scenario_check(struct fc_scenario *scenario, struct fc_error *error)
{
    const struct fc_scenario_source source = {scenario->name, false, error};
    struct fc_scenario_clash found;
    if (fc_scenario_find_clash(scenario, &found) != FC_OK)
        return fc_scenario_fail(&source, FC_E_FORMAT, NULL, "%s %s", found.key, found.text);
    drop_stale_small(scenario);
    return FC_OK;
}
