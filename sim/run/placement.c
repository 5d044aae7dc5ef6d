#include "sim/run/placement.h"

#include <stdlib.h>

#include "sim/underlay/sites.h"

static uint32_t degree_of(const struct fc_topology *topology, uint32_t site)
{
    uint32_t degree;
    fc_topology_neighbours(topology, site, &degree);
    return degree;
}

/* A site's `region` is the index of its country. */
static int by_country_and_degree(const void *a, const void *b, void *ctx)
{
    const struct fc_topology *topology = ctx;
    uint32_t left = *(const uint32_t *)a, right = *(const uint32_t *)b;
    if (topology->sites[left].region != topology->sites[right].region)
        return topology->sites[left].region < topology->sites[right].region ? -1 : 1;
    if (degree_of(topology, left) != degree_of(topology, right))
        return degree_of(topology, left) > degree_of(topology, right) ? -1 : 1;
    if (left != right)
        return left < right ? -1 : 1;
    return 0;
}

static enum fc_err group_by_country(struct fc_placement *placement,
                                    const struct fc_topology *topology)
{
    const uint32_t *sites = placement->sites;
    placement->first = calloc(topology->region_count + 1u, sizeof *placement->first);
    if (!placement->first)
        return FC_E_NOMEM;
    struct fc_topology borrowed = *topology; /* qsort_r takes no const context */
    qsort_r(placement->sites, placement->site_count, sizeof *sites, by_country_and_degree,
            &borrowed);
    placement->unit_count = 0;
    for (uint32_t i = 0; i < placement->site_count; i++)
        if (i == 0 || topology->sites[sites[i]].region != topology->sites[sites[i - 1]].region)
            placement->first[placement->unit_count++] = i;
    placement->first[placement->unit_count] = placement->site_count;
    return FC_OK;
}

enum fc_err fc_placement_init(struct fc_placement *placement, struct fc_sites *sites,
                              const struct fc_place_spec *spec, const bool *usable,
                              struct fc_rng *rng, struct fc_topology_fault *fault)
{
    const struct fc_topology *topology = sites->topology;
    bool by_country = spec->rule == FC_PLACE_COUNTRY;
    bool *chosen = calloc(topology->node_count, sizeof *chosen);
    *placement = (struct fc_placement){.rule = spec->rule};
    placement->sites = calloc(topology->node_count, sizeof *placement->sites);
    enum fc_err err = FC_E_NOMEM;
    if (chosen && placement->sites)
        err = fc_sites_select(sites, &spec->where, rng, chosen, fault);
    for (uint32_t i = 0; err == FC_OK && i < topology->node_count; i++) {
        /* `outside` inverts the selection. */
        bool selected = spec->outside ? !chosen[i] : chosen[i];
        if (!selected || (usable && !usable[i]))
            continue;
        if (by_country && topology->sites[i].region == FC_TOPOLOGY_NONE)
            placement->skipped++;
        else
            placement->sites[placement->site_count++] = i;
    }
    free(chosen);
    placement->unit_count = placement->site_count;
    if (err != FC_OK)
        return err;

    if (placement->site_count == 0 && spec->outside)
        return fc_underlay_refuse(fault, "has outside: yes, which leaves it no site");
    if (placement->site_count == 0)
        return fc_underlay_refuse(fault, "%s",
                                  placement->skipped
                                      ? "is by country, but the sites have no countries"
                                      : "selects no site in the largest part of the topology");
    if (by_country)
        return group_by_country(placement, topology);
    return FC_OK;
}

void fc_placement_finish(struct fc_placement *placement)
{
    free(placement->sites);
    free(placement->first);
    *placement = (struct fc_placement){};
}

uint32_t fc_placement_site(const struct fc_placement *placement, uint32_t index, uint32_t count,
                           struct fc_rng *rng)
{
    /* The default is round robin over the units. Each further round takes a country's next site. */
    uint32_t at = index % placement->unit_count, round = index / placement->unit_count;
    switch (placement->rule) {
    case FC_PLACE_SITE:
    case FC_PLACE_INHERITED:
        break;
    case FC_PLACE_COUNTRY:
        at = placement->first[at] + round % (placement->first[at + 1] - placement->first[at]);
        break;
    case FC_PLACE_EVEN:
        at = (uint32_t)((uint64_t)index * placement->site_count / count);
        break;
    case FC_PLACE_RANDOM:
        at = (uint32_t)fc_rng_below(rng, placement->site_count);
        break;
    }
    return placement->sites[at];
}
