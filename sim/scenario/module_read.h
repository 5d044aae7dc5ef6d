/* Reading the `modules:` section, and module paths in federation.spread. */
#ifndef FC_SIM_SCENARIO_MODULE_READ_H
#define FC_SIM_SCENARIO_MODULE_READ_H

#include "sim/scenario/fields.h"

/* NULL: the section has no entry of this name. */
const struct fc_module_spec *fc_module_spec_find(const struct fc_modules_spec *modules,
                                                 const char *name);

/* Merges {NAME: {KEY: VALUE, ...}, ...} into the section. FC_E_FORMAT, FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_modules_read(const struct fc_scenario_source *source,
                                        const struct fc_yaml_node *map,
                                        struct fc_modules_spec *modules);
/* If `spread` is a path, makes it the `file` of the module it names. `spread` may be NULL. */
FC_MUST_USE enum fc_err fc_modules_read_spread(const struct fc_scenario_source *source,
                                               const struct fc_yaml_node *spread,
                                               struct fc_modules_spec *modules);
/* Makes paths relative to the scenario's directory, the first `len` bytes of the source's name.
 * FC_E_BOUND. */
FC_MUST_USE enum fc_err fc_modules_anchor(const struct fc_scenario_source *source, size_t len,
                                          struct fc_modules_spec *modules);

#endif
