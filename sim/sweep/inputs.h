/* The files that a scenario reads: its topology, churn traces and modules. */
#ifndef FC_SIM_STUDY_INPUTS_H
#define FC_SIM_STUDY_INPUTS_H

#include "sim/scenario/scenario.h"
#include "store/util/bytes.h"

struct fc_input {
    const char *path;
    const char *module; /* the module's name; NULL for a data file */
    const char *source; /* of a module; NULL if not found */
    bool stale;         /* the source is newer than the module */
    char *new_path;     /* `visit` may set an allocated string, which replaces the path */
};

/* Calls `visit` for each file. Stops and returns false if `visit` does, or if a new path cannot be
 * set. Takes ownership of each `new_path`. */
bool fc_inputs_each(struct fc_scenario *scenario, bool (*visit)(void *ctx, struct fc_input *input),
                    void *ctx);

/* Sets the file of a module. On failure, prints an error and returns false. */
bool fc_inputs_set_module(struct fc_scenario *scenario, const char *name, const char *path);

#endif
