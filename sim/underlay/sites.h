/* Finds the sites that a scenario selects by name or by country. A site is a vertex of the
 * topology, at which simulated nodes are placed. The topology calls its number of sites
 * `node_count`, and its countries `regions`. */
#ifndef FC_SIM_SITES_H
#define FC_SIM_SITES_H

#include "net/wire/rng.h"
#include "sim/scenario/scenario.h"
#include "store/util/hash_map.h"

struct fc_sites {
    const struct fc_topology *topology; /* borrowed */
    struct fc_hash_map by_name;         /* built on first use */
};

void fc_sites_finish(struct fc_sites *sites);

/* Returns the site with this name, or FC_TOPOLOGY_NONE. Running out of memory ends the program. */
uint32_t fc_sites_lookup(struct fc_sites *sites, const char *name);

/* Like fc_sites_lookup, but fails with FC_E_ARG and a message: "names 'Pari', which is not a site
 * ...". */
enum fc_err fc_sites_find(struct fc_sites *sites, const char *name, uint32_t *site,
                          struct fc_topology_fault *fault);

/* Sets `chosen[site]` for the sites of a selection by `sites` or `countries`, and for all sites if
 * there is no selection. A share of the countries is drawn from `rng`. FC_E_ARG: an unknown site,
 * or a country without sites. */
enum fc_err fc_sites_select(struct fc_sites *sites, const struct fc_pick *pick, struct fc_rng *rng,
                            bool *chosen, struct fc_topology_fault *fault);

/* Sets `count` random flags among `total`, which must all be clear. */
void fc_choose_at_random(struct fc_rng *rng, bool *chosen, uint32_t total, uint32_t count);

/* A share of a total, rounded to the nearest; at least 1 unless one of them is 0. */
uint32_t fc_share_of(uint32_t total, uint32_t share_ppm);

/* Writes the message, unless `fault` is NULL, and returns FC_E_ARG. */
enum fc_err fc_underlay_refuse(struct fc_topology_fault *fault, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Refuses an unknown country: states the problem, and lists the countries of the topology. */
enum fc_err fc_underlay_refuse_country(const struct fc_topology *topology, const char *code,
                                       const char *problem, struct fc_topology_fault *fault);

#endif
