/* Faults of the underlay, the physical network of sites and edges on which the nodes are placed. In
 * an outage, sites or edges go down, and routes are recomputed.
 *
 * A struct fc_pick is a scenario's selection of what a fault affects: a share or a count to draw at
 * random, a class of nodes, or a list of nodes, sites, edges or countries. The choose_ functions
 * turn it into an array of flags. Note that a topology's `node_count` counts sites, not simulated
 * nodes.
 *
 * fc_underlay_refuse writes an error message to `why`, and returns FC_E_ARG. */
#include <stdlib.h>
#include <string.h>

#include "sim/run/priv.h"

/* -- selection -------------------------------------------------------------------------------- */

/* Whether sites or edges are to be drawn at random. With a class, a share or count refers to that
 * class's nodes instead. */
static bool is_at_random(const struct fc_pick *pick)
{
    return (pick->kind == FC_PICK_SHARE || pick->kind == FC_PICK_COUNT) && !pick->class_name[0];
}

static enum fc_err choose_at_random(struct fc_run *run, const struct fc_pick *pick, bool *chosen,
                                    uint32_t total, const char *what, struct fc_topology_fault *why)
{
    uint32_t count =
        pick->kind == FC_PICK_COUNT ? pick->count : fc_share_of(total, pick->share_ppm);
    if (count > total)
        return fc_underlay_refuse(why, "has count %u, but the topology has only %u %s", count,
                                  total, what);
    fc_choose_at_random(&run->rng, chosen, total, count);
    return FC_OK;
}

/* Flags the sites of a selection: drawn at random, named directly or by country, or else the sites
 * of the selected nodes. */
static enum fc_err choose_sites(struct fc_run *run, const struct fc_pick *pick, bool *sites,
                                struct fc_topology_fault *why)
{
    uint32_t count;
    if (is_at_random(pick))
        return choose_at_random(run, pick, sites, run->topology.node_count, "sites", why);
    if (pick->kind != FC_PICK_LIST && !pick->class_name[0])
        return fc_sites_select(&run->sites, pick, &run->rng, sites, why);
    uint32_t *nodes = fc_run_pick(run, pick, nullptr, &count);
    if (!nodes)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < count; i++)
        sites[run->site_of[nodes[i]]] = true;
    free(nodes);
    return FC_OK;
}

static enum fc_err choose_named_edges(struct fc_run *run, const struct fc_pick *pick, bool *edges,
                                      struct fc_topology_fault *why)
{
    for (size_t i = 0; i < pick->count; i++) {
        char *const *names = &pick->names[2 * i]; /* the two ends of edge i */
        uint32_t a, b;
        if (fc_sites_find(&run->sites, names[0], &a, why) != FC_OK ||
            fc_sites_find(&run->sites, names[1], &b, why) != FC_OK)
            return FC_E_ARG;
        uint32_t edge = fc_routes_edge(fc_underlay_routes(run->underlay), a, b);
        if (edge == FC_TOPOLOGY_NONE)
            return fc_underlay_refuse(why,
                                      "names '%s' and '%s', which have no edge between them; "
                                      "edges.csv of any run lists the edges",
                                      names[0], names[1]);
        edges[edge] = true;
    }
    return FC_OK;
}

/* Flags the edges that go down: those named, those drawn at random, or those that join the selected
 * sites to the rest. Also flags the sites concerned, which are the selected ones, or else the ends
 * of the edges. */
static enum fc_err choose_edges(struct fc_run *run, const struct fc_pick *pick, bool *sites,
                                bool *edges, struct fc_topology_fault *why)
{
    const struct fc_topology *topology = &run->topology;
    uint32_t total = (uint32_t)topology->edge_count;
    bool by_sites = pick->kind != FC_PICK_EDGES && !is_at_random(pick);
    enum fc_err err;
    if (total == 0)
        return fc_underlay_refuse(why, "needs a topology with edges; use site-down or partition, "
                                       "or for single nodes slow or loss");

    if (by_sites)
        err = choose_sites(run, pick, sites, why);
    else if (pick->kind == FC_PICK_EDGES)
        err = choose_named_edges(run, pick, edges, why);
    else
        err = choose_at_random(run, pick, edges, total, "edges", why);

    for (uint32_t i = 0; err == FC_OK && i < total; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        if (by_sites)
            edges[i] = sites[edge->a] != sites[edge->b]; /* it joins a selected site to the rest */
        else if (edges[i])
            sites[edge->a] = sites[edge->b] = true;
    }
    return err;
}

/* Returns the indexes of the flags that are set, which the caller frees, or NULL when out of
 * memory. */
