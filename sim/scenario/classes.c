/* A struct fc_pick selects nodes: all, a share, a count or a list. The check_ functions return true
 * if the item is valid. Otherwise they return fc_clash_in(), which records the error for one of the
 * item's keys and is always false. */
#include "sim/scenario/classes.h"

#include <stdio.h>
#include <string.h>

#include "sim/scenario/modules.h"
#include "store/util/limits.h"
#include "store/util/text/nearest.h"

enum { PPM = 1000000 };

/* Resolves a class's range of bandwidths in place. On entry, FC_SCENARIO_ANY means unlimited, and 0
 * means that the class inherits `min` and `max`. On return, 0 means unlimited. */
static void inherit_bandwidth(uint64_t range[2], uint64_t min, uint64_t max)
{
    if (range[0] == FC_SCENARIO_ANY) {
        range[0] = range[1] = 0;
    } else if (range[0] == 0) {
        range[0] = min;
        range[1] = max;
    }
}

/* Returns the name of the class's hub class, or "". `hubs: none` clears the setting, unless a class
 * has that name. */
static const char *hubs_of(const struct fc_scenario *scenario, const struct fc_class_spec *class)
{
    if (strcmp(class->hubs, "none") != 0)
        return class->hubs;
    for (uint32_t i = 0; i < scenario->class_count; i++)
        if (strcmp(scenario->classes[i].name, class->hubs) == 0)
            return class->hubs;
    return "";
}

struct fc_class_spec fc_scenario_class(const struct fc_scenario *scenario, uint32_t index)
{
    const struct fc_federation_spec *federation = &scenario->federation;
    const struct fc_links_spec *links = &scenario->links;
    struct fc_class_spec spec = {.name = FC_CLASS_OTHER, .publishes = true};
    if (index < scenario->class_count)
        spec = scenario->classes[index];
    if (hubs_of(scenario, &spec)[0] == 0) {
        spec.hubs[0] = 0;
        spec.hubs_by = FC_HUBS_BY_CLASS;
    }

    inherit_bandwidth(spec.up_bps, links->access_bps, links->access_bps_max);
    inherit_bandwidth(spec.down_bps, links->downlink_bps, links->downlink_bps_max);
    if (spec.view[0] == 0)
        snprintf(spec.view, sizeof spec.view, "%s", federation->view);
    if (spec.spread[0] == 0)
        snprintf(spec.spread, sizeof spec.spread, "%s", federation->spread);
    if (spec.active == 0)
        spec.active = federation->active;
    if (spec.fanout == 0)
        spec.fanout = federation->fanout;
    return spec;
}

/* A class's share is not rounded by itself. The running total of the shares is rounded instead, so
 * that shares that add up to 100 % take exactly all nodes. For example, two halves of 5 nodes get 3
 * and 2. The remaining nodes go to the class without a size (FC_PICK_ALL), or else to
 * FC_CLASS_OTHER. */
bool fc_scenario_class_sizes(const struct fc_scenario *scenario, uint32_t *sizes)
{
    uint64_t nodes = scenario->federation.nodes, nodes_by_count = 0, nodes_by_share = 0,
             shares_ppm = 0;
    uint32_t rest_class = scenario->class_count;
    sizes[rest_class] = 0;
    for (uint32_t i = 0; i < scenario->class_count; i++) {
        const struct fc_pick *pick = &scenario->classes[i].pick;
        sizes[i] = 0;
        if (pick->kind == FC_PICK_ALL) {
            rest_class = i;
        } else if (pick->kind == FC_PICK_SHARE) {
            shares_ppm += pick->share_ppm;
            sizes[i] = (uint32_t)((nodes * shares_ppm + PPM / 2) / PPM - nodes_by_share);
            nodes_by_share += sizes[i];
        } else {
            sizes[i] = pick->count;
            nodes_by_count += pick->count;
        }
    }
    if (shares_ppm > PPM || nodes_by_count + nodes_by_share > nodes)
        return false;
    sizes[rest_class] = (uint32_t)(nodes - nodes_by_count - nodes_by_share);
    return true;
}

/* -- validation ------------------------------------------------------------------------------- */

