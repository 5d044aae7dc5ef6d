/* Points a scenario to a copy of a module, by applying "modules.NAME={file: PATH, KEY: VALUE, ...}"
 * as --set would. */
#include "sim/scenario/module_load.h"

enum fc_err fc_scenario_move_module(struct fc_scenario *scenario, const char *name,
                                    const char *path)
{
    struct fc_module module = {};
    struct fc_scenario_clash clash;
    struct fc_error error;
    struct fc_buf assignment = {};
    enum fc_err err = fc_scenario_load_module(scenario, name, &module, &clash);

    fc_buf_format(&assignment, "modules.%s={file: ", name);
    fc_buf_quoted(&assignment, path);
    for (uint32_t i = 0; err == FC_OK && i < module.param_count; i++) {
        fc_buf_text(&assignment, ", ");
        fc_module_write_param(&module, i, &assignment);
    }
    fc_buf_append(&assignment, "}", 2); /* with the NUL */

    if (err == FC_OK)
        err = fc_buf_check(&assignment);
    if (err == FC_OK)
        err = fc_scenario_set(scenario, (const char *)assignment.data, &error);
    fc_buf_finish(&assignment);
    return err;
}
