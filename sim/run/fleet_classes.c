/* Gives the nodes of a fleet the settings of their classes. */
#include "sim/run/fleet.h"
#include "sim/scenario/modules.h"

struct fc_node_protocol fc_fleet_protocol(const struct fc_fleet *fleet, uint32_t class)
{
    const struct fc_class_spec *spec = &fleet->config.classes->list[class].spec;
    return (struct fc_node_protocol){.view = fc_module_view(spec->view),
                                     .spread =
                                         fc_run_modules_spread(fleet->config.modules, spec->spread),
                                     .active_max = spec->active,
                                     .fanout = spec->fanout};
}

/* federation.dials_only takes its share from the end of the initial nodes, whatever their class. */
bool fc_fleet_dials_only(const struct fc_fleet *fleet, uint32_t node)
{
    const struct fc_class_spec *spec = fc_classes_spec(fleet->config.classes, node);
    uint64_t last =
        (uint64_t)fleet->nodes * fleet->config.scenario->federation.dials_only_ppm / 1000000;
    return !spec || spec->dials_only || (node < fleet->nodes && node >= fleet->nodes - last);
}

void fc_fleet_set_protocol(struct fc_fleet *fleet, uint32_t node,
                           const struct fc_node_protocol *protocol)
{
    if (fleet->world)
        fc_world_set_protocol(fleet->world, node, protocol);
    else
        fc_light_set_protocol(fleet->light, node, protocol);
}

void fc_fleet_apply_class(struct fc_fleet *fleet, uint32_t node)
{
    const struct fc_classes *classes = fleet->config.classes;
    const struct fc_class_draw drawn = fc_classes_draw(classes, node);
    /* A full node that only dials out has no endpoint, so its peers do not even try. */
    const struct fc_network_access access = {.up_bps = drawn.up_bps,
                                             .down_bps = drawn.down_bps,
                                             .verify_us = drawn.verify_us,
                                             .dials_only =
                                                 fleet->light && fc_fleet_dials_only(fleet, node)};
    fc_network_set_access(fc_fleet_network(fleet), node, &access);
    const struct fc_node_protocol protocol = fc_fleet_protocol(fleet, fc_classes_of(classes, node));
    fc_fleet_set_protocol(fleet, node, &protocol);
}
