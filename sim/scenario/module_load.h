/* Finds and loads the protocol modules that a scenario uses. A module is a plug-in broadcast
 * protocol, which the federation or a class of nodes selects with its `spread` key.
 *
 * A module without a path is searched as NAME.so beside the scenario's file, then in the
 * directories of FEDCAT_MODULE_PATH, then among the shipped modules, which are compiled into the
 * program. */
#ifndef FC_SIM_SCENARIO_MODULE_LOAD_H
#define FC_SIM_SCENARIO_MODULE_LOAD_H

#include "sim/scenario/fields.h"

/* Iterates over the modules' names without repeats: first the entries of `modules:`, then those
 * that only the federation or a class names. Returns NULL past the last. The scenario owns the
 * name. */
const char *fc_scenario_module_name(const struct fc_scenario *scenario, uint32_t index);

/* Whether the federation or a class runs the module. */
bool fc_scenario_uses_module(const struct fc_scenario *scenario, const char *name);

/* Loads a module and reads its parameters. On failure, returns FC_E_FORMAT with the offending key
 * and the reason in `clash`. */
enum fc_err fc_scenario_load_module(const struct fc_scenario *scenario, const char *name,
                                    struct fc_module *out, struct fc_scenario_clash *clash);

/* Whether every protocol that the scenario names exists, loads and can run on its nodes. */
bool fc_scenario_modules_fit(const struct fc_scenario *scenario, struct fc_scenario_clash *clash);

/* Appends "name: value" of one parameter, as in a scenario. */
void fc_module_write_param(const struct fc_module *module, uint32_t index, struct fc_buf *out);

/* Appends the `modules:` section with all parameters and the paths found; nothing without modules.
 */
void fc_scenario_write_modules(const struct fc_scenario *scenario, struct fc_buf *out);

/* Appends the description, parameters and counters of the module with this name or path, for a
 * terminal. A name is searched as for a scenario in the current directory. Returns FC_E_FORMAT if
 * the module cannot be loaded. */
enum fc_err fc_module_describe(const char *origin, struct fc_buf *out, struct fc_error *error);

struct fc_module_files {
    char name[FC_MODULE_NAME_BYTES];
    char object[FC_MODULE_PATH_BYTES]; /* the shared object */
    /* The source file beside the object, ending in .c, .cc or .cpp. Empty if there is none. */
    char source[FC_MODULE_PATH_BYTES];
    bool stale; /* the source was changed after the object was built */
};

/* Gets the files of the module at `index`, among those that are not compiled into the program.
 * Returns false past the last. */
bool fc_scenario_module_files(const struct fc_scenario *scenario, uint32_t index,
                              struct fc_module_files *out);

/* Changes the scenario so that it loads the module `name` from `path`, which is to hold a copy of
 * the module's file. All parameters, including defaults, are read from the original and stored in
 * the scenario, so this process need not be able to load the copy. May fail with FC_E_FORMAT,
 * FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_scenario_move_module(struct fc_scenario *scenario, const char *name,
                                    const char *path);

#endif
