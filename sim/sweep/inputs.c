#include "sim/sweep/inputs.h"

#include <stdlib.h>

#include "sim/scenario/module_load.h"
#include "sim/sweep/errors.h"

bool fc_inputs_set_module(struct fc_scenario *scenario, const char *name, const char *path)
{
    struct fc_error error = {.text = "out of memory"};
    struct fc_buf text = {};
    fc_buf_format(&text, "modules.%s.file=", name);
    fc_buf_quoted(&text, path);
    fc_buf_append(&text, "", 1);
    bool ok = !text.failed && fc_scenario_set(scenario, (char *)text.data, &error) == FC_OK;
    fc_buf_finish(&text);
    if (!ok)
        return fc_fail("%s", error.text);
    return true;
}

/* Visits the data file at `*path`, if there is one, and replaces the path if `visit` asks for
 * that. */
static bool visit_data(char **path, bool (*visit)(void *, struct fc_input *), void *ctx)
{
    struct fc_input input = {.path = *path};
    if (!*path)
        return true;
    bool ok = visit(ctx, &input);
    if (input.new_path) {
        free(*path);
        *path = input.new_path;
    }
    return ok;
}

bool fc_inputs_each(struct fc_scenario *scenario, bool (*visit)(void *ctx, struct fc_input *input),
                    void *ctx)
{
    struct fc_module_files files;
    bool ok = visit_data(&scenario->topology_file, visit, ctx);
    for (uint32_t i = 0; ok && i < scenario->fault_count; i++)
        ok = visit_data(&scenario->faults[i].path, visit, ctx);
    for (uint32_t i = 0; ok && fc_scenario_module_files(scenario, i, &files); i++) {
        struct fc_input input = {files.object, files.name, files.source[0] ? files.source : nullptr,
                                 files.stale};
        ok = visit(ctx, &input);
        if (ok && input.new_path)
            ok = fc_inputs_set_module(scenario, files.name, input.new_path);
        free(input.new_path);
    }
    return ok;
}