/* Both lists are ascending. Returns UINT32_MAX if they have no node in common. */
static uint32_t common_node(const struct fc_pick *a, const struct fc_pick *b)
{
    if (a->kind != FC_PICK_LIST || b->kind != FC_PICK_LIST)
        return UINT32_MAX;
    for (uint32_t i = 0, j = 0; i < a->count && j < b->count;) {
        if (a->list[i] == b->list[j])
            return a->list[i];
        if (a->list[i] < b->list[j])
            i++;
        else
            j++;
    }
    return UINT32_MAX;
}

/* Checks that a class shares neither its name nor any node with an earlier one. */
static bool check_distinct(const struct fc_scenario_item *item)
{
    const struct fc_class_spec *class = &item->scenario->classes[item->index];
    if (strcmp(class->name, FC_CLASS_OTHER) == 0 && class->pick.kind != FC_PICK_ALL)
        return fc_clash_in(item, "name",
                           "is '%s', which is reserved for the remaining nodes; rename it",
                           class->name);
    for (uint32_t i = 0; i < item->index; i++) {
        const struct fc_class_spec *earlier = &item->scenario->classes[i];
        uint32_t node = common_node(&earlier->pick, &class->pick);
        if (strcmp(earlier->name, class->name) == 0)
            return fc_clash_in(item, "name", "is '%s', as in classes.%u; rename one", class->name,
                               i);
        /* A class without a count, share or list takes the remaining nodes, and only one may do so.
         * A class with `each` is exempt: it has that many nodes per site or country, so its size
         * follows from the topology. */
        if (earlier->pick.kind == FC_PICK_ALL && class->pick.kind == FC_PICK_ALL &&
            earlier->place.each == 0 && class->place.each == 0)
            return fc_clash_in(item, "",
                               "needs count, share or nodes: class %s already takes the rest",
                               earlier->name);
        if (node != UINT32_MAX)
            return fc_clash_in(item, "nodes", "names node %u, which is already in class %s", node,
                               earlier->name);
    }
    return true;
}

static bool is_shipped_view(const char *name)
{
    return strcmp(name, "registry") == 0 || strcmp(name, "hyparview") == 0 ||
           strcmp(name, "all") == 0 || strcmp(name, "static") == 0;
}

/* Checks that the class's view protocol can form links with the federation's. Each view that ships
 * with fedcat has its own handshake, so two different ones cannot connect. The exception is that
 * `static` accepts the links that `all` dials. A combination with any other view passes here, and
 * gets a warning when it runs. */
static bool check_view(const struct fc_scenario_item *item)
{
    const char *class_view = item->scenario->classes[item->index].view,
               *federation_view = item->scenario->federation.view;
    if (!is_shipped_view(class_view) || !is_shipped_view(federation_view) ||
        strcmp(class_view, federation_view) == 0 ||
        (strcmp(class_view, "all") == 0 && strcmp(federation_view, "static") == 0))
        return true;
    return fc_clash_in(
        item, "view",
        "is %s, which cannot form links with federation.view %s; remove it or change "
        "federation.view (the only shipped mix is a class with 'all' in a 'static' federation)",
        class_view, federation_view);
}

static bool check_class(const struct fc_scenario_item *item)
{
    const struct fc_class_spec *class = &item->scenario->classes[item->index];
    const struct fc_pick *pick = &class->pick;
    uint32_t nodes = item->scenario->federation.nodes;
    if (item->index == FC_SCENARIO_CLASSES_MAX)
        return fc_clash_in(item, "", "exceeds the limit of %d classes", FC_SCENARIO_CLASSES_MAX);
    if (!check_distinct(item))
        return false;
    if (nodes != 0 && pick->kind == FC_PICK_LIST && pick->list[pick->count - 1] >= nodes)
        return fc_clash_in(item, "nodes", "names node %u, but the last node is %u",
                           pick->list[pick->count - 1], nodes - 1);
    if (class->view[0] && !fc_module_view(class->view))
        return fc_clash_in(item, "view",
                           "is '%s', which is unknown; 'fedcat-sim list --keys' lists the views",
                           class->view);
    if (class->hubs_by == FC_HUBS_BY_COUNTRY && class->hubs[0] == 0)
        return fc_clash_in(item, "hubs_by", "needs hubs, the class from which to take them");
    if (class->place.outside && class->place.where.kind == FC_PICK_ALL)
        return fc_clash_in(item, "outside", "needs the countries or sites to stay out of");
    return check_view(item);
}