static uint32_t *list_flagged(const bool *flags, uint32_t total, uint32_t *count)
{
    uint32_t flagged_count = 0;
    for (uint32_t i = 0; i < total; i++)
        if (flags[i])
            flagged_count++;
    uint32_t *list = calloc(flagged_count + 1u, sizeof *list);
    *count = 0;
    for (uint32_t i = 0; list && i < total; i++)
        if (flags[i])
            list[(*count)++] = i;
    return list;
}

/* Stores the outage's sites or edges in the fault, and lists the nodes at the flagged sites. */
static enum fc_err store_selection(const struct fc_run *run, struct fc_active_fault *fault,
                                   const bool *sites, const bool *edges)
{
    struct fc_outage *outage = &fault->outage;
    if (fc_fault_has(fault->spec.kind, FC_FAULT_OF_EDGES))
        outage->edges =
            list_flagged(edges, (uint32_t)run->topology.edge_count, &outage->edge_count);
    else
        outage->sites = list_flagged(sites, run->topology.node_count, &outage->site_count);
    fault->nodes = calloc(run->fleet.nodes + 1u, sizeof *fault->nodes);
    for (uint32_t i = 0; fault->nodes && i < run->fleet.nodes; i++)
        if (sites[run->site_of[i]])
            fault->nodes[fault->count++] = i;
    return fault->nodes && (outage->edges || outage->sites) ? FC_OK : FC_E_NOMEM;
}

enum fc_err fc_fault_select_outage(struct fc_run *run, struct fc_active_fault *fault,
                                   struct fc_topology_fault *why)
{
    const struct fc_pick *pick = &fault->spec.pick;
    bool *sites = calloc(run->topology.node_count, sizeof *sites);
    bool *edges = calloc(run->topology.edge_count + 1, sizeof *edges);
    enum fc_err err;
    if (!sites || !edges)
        err = FC_E_NOMEM;
    else if (fc_fault_has(fault->spec.kind, FC_FAULT_OF_EDGES))
        err = choose_edges(run, pick, sites, edges, why);
    else
        err = choose_sites(run, pick, sites, why);
    if (err == FC_OK)
        err = store_selection(run, fault, sites, edges);
    free(sites);
    free(edges);
    return err;
}

/* Checks that the selection of a fault, of any kind, matches something and names nothing
 * unknown. */
enum fc_err fc_fault_check_selection(struct fc_run *run, const struct fc_active_fault *fault,
                                     struct fc_topology_fault *why)
{
    const struct fc_pick *pick = &fault->spec.pick;
    uint32_t site;
    if (fc_fault_has(fault->spec.kind, FC_FAULT_OF_UNDERLAY)) {
        if (fault->outage.site_count + fault->outage.edge_count > 0)
            return FC_OK;
        return fc_underlay_refuse(why, "%s",
                                  fault->outage.sites
                                      ? "matches no sites"
                                      : "matches no edges: none leads from the selected sites to "
                                        "other sites");
    }

    /* Other faults select nodes. fc_run_pick_fault returns a message if a selection by country is
     * wrong. */
    if (pick->kind != FC_PICK_SITES)
        return fc_run_pick_fault(run, pick, fault->count, why) ? FC_E_ARG : FC_OK;
    for (uint32_t i = 0; i < pick->count; i++)
        if (fc_sites_find(&run->sites, pick->names[i], &site, why) != FC_OK)
            return FC_E_ARG;
    if (fault->count > 0)
        return FC_OK;
    return fc_underlay_refuse(why, "matches no nodes: no node is at '%s'%s", pick->names[0],
                              pick->count > 1 ? " or the others" : "");
}

/* -- outages ---------------------------------------------------------------------------------- */

static void set_down(struct fc_run *run, struct fc_active_fault *fault, bool down)
{
    const struct fc_outage *outage = &fault->outage;
    if (fault->is_down == down)
        return;
    fault->is_down = down;
    fc_run_say(run, "%u %s %s, and routes are recomputed", outage->site_count + outage->edge_count,
               outage->sites ? "sites" : "edges", down ? "go down" : "come back");
    fc_underlay_set_outage(run->underlay, outage, down);
    fc_network_reroute(fc_fleet_network(&run->fleet));
}

static bool are_all_connected(const struct fc_run *run)
{
    for (uint32_t i = 0; i < fc_fleet_count(&run->fleet); i++)
        if (!fc_underlay_connected(run->underlay, 0, i))
            return false;
    return true;
}

/* FC_PHASE_END comes when the fault's time is up (`ended`), or else because the run is over. In the
 * second case, the outage is lifted only if it disconnects nodes, which could then not converge. */
static void apply_outage(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    if (phase == FC_PHASE_BEGIN)
        set_down(run, fault, true);
    else if (fault->ended || !are_all_connected(run))
        set_down(run, fault, false);
}

