/* Classes of nodes in a scenario: their sizes, their inherited settings and their validation.
 *
 * A class is a named group of nodes that share settings such as bandwidth and protocol. Each item
 * of the scenario's `classes:` list defines one. */
#ifndef FC_SIM_SCENARIO_CLASSES_H
#define FC_SIM_SCENARIO_CLASSES_H

#include "sim/scenario/fields.h"

#define FC_CLASS_OTHER "other" /* the nodes that no class takes */

/* Returns a copy of the class at `index`, with its unset values filled in from the scenario's
 * `federation` and `links` sections. In the result, a bandwidth of 0 means unlimited. The index
 * `class_count` selects FC_CLASS_OTHER. Pointers are borrowed from the scenario. */
struct fc_class_spec fc_scenario_class(const struct fc_scenario *scenario, uint32_t index);

/* Writes the number of initial nodes of each class, including FC_CLASS_OTHER, so `sizes` needs
 * `class_count` + 1 elements. Returns false if the classes ask for more nodes than there are. */
bool fc_scenario_class_sizes(const struct fc_scenario *scenario, uint32_t *sizes);

/* Checks the classes and every reference to one. Returns false and fills `clash` on an error. */
bool fc_scenario_classes_fit(const struct fc_scenario *scenario, struct fc_scenario_clash *clash);

/* Whether a `join` fault names the class. */
bool fc_scenario_class_has_joiners(const struct fc_scenario *scenario, const char *name);

/* Whether the class has `count: 0`. A workload that names such a class publishes at its joiners. */
bool fc_scenario_class_is_for_joiners(const struct fc_scenario *scenario, const char *name);

#endif
