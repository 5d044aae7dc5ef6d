/* Validation of the placement keys that needs no topology. */
#include <stdio.h>

#include "sim/scenario/fields.h"

static bool refuse(struct fc_scenario_clash *clash, const char *key, const char *text)
{
    snprintf(clash->key, sizeof clash->key, "%s", key);
    snprintf(clash->text, sizeof clash->text, "%s", text);
    return false;
}

bool fc_scenario_placement_fits(const struct fc_scenario *scenario, struct fc_scenario_clash *clash)
{
    if (scenario->placement.place.each != 0 && scenario->federation.nodes != 0)
        return refuse(clash, "placement.each",
                      scenario->topology_file || scenario->topology_sites
                          ? "sets the number of nodes, and so does federation.nodes; remove one"
                          : "needs topology.file or topology.sites, and no federation.nodes");
    for (uint32_t i = 0; i < scenario->class_count; i++) {
        char key[32];
        snprintf(key, sizeof key, "classes.%u.each", i);
        if (scenario->classes[i].place.each != 0 && scenario->classes[i].pick.kind != FC_PICK_ALL)
            return refuse(clash, key, "cannot be combined with count, share or nodes; remove one");
    }
    return true;
}

bool fc_scenario_knows_sizes(const struct fc_scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->class_count; i++)
        if (scenario->classes[i].place.each != 0)
            return false;
    return scenario->federation.nodes != 0;
}
