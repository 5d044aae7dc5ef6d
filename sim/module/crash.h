/* Reports a crash inside a module on standard error. The signal then takes its usual course. */
#ifndef FC_SIM_MODULE_CRASH_H
#define FC_SIM_MODULE_CRASH_H

#include "sim/module/module.h"

struct fc_module_call {
    const struct fc_module *module;
    const char *callback;
    uint32_t node; /* FEDCAT_NONE: unknown */
};

/* Marks the start of a call, which is borrowed until its end. Calls may nest: pass the result to
 * fc_module_call_end. The first call installs the signal handlers. For one thread only. */
const struct fc_module_call *fc_module_call_begin(const struct fc_module_call *call);
void fc_module_call_end(const struct fc_module_call *outer);

#endif
