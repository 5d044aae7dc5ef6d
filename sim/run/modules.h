/* The protocol modules of a run: loading them, and their counters, limits and failures. */
#ifndef FC_SIM_RUN_MODULES_H
#define FC_SIM_RUN_MODULES_H

#include <string.h>

#include "sim/module/host.h"
#include "sim/results/summary.h"
#include "sim/scenario/modules.h"

struct fc_run;
struct fc_scenario;
struct fc_run_modules {
    struct fc_module_host *hosts;
    uint32_t count;
};

/* Loads the modules that the run's nodes use. FC_E_NOMEM; FC_E_ARG, with the run's error set. */
FC_MUST_USE enum fc_err fc_run_modules_begin(struct fc_run *run);
/* A built-in protocol or a loaded module; NULL: neither has this name. */
static inline const struct fc_spread_ops *fc_run_modules_spread(
    const struct fc_run_modules *modules, const char *name)
{
    for (uint32_t i = 0; modules && i < modules->count; i++)
        if (strcmp(modules->hosts[i].module.name, name) == 0)
            return &modules->hosts[i].ops;
    return fc_module_spread(name);
}

/* Adds the modules' counters to the summary, as NAME.COUNTER. */
void fc_run_modules_conclude(struct fc_run *run, struct fc_summary *summary);
/* After the nodes have been destroyed. All zero is fine. */
void fc_run_modules_finish(struct fc_run_modules *modules);

#endif
