/* The `modules:` section of a scenario, as it was written. Values stay text until the module is
 * loaded (sim/scenario/module_load.h), because only the module knows their units. */
#ifndef FC_SIM_SCENARIO_MODULE_SPEC_H
#define FC_SIM_SCENARIO_MODULE_SPEC_H

#include "sim/module/module.h"

enum {
    FC_SCENARIO_MODULES_MAX = 8,
    FC_MODULE_PATH_BYTES = 512,
};

struct fc_module_setting {
    char key[FC_MODULE_NAME_BYTES], value[40];
};

struct fc_module_spec {
    char name[FC_MODULE_NAME_BYTES];
    char file[FC_MODULE_PATH_BYTES]; /* a path, or a name to search for; "": search for `name` */
    struct fc_module_setting settings[FC_MODULE_PARAMS_MAX];
    uint32_t setting_count;
};

struct fc_modules_spec {
    struct fc_module_spec items[FC_SCENARIO_MODULES_MAX];
    uint32_t count;
    /* The directory of the scenario's file, ending in '/'. Empty if there is no file. */
    char directory[FC_MODULE_PATH_BYTES];
};

#endif
