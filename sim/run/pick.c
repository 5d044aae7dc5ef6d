#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/priv.h"
#include "sim/topology/europe.h"
#include "sim/underlay/sites.h"
#include "store/util/sorted.h"

uint64_t fc_run_wait_us(struct fc_run *run, uint64_t mean_us)
{
    double even = ((double)(fc_rng_next(&run->rng) >> 11) + 1) / 9007199254740993.0;
    return (uint64_t)(-log(even) * (double)mean_us);
}

/* `count` of `from`, chosen at random, to its front. */
static void draw(struct fc_run *run, uint32_t *from, uint32_t total, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        uint32_t other = i + (uint32_t)fc_rng_below(&run->rng, total - i);
        uint32_t kept = from[i];
        from[i] = from[other];
        from[other] = kept;
    }
}

static bool in_region(const struct fc_run *run, uint32_t node, const uint8_t *chosen)
{
    uint32_t region = run->topology.sites[run->site_of[node]].region;
    return region != FC_TOPOLOGY_NONE && chosen[region];
}

static bool is_candidate(const struct fc_run *run, const struct fc_pick *pick, const uint8_t *may,
                         uint32_t node)
{
    return (!may || may[node]) && fc_classes_match(&run->classes, node, pick->class_name);
}

/* Nodes of the countries named, or of a share of all countries. */
static uint32_t pick_countries(struct fc_run *run, const struct fc_pick *pick, const uint8_t *may,
                               uint32_t *out)
{
    const struct fc_topology *topology = &run->topology;
    uint32_t regions = topology->region_count, kept = 0;
    uint8_t *chosen = calloc(regions + 1u, 1);
    uint32_t *order = calloc(regions + 1u, sizeof *order);
    if (!chosen || !order) {
        free(chosen);
        free(order);
        return 0;
    }
    for (uint32_t i = 0; i < regions; i++)
        order[i] = i;
    if (pick->count == 0) {
        uint32_t count = fc_share_of(regions, pick->share_ppm);
        draw(run, order, regions, count);
        for (uint32_t i = 0; i < count; i++)
            chosen[order[i]] = 1;
    } else {
        for (uint32_t i = 0; i < regions; i++)
            for (uint32_t j = 0; j < pick->count; j++)
                chosen[i] |= strncmp(pick->countries[j], topology->regions[i], 2) == 0;
    }
    for (uint32_t i = 0; i < run->fleet.nodes; i++)
        if (in_region(run, i, chosen) && is_candidate(run, pick, may, i))
            out[kept++] = i;
    free(chosen);
    free(order);
    return kept;
}

/* Those a pick may choose from, in order. */
static uint32_t *candidates(const struct fc_run *run, const struct fc_pick *pick,
                            const uint8_t *may, uint32_t *count)
{
    uint32_t *list = calloc(run->fleet.nodes + 1u, sizeof *list);
    *count = 0;
    for (uint32_t i = 0; list && i < run->fleet.nodes; i++)
        if (is_candidate(run, pick, may, i))
            list[(*count)++] = i;
    return list;
}

/* Keeps those of `count` nodes that are at the named sites. Returns how many are left. */
static uint32_t pick_sites(struct fc_run *run, const struct fc_pick *pick, uint32_t *nodes,
                           uint32_t count)
{
    bool *named = calloc(run->topology.node_count, sizeof *named);
    uint32_t kept = 0;
    for (uint32_t i = 0; named && i < pick->count; i++) {
        uint32_t site = fc_sites_lookup(&run->sites, pick->names[i]);
        if (site != FC_TOPOLOGY_NONE)
            named[site] = true;
    }
    for (uint32_t i = 0; named && i < count; i++)
        if (named[run->site_of[nodes[i]]])
            nodes[kept++] = nodes[i];
    free(named);
    return kept;
}

uint32_t fc_run_pick_asks(const struct fc_run *run, const struct fc_pick *pick)
{
    uint32_t class = fc_classes_find(&run->classes, pick->class_name);
    uint32_t total = class == FC_CLASS_NONE ? run->fleet.nodes : run->classes.list[class].size;
    if (fc_pick_is_zero(pick))
        return 0;
    if (pick->kind == FC_PICK_SHARE)
        return fc_share_of(total, pick->share_ppm);
    if (pick->kind == FC_PICK_ALL && class != FC_CLASS_NONE)
        return total;
    return pick->kind == FC_PICK_COUNT || pick->kind == FC_PICK_LIST ? pick->count : 1;
}

uint32_t *fc_run_pick(struct fc_run *run, const struct fc_pick *pick, const uint8_t *may,
                      uint32_t *count)
{
    uint32_t left, total = run->fleet.nodes;
    uint32_t *list = candidates(run, pick, may, &left);
    *count = 0;
    if (!list)
        return NULL;
    switch (pick->kind) {
    case FC_PICK_ALL:
        *count = left;
        break;
    case FC_PICK_SHARE:
    case FC_PICK_COUNT:
        *count = fc_run_pick_asks(run, pick);
        *count = *count < left ? *count : left;
        draw(run, list, left, *count);
        break;
    case FC_PICK_LIST:
        for (uint32_t i = 0; i < pick->count; i++)
            if (pick->list[i] < total && (!may || may[pick->list[i]]))
                list[(*count)++] = pick->list[i];
        break;
    case FC_PICK_SITES:
        *count = pick_sites(run, pick, list, left);
        break;
    case FC_PICK_EDGES:
        break;
    case FC_PICK_COUNTRIES:
        *count = pick_countries(run, pick, may, list);
        break;
    }
    qsort(list, *count, sizeof *list, fc_compare_u32);
    return list;
}

static bool is_country(const struct fc_topology *topology, const char *code)
{
    if (fc_europe_has(code))
        return true;
    for (uint32_t i = 0; i < topology->region_count; i++)
        if (strcmp(topology->regions[i], code) == 0)
            return true;
    return false;
}

const char *fc_run_pick_fault(const struct fc_run *run, const struct fc_pick *pick, uint32_t found,
                              struct fc_topology_fault *why)
{
    if (pick->kind != FC_PICK_COUNTRIES || fc_pick_is_zero(pick))
        return NULL;
    for (uint32_t i = 0; i < pick->count; i++)
        if (!is_country(&run->topology, pick->countries[i])) {
            (void)fc_underlay_refuse_country(&run->topology, pick->countries[i],
                                             "which is not a country in the topology", why);
            return why->text;
        }
    if (found > 0)
        return NULL;
    snprintf(why->text, sizeof why->text, "matches no nodes: no node is in %s%s",
             pick->count ? pick->countries[0] : "any country",
             pick->count > 1 ? " or the others" : "");
    return why->text;
}