static const char *class_name_at(const void *ctx, uint32_t index)
{
    const struct fc_scenario *scenario = ctx;
    return index < scenario->class_count ? scenario->classes[index].name : nullptr;
}

/* Returns the index of the class, or `class_count` if the scenario declares none of that name. */
static uint32_t index_of(const struct fc_scenario *scenario, const char *name)
{
    uint32_t index = 0;
    while (index < scenario->class_count && strcmp(scenario->classes[index].name, name) != 0)
        index++;
    return index;
}

bool fc_scenario_class_has_joiners(const struct fc_scenario *scenario, const char *name)
{
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        if (scenario->faults[i].kind == FC_FAULT_JOIN &&
            strcmp(scenario->faults[i].pick.class_name, name) == 0)
            return true;
    return false;
}

bool fc_scenario_class_is_for_joiners(const struct fc_scenario *scenario, const char *name)
{
    const uint32_t index = index_of(scenario, name);
    return index < scenario->class_count && scenario->classes[index].pick.kind == FC_PICK_COUNT &&
           scenario->classes[index].pick.count == 0;
}

/* Checks an item's reference to the class `name`, which must have at least `needed` nodes. `sizes`
 * is NULL while the number of nodes is unknown. */
static bool check_reference(const struct fc_scenario_item *item, const char *name,
                            const uint32_t *sizes, uint32_t needed)
{
    const struct fc_scenario *scenario = item->scenario;
    /* An item of `classes` refers to another class in its `hubs` key; all other items use
     * `class`. */
    bool is_hubs_key = strcmp(item->list, "classes") == 0;
    const char *key = is_hubs_key ? "hubs" : "class";
    const uint32_t index = index_of(scenario, name);
    if (name[0] == 0)
        return true;

    if (index == scenario->class_count && strcmp(name, FC_CLASS_OTHER) != 0) {
        const char *suggestion = fc_nearest(name, class_name_at, scenario);
        if (suggestion)
            return fc_clash_in(item, key, "is '%s', which is not in classes; did you mean '%s'?",
                               name, suggestion);
        return fc_clash_in(item, key, "is '%s', which is not in classes; add it there", name);
    }

    if (index == scenario->class_count && needed == 0)
        needed = 1; /* FC_CLASS_OTHER exists only if it has nodes */
    if (sizes && sizes[index] < needed)
        return fc_clash_in(item, key, "is '%s', which has %u nodes, but needs at least %u", name,
                           sizes[index], needed);

    /* With FC_HUBS_BY_CLASS, a node names every node of the hub class as its hub, and a view holds
     * only FC_VIEW_NAMED_MAX named hubs. */
    if (is_hubs_key && scenario->classes[item->index].hubs_by == FC_HUBS_BY_CLASS && sizes &&
        sizes[index] > FC_VIEW_NAMED_MAX)
        return fc_clash_in(item, key,
                           "is '%s', which has %u nodes; name a class of at most %d, or add "
                           "hubs_by: country",
                           name, sizes[index], FC_VIEW_NAMED_MAX);
    if (is_hubs_key && fc_scenario_class(scenario, index).dials_only)
        return fc_clash_in(item, key, "is '%s', which has dials_only: yes; name another", name);
    if (is_hubs_key && strcmp(fc_scenario_class(scenario, item->index).view, "registry") != 0)
        return fc_clash_in(item, key, "needs view: registry; the other views ignore named hubs");
    if (strcmp(item->list, "workload") == 0 && !fc_scenario_class(scenario, index).publishes)
        return fc_clash_in(item, key, "is '%s', which has publishes: no", name);
    return true;
}

static bool check_selection(const struct fc_scenario_item *item, const struct fc_pick *pick,
                            const uint32_t *sizes)
{
    if (pick->class_name[0] && pick->kind == FC_PICK_LIST)
        return fc_clash_in(item, "class", "cannot be combined with nodes; remove one of them");
    return check_reference(item, pick->class_name, sizes,
                           pick->kind == FC_PICK_COUNT ? pick->count : 1);
}

