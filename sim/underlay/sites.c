#include "sim/underlay/sites.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "sim/scenario/fields.h"
#include "store/util/text/nearest.h"

enum { COUNTRY_CODES = 26 * 26 };

enum fc_err fc_underlay_refuse(struct fc_topology_fault *fault, const char *format, ...)
{
    va_list arguments;
    if (!fault)
        return FC_E_ARG;
    va_start(arguments, format);
    vsnprintf(fault->text, sizeof fault->text, format, arguments);
    va_end(arguments);
    return FC_E_ARG;
}

uint32_t fc_share_of(uint32_t total, uint32_t share_ppm)
{
    uint32_t count = (uint32_t)(((uint64_t)total * share_ppm + 500000) / 1000000);
    return count == 0 && share_ppm != 0 && total != 0 ? 1 : count;
}

/* Floyd's sampling (Bentley and Floyd 1987). */
void fc_choose_at_random(struct fc_rng *rng, bool *chosen, uint32_t total, uint32_t count)
{
    for (uint32_t last = total - count; last < total; last++) {
        uint64_t drawn = fc_rng_below(rng, (uint64_t)last + 1);
        if (chosen[drawn])
            drawn = last;
        chosen[drawn] = true;
    }
}

void fc_sites_finish(struct fc_sites *sites)
{
    fc_hash_map_finish(&sites->by_name);
}

uint32_t fc_sites_lookup(struct fc_sites *sites, const char *name)
{
    const struct fc_topology *topology = sites->topology;
    /* The first call fills the index. */
    for (uint32_t i = (uint32_t)sites->by_name.table.count; i < topology->node_count; i++) {
        enum fc_err err =
            fc_hash_map_add(&sites->by_name, fc_span_str(topology->sites[i].name), &i, sizeof i);
        assert(err == FC_OK);
    }
    const uint32_t *site = fc_hash_map_get(&sites->by_name, fc_span_str(name));
    return site ? *site : FC_TOPOLOGY_NONE;
}

static const char *name_at(const void *ctx, uint32_t index)
{
    const struct fc_topology *topology = ctx;
    return index < topology->node_count ? topology->sites[index].name : nullptr;
}

enum fc_err fc_sites_find(struct fc_sites *sites, const char *name, uint32_t *site,
                          struct fc_topology_fault *fault)
{
    *site = fc_sites_lookup(sites, name);
    if (*site != FC_TOPOLOGY_NONE)
        return FC_OK;
    const char *suggestion = fc_nearest(name, name_at, sites->topology);
    return fc_underlay_refuse(fault, "names '%s', which is not a site of the topology; %s '%s'%s",
                              name, suggestion ? "did you mean" : "its sites have names such as",
                              suggestion ? suggestion : name_at(sites->topology, 0),
                              suggestion ? "?" : "");
}

enum fc_err fc_underlay_refuse_country(const struct fc_topology *topology, const char *code,
                                       const char *problem, struct fc_topology_fault *fault)
{
    enum fc_err err = fc_underlay_refuse(
        fault,
        "names %s, %s; %sto select sites by name, use sites: [...]; the topology's countries:%s",
        code, problem, strcmp(code, "UK") == 0 ? "the United Kingdom is GB; " : "",
        topology->region_count == 0 ? " none" : "");
    /* Append as many countries as fit, and then "...". */
    size_t size = sizeof fault->text, used = strlen(fault->text);
    for (uint32_t i = 0; i < topology->region_count && used + sizeof " ..." <= size; i++) {
        bool fits = used + sizeof " XX ..." <= size;
        used += (size_t)snprintf(fault->text + used, size - used, " %.3s",
                                 fits ? topology->regions[i] : "...");
    }
    return err;
}

static enum fc_err select_countries(const struct fc_topology *topology, const struct fc_pick *pick,
                                    struct fc_rng *rng, bool *chosen,
                                    struct fc_topology_fault *fault)
{
    bool regions[COUNTRY_CODES] = {};
    uint32_t count = topology->region_count;
    if (count == 0)
        return fc_underlay_refuse(fault, "selects countries, but the topology has none");
    if (pick->count == 0) /* a share, not a list */
        fc_choose_at_random(rng, regions, count, fc_share_of(count, pick->share_ppm));
    for (uint32_t i = 0; i < pick->count; i++) {
        uint32_t region = 0;
        while (region < count && strcmp(topology->regions[region], pick->countries[i]) != 0)
            region++;
        if (region == count)
            return fc_underlay_refuse_country(topology, pick->countries[i],
                                              "where the topology has no site", fault);
        regions[region] = true;
    }
    for (uint32_t i = 0; i < topology->node_count; i++) {
        uint32_t region = topology->sites[i].region;
        chosen[i] = region != FC_TOPOLOGY_NONE && regions[region];
    }
    return FC_OK;
}

enum fc_err fc_sites_select(struct fc_sites *sites, const struct fc_pick *pick, struct fc_rng *rng,
                            bool *chosen, struct fc_topology_fault *fault)
{
    if (pick->kind == FC_PICK_COUNTRIES)
        return select_countries(sites->topology, pick, rng, chosen, fault);
    assert(pick->kind == FC_PICK_ALL || pick->kind == FC_PICK_SITES);
    for (uint32_t i = 0; i < sites->topology->node_count; i++)
        chosen[i] = pick->kind == FC_PICK_ALL;
    for (uint32_t i = 0; pick->kind == FC_PICK_SITES && i < pick->count; i++) {
        uint32_t site;
        enum fc_err err = fc_sites_find(sites, pick->names[i], &site, fault);
        if (err != FC_OK)
            return err;
        chosen[site] = true;
    }
    return FC_OK;
}
