#include <string.h>

#include "sim/scenario/fields.h"
#include "store/util/text/nearest.h"

/* The files of sim/scenarios are in the program, so that they can be run anywhere. */
static const struct {
    const char *name, *text;
} shipped[] = {
#include "shipped.inc"
};

bool fc_scenario_shipped(uint32_t index, struct fc_scenario_file *out)
{
    if (index >= sizeof shipped / sizeof shipped[0])
        return false;
    *out = (struct fc_scenario_file){shipped[index].name, fc_span_str(shipped[index].text)};
    return true;
}

static const char *shipped_at(const void *ctx, uint32_t index)
{
    (void)ctx;
    return index < sizeof shipped / sizeof shipped[0] ? shipped[index].name : NULL;
}

enum fc_err fc_scenario_open(const char *name, struct fc_scenario *out, struct fc_error *error)
{
    struct fc_scenario_file file;
    size_t len = strlen(name);
    if (strchr(name, '/') || (len > 5 && strcmp(name + len - 5, ".yaml") == 0))
        return fc_scenario_load(name, out, error);
    for (uint32_t i = 0; fc_scenario_shipped(i, &file); i++)
        if (strcmp(file.name, name) == 0)
            return fc_scenario_parse(name, file.text, out, error);
    const struct fc_scenario_source source = {name, false, error};
    const char *near = fc_nearest(name, shipped_at, NULL);
    memset(out, 0, sizeof *out);
    if (near)
        return fc_scenario_fail(&source, FC_E_MISSING, NULL,
                                "no such built-in scenario; did you mean '%s'?", near);
    return fc_scenario_fail(
        &source, FC_E_MISSING, NULL,
        "no such built-in scenario ('fedcat-sim list' shows them); write ./%s for a file", name);
}