/* Checks the references to classes in all four lists of the scenario. On entry, `item.list` is
 * "classes". */
static bool check_references(struct fc_scenario_item item, const uint32_t *sizes)
{
    const struct fc_scenario *scenario = item.scenario;
    bool fits = true;
    for (item.index = 0; fits && item.index < scenario->class_count; item.index++)
        fits = check_reference(&item, hubs_of(scenario, &scenario->classes[item.index]), sizes, 1);

    item.list = "workload";
    for (item.index = 0; fits && item.index < scenario->workload_count; item.index++) {
        const char *name = scenario->workload[item.index].class_name;
        if (fc_scenario_class_is_for_joiners(scenario, name))
            fits = check_reference(&item, name, sizes, 0);
        else
            fits = check_reference(&item, name, sizes, 1);
    }

    item.list = "faults";
    for (item.index = 0; fits && item.index < scenario->fault_count; item.index++) {
        const struct fc_fault_spec *fault = &scenario->faults[item.index];
        /* A join adds nodes to its class, which may therefore start empty. */
        if (fault->kind == FC_FAULT_JOIN)
            fits = check_reference(&item, fault->pick.class_name, sizes, 0);
        else
            fits = check_selection(&item, &fault->pick, sizes);
    }

    item.list = "dishonest";
    for (item.index = 0; fits && item.index < scenario->dishonest_count; item.index++)
        fits = check_selection(&item, &scenario->dishonest[item.index].pick, sizes);
    return fits;
}

/* Checks the class of the bootstrap peers. `sizes` is NULL while the number of nodes is unknown. */
static bool check_bootstrap_class(const struct fc_scenario *scenario, const uint32_t *sizes,
                                  struct fc_scenario_clash *clash)
{
    static const char key[] = "bootstrap.class";
    const struct fc_bootstrap_spec *spec = &scenario->bootstrap;
    const char *name = spec->class_name;
    const uint32_t index = index_of(scenario, name);
    if (name[0] == 0)
        return true;
    if (index == scenario->class_count)
        return fc_clash(clash, key, "is '%s', which is not in classes; add it there", name);
    if (scenario->classes[index].dials_only)
        return fc_clash(clash, key, "is '%s', which has dials_only: yes; name another", name);
    if (!sizes)
        return true;

    if (sizes[index] == 0)
        return fc_clash(clash, key, "is '%s', which has no nodes at the start; give it a count",
                        name);
    if (spec->peers > sizes[index])
        return fc_clash(clash, "bootstrap.peers", "exceeds the %u nodes of class %s", sizes[index],
                        name);
    if (spec->peers == 0 && sizes[index] > FC_PEERS_ACTIVE_MAX)
        return fc_clash(clash, key,
                        "is '%s', which has %u nodes, but a list holds at most %d; set "
                        "bootstrap.peers",
                        name, sizes[index], FC_PEERS_ACTIVE_MAX);
    return true;
}

bool fc_scenario_classes_fit(const struct fc_scenario *scenario, struct fc_scenario_clash *clash)
{
    struct fc_scenario_item item = {scenario, clash, "classes", 0};
    uint32_t sizes[FC_SCENARIO_CLASSES_MAX + 1];
    /* From here on, 0 means that the sizes of the classes cannot be checked yet. */
    uint32_t nodes = scenario->federation.nodes;
    for (; item.index < scenario->class_count; item.index++) {
        if (!check_class(&item))
            return false;
        if (scenario->classes[item.index].place.each != 0)
            nodes = 0; /* the sizes depend on the topology */
    }
    if (nodes != 0 && !fc_scenario_class_sizes(scenario, sizes))
        return fc_clash(clash, "classes",
                        "add up to more than the %u nodes of the federation; raise "
                        "federation.nodes, lower a count or share, or "
                        "omit it from one class, which then takes the remaining nodes",
                        nodes);
    const uint32_t *known_sizes = nullptr;
    if (nodes != 0)
        known_sizes = sizes;
    return check_references(item, known_sizes) &&
           check_bootstrap_class(scenario, known_sizes, clash);
}
