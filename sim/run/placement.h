/* Distributes a group of simulated nodes over the sites of a topology, by one of the rules in enum
 * fc_place_rule: site by site, country by country, evenly spaced, or at random. */
#ifndef FC_SIM_RUN_PLACEMENT_H
#define FC_SIM_RUN_PLACEMENT_H

#include "sim/underlay/sites.h"

struct fc_placement {
    enum fc_place_rule rule;
    /* The sites that may be used, in the topology's order. With FC_PLACE_COUNTRY they are grouped
     * by country, and within a country those with the most edges come first. */
    uint32_t *sites, site_count;
    /* Only for FC_PLACE_COUNTRY: the sites of country i start at sites[first[i]], and end before
     * sites[first[i + 1]]. */
    uint32_t *first;
    /* The number of places over which the nodes are dealt in turn: countries with FC_PLACE_COUNTRY,
     * and otherwise sites. It is at least 1. */
    uint32_t unit_count;
    uint32_t skipped; /* selected sites that FC_PLACE_COUNTRY cannot use: they have no country */
};

/* Lists the sites that `spec` allows. `usable` has a flag for each site, or is NULL for all.
 * Returns FC_E_ARG if the selection is invalid or leaves no site, or FC_E_NOMEM. Call
 * fc_placement_finish even on failure. */
enum fc_err fc_placement_init(struct fc_placement *placement, struct fc_sites *sites,
                              const struct fc_place_spec *spec, const bool *usable,
                              struct fc_rng *rng, struct fc_topology_fault *fault);

void fc_placement_finish(struct fc_placement *placement);

/* The site of node `index` of a group of `count`. */
uint32_t fc_placement_site(const struct fc_placement *placement, uint32_t index, uint32_t count,
                           struct fc_rng *rng);

#endif