void fc_fault_site_down(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    apply_outage(run, fault, phase);
}

void fc_fault_edge_down(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    apply_outage(run, fault, phase);
}

void fc_fault_end_outages(struct fc_run *run)
{
    for (uint32_t i = 0; i < run->fault_count; i++)
        set_down(run, run->faults[i], false);
}

/* -- changed edges ---------------------------------------------------------------------------- */

void fc_fault_edge_change(struct fc_run *run, struct fc_active_fault *fault, enum fc_phase phase)
{
    const struct fc_edge_change change = {.edges = fault->outage.edges,
                                          .edge_count = fault->outage.edge_count,
                                          .latency_us = (uint32_t)fault->spec.latency_us,
                                          .jitter_us = (uint32_t)fault->spec.jitter_us,
                                          .loss_ppm = fault->spec.loss_ppm};
    fc_warn(&run->warnings, "no-effect",
            phase == FC_PHASE_BEGIN && change.latency_us + change.jitter_us + change.loss_ppm == 0,
            "an edge-change sets no latency, jitter or loss, so it changes nothing");
    if (phase == FC_PHASE_BEGIN)
        fc_underlay_begin_change(run->underlay, &change);
    else
        fc_underlay_end_change(run->underlay, &change);
    fc_network_reroute(fc_fleet_network(&run->fleet)); /* links take their new latency */
}

/* -- transit through separated sites ---------------------------------------------------------- */

/* Flags the sites that a partition or isolation separates from the rest. They are the sites of the
 * fault's nodes, and the sites that it selects by name or by country, even if those have no
 * nodes. */
static void flag_separated(struct fc_run *run, const struct fc_active_fault *fault, bool *sites)
{
    const struct fc_topology *topology = &run->topology;
    const struct fc_pick *pick = &fault->spec.pick;
    /* Flags for the selected countries, which a topology calls regions. There cannot be more of
     * them than two-letter codes. */
    bool regions[26 * 26] = {};
    for (uint32_t i = 0; i < fault->count; i++) {
        uint32_t site = run->site_of[fault->nodes[i]];
        sites[site] = true;
        if (pick->kind == FC_PICK_COUNTRIES)
            regions[topology->sites[site].region] = true;
    }

    /* Add every site of a selected country, and the sites that are selected by name. */
    for (uint32_t i = 0; pick->kind == FC_PICK_COUNTRIES && i < pick->count; i++)
        for (uint32_t j = 0; j < topology->region_count; j++)
            regions[j] = regions[j] || strcmp(topology->regions[j], pick->countries[i]) == 0;
    for (uint32_t i = 0; i < topology->node_count; i++)
        if (topology->sites[i].region != FC_TOPOLOGY_NONE && regions[topology->sites[i].region])
            sites[i] = true;
    for (uint32_t i = 0; pick->kind == FC_PICK_SITES && i < pick->count; i++)
        sites[fc_sites_lookup(&run->sites, pick->names[i])] = true;

    /* A site that also has unaffected nodes is not separated. `fault->nodes` is ascending. */
    for (uint32_t i = 0, next = 0; i < run->fleet.nodes; i++)
        if (next < fault->count && fault->nodes[next] == i)
            next++;
        else
            sites[run->site_of[i]] = false;
}

/* A partition or isolation separates nodes, but their sites still carry the traffic of others.
 * Warns once if a route in use does pass through such a site. */
void fc_fault_warn_of_transit(struct fc_run *run, const struct fc_active_fault *fault)
{
    static const char code[] = "transit";
    const struct fc_site *sites = run->topology.sites;
    struct fc_transit transit;
    /* The check walks every route, so it is skipped where it would say little:
     * - in a complete graph (`whole`), whose routes have no intermediate sites;
     * - for repetitions and random faults, which are numbered after the scenario's own faults;
     * - for a partition into random `parts`;
     * - once the warning has been given. */
    if (run->topology.whole || fault->index >= run->scenario->fault_count ||
        fault->spec.parts > 1 || fc_warnings_find(&run->warnings, code))
        return;

    bool *separated = calloc(run->topology.node_count, sizeof *separated);
    if (!separated)
        return;
    flag_separated(run, fault, separated);
    if (fc_underlay_find_transit(run->underlay, separated, &transit))
        fc_warn(&run->warnings, code, 1,
                "%s separates nodes but leaves the network intact: the route between '%s' and '%s' "
                "still passes through '%s'; use the fault site-down or edge-down to take sites out "
                "of the topology",
                fc_fault_name(fault->spec.kind), sites[transit.from].name, sites[transit.to].name,
                sites[transit.via].name);
    free(separated);
}
