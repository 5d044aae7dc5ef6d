/* Reading the `modules:` section, and module paths in federation.spread. */
#ifndef FC_SIM_SCENARIO_MODULE_READ_H
#define FC_SIM_SCENARIO_MODULE_READ_H

#include "sim/scenario/fields.h"

/* Returns the section's entry with this name, or NULL. */
const struct fc_module_spec *fc_module_spec_find(const struct fc_modules_spec *modules,
                                                 const char *name);

/* Merges {NAME: {KEY: VALUE, ...}, ...} into the section. Returns FC_E_FORMAT for an invalid entry,
 * and FC_E_BOUND for too many. */
enum fc_err fc_modules_read(const struct fc_scenario_source *source, const struct fc_yaml_node *map,
                            struct fc_modules_spec *modules);

/* `spread` is the value of the key that selects the broadcast protocol, or NULL. If it is a path
 * such as ./mine.so, it is stored as the `file` of the module "mine", which is added if necessary.
 * Any other value is ignored. */
enum fc_err fc_modules_read_spread(const struct fc_scenario_source *source,
                                   const struct fc_yaml_node *spread,
                                   struct fc_modules_spec *modules);

/* Resolves relative paths against the scenario's directory, which is the first `len` bytes of the
 * source's name. Returns FC_E_BOUND if a path becomes too long. */
enum fc_err fc_modules_anchor(const struct fc_scenario_source *source, size_t len,
                              struct fc_modules_spec *modules);

#endif
