/* Reports a crash inside a protocol module (a plug-in of the simulator) on standard error. The
 * signal then takes its usual course. */
#ifndef FC_SIM_MODULE_CRASH_H
#define FC_SIM_MODULE_CRASH_H

#include "sim/module/module.h"

/* A call into a module, as the report describes it. */
struct fc_module_call {
    const struct fc_module *module;
    const char *callback; /* the name of the function being called */
    uint32_t node;        /* FEDCAT_NONE: unknown */
};

/* Marks the start of a call. `call` is borrowed until fc_module_call_end. Calls may nest, so this
 * returns the enclosing call, or NULL, which must be passed to fc_module_call_end. The first use
 * installs the signal handlers. Only one thread may use these functions. */
const struct fc_module_call *fc_module_call_begin(const struct fc_module_call *call);
void fc_module_call_end(const struct fc_module_call *outer);

#endif
