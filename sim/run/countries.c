/* Supports scenarios that depend on countries. It determines which countries need a site on the
 * generated map of Europe, and warns about those that end up without a node or a hub.
 *
 * A placement says at which sites the nodes of a class go. It has a rule, such as "by country", and
 * may have a selection of sites (`where`). */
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

/* Returns a class's placement, completed with what it inherits from the scenario's default
 * placement. The index `class_count` selects that default itself. */
static struct fc_place_spec place_of(const struct fc_scenario *scenario, uint32_t class_index)
{
    struct fc_place_spec place = scenario->placement.place;
    if (class_index == scenario->class_count)
        return place;
    const struct fc_place_spec *class_place = &scenario->classes[class_index].place;
    place.outside = class_place->outside;
    if (class_place->rule != FC_PLACE_INHERITED)
        place.rule = class_place->rule;
    if (class_place->where.kind != FC_PICK_ALL)
        place.where = class_place->where;
    return place;
}

/* Whether the placement is by country and not confined to a selection. With `outside`, the
 * selection only names the places to avoid. */
static bool covers_all_countries(const struct fc_place_spec *place)
{
    return place->rule == FC_PLACE_COUNTRY && (place->where.kind == FC_PICK_ALL || place->outside);
}

/* Returns the countries that need a site, as a bit mask over fc_europe_countries. A country needs
 * one if a placement lists it. If a placement covers all countries, so does every country in
 * topology.countries. */
uint64_t fc_countries_required(const struct fc_scenario *scenario)
{
    uint64_t required = 0;
    for (uint32_t class_index = 0; class_index <= scenario->class_count; class_index++) {
        const struct fc_place_spec place = place_of(scenario, class_index);
        for (int i = 0; i < FC_EUROPE_COUNTRIES; i++) {
            const char *code = fc_europe_countries[i].code;
            const bool is_named = strstr(scenario->topology.countries, code) != nullptr;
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

/* Warns if nodes are to be placed in every country, but the generated map has no site in some. */
void fc_countries_warn_of_missing(struct fc_run *run)
{
    const struct fc_scenario *scenario = run->scenario;
    const char *named = scenario->topology.countries;
    struct country_list missing = {};
    bool wants_all_countries = false;
    for (uint32_t class_index = 0; class_index <= scenario->class_count; class_index++) {
        const struct fc_place_spec place = place_of(scenario, class_index);
        wants_all_countries = wants_all_countries || covers_all_countries(&place);
    }
    if (!wants_all_countries || scenario->topology_file || run->topology.region_count == 0)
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

/* With `hubs_by: country`, a node stays connected to the hubs in its own country. Warns about nodes
 * that find none, or more than a node can be configured with. */
void fc_countries_warn_of_hubs(struct fc_run *run)
{
    struct country_list without = {};
    uint32_t hubs[FC_VIEW_NAMED_MAX], unserved = 0, too_many_hubs = 0;
    for (uint32_t node = 0; node < fc_fleet_count(&run->fleet); node++) {
        const struct fc_class_spec *class = fc_classes_spec(&run->classes, node);
        if (!class || class->hubs_by != FC_HUBS_BY_COUNTRY)
            continue;
        const uint32_t count = fc_fleet_named_hubs(&run->fleet, node, hubs);
        if (count == 0) {
            unserved++;
            list_add(&without, fc_fleet_country(&run->fleet, node));
        } else if (count > FC_VIEW_NAMED_MAX) {
            too_many_hubs++;
        }
    }

    fc_warn(&run->warnings, "no-national-hub", unserved,
            "%u nodes with hubs_by: country name no hub, because there is none in %s; give the "
            "hubs' class place: country and each: 1, on a topology with countries",
            unserved, without.count > 0 ? without.text : "their country, or they have no country");
    fc_warn(&run->warnings, "named-hub-limit", too_many_hubs,
            "a country has more than the %d hubs that a node can name, so its nodes name only the "
            "first of them",
            FC_VIEW_NAMED_MAX);
}
