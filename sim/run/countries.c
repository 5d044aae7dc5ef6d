/* Scenarios that depend on countries: which countries need a site on the generated map, and
 * warnings about those that end up without a node or a hub. */
#include <stdio.h>
#include <string.h>

#include "sim/run/priv.h"
#include "sim/topology/europe.h"

/* Country codes for a message, each once: "LU MT". */
struct country_list {
    char text[64 * 3];
    uint32_t count;
};

static void list_add(struct country_list *list, const char *code)
{
    const size_t used = strlen(list->text);
    if (strstr(list->text, code) || used + sizeof " XX" > sizeof list->text)
        return;
    snprintf(list->text + used, sizeof list->text - used, "%s%.2s", used > 0 ? " " : "", code);
    list->count++;
}

static bool is_listed(const struct fc_pick *where, const char *code)
{
    for (uint32_t i = 0; where->kind == FC_PICK_COUNTRIES && i < where->count; i++)
        if (strcmp(where->countries[i], code) == 0)
            return true;
    return false;
}

/* Returns the placement of class `group`, with what it inherits. Group `class_count` stands for the
 * scenario's own `placement`. */
static struct fc_place_spec place_of(const struct fc_scenario *scenario, uint32_t group)
{
    struct fc_place_spec place = scenario->placement.place;
    if (group == scenario->class_count)
        return place;
    const struct fc_place_spec *own = &scenario->classes[group].place;
    place.outside = own->outside;
    if (own->rule != FC_PLACE_INHERITED)
        place.rule = own->rule;
    if (own->where.kind != FC_PICK_ALL)
        place.where = own->where;
    return place;
}

/* Whether the placement is by country and not confined to a selection. With `outside`, the
 * selection only names the places to avoid. */
static bool covers_all_countries(const struct fc_place_spec *place)
{
    return place->rule == FC_PLACE_COUNTRY && (place->where.kind == FC_PICK_ALL || place->outside);
}

/* Returns the countries that need a site, as a bit mask over fc_europe_countries: those that a
 * placement lists, and, if one covers all countries, those that the topology names. */
uint64_t fc_countries_required(const struct fc_scenario *scenario)
{
    uint64_t required = 0;
    for (uint32_t group = 0; group <= scenario->class_count; group++) {
        const struct fc_place_spec place = place_of(scenario, group);
        for (int i = 0; i < FC_EUROPE_COUNTRIES; i++) {
            const char *code = fc_europe_countries[i].code;
            const bool is_named = strstr(scenario->topology.countries, code) != NULL;
            if (is_listed(&place.where, code) || (is_named && covers_all_countries(&place)))
                required |= UINT64_C(1) << i;
        }
    }
    return required;
}

static bool has_site(const struct fc_topology *topology, const char *code)
{
    for (uint32_t i = 0; i < topology->region_count; i++)
        if (strcmp(topology->regions[i], code) == 0)
            return true;
    return false;
}

void fc_countries_warn_of_missing(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    const char *named = scenario->topology.countries;
    struct country_list missing = {0};
    bool wanted = false;
    for (uint32_t group = 0; group <= scenario->class_count; group++) {
        const struct fc_place_spec place = place_of(scenario, group);
        wanted = wanted || covers_all_countries(&place);
    }
    if (!wanted || scenario->topology_file || run->topology.region_count == 0)
        return;

    for (int i = 0; i < FC_EUROPE_COUNTRIES; i++) {
        const char *code = fc_europe_countries[i].code;
        if ((named[0] == 0 || strstr(named, code)) && !has_site(&run->topology, code))
            list_add(&missing, code);
    }
    fc_warn(&run->warnings, "country-without-site", missing.count,
            "placement by country leaves out %s, because the map's sites follow the population; %s",
            missing.text,
            named[0] ? "raise federation.nodes or topology.sites"
                     : "name the countries that you want in topology.countries, such as EU");
}

void fc_countries_warn_of_hubs(struct fc_run *run)
{
    struct country_list without = {0};
    uint32_t hubs[FC_VIEW_NAMED_MAX], unserved = 0, overfull = 0;
    for (uint32_t node = 0; node < run->fleet.nodes; node++) {
        if (fc_classes_spec(&run->classes, node)->hubs_by != FC_HUBS_BY_COUNTRY)
            continue;
        const uint32_t count = fc_fleet_named_hubs(&run->fleet, node, hubs);
        if (count == 0) {
            unserved++;
            list_add(&without, fc_fleet_country(&run->fleet, node));
        } else if (count > FC_VIEW_NAMED_MAX) {
            overfull++;
        }
    }

    fc_warn(&run->warnings, "no-national-hub", unserved,
            "%u nodes with hubs_by: country name no hub, because there is none in %s; give the "
            "hubs' class place: country and each: 1, on a topology with countries",
            unserved, without.count > 0 ? without.text : "their country, or they have no country");
    fc_warn(&run->warnings, "named-hub-limit", overfull,
            "a country has more than the %d hubs that a node can name, so its nodes name only the "
            "first of them",
            FC_VIEW_NAMED_MAX);
}
