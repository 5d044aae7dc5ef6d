/* Runs `fedcat validate` on all cores. The input is divided into units, each a file or a document
 * in a file, which are reported in their original order. Small units are validated in parallel. A
 * large one has the cores to itself, and its findings are printed directly. */
#ifndef FC_NODE_CMD_VALIDATE_SCHEDULER_H
#define FC_NODE_CMD_VALIDATE_SCHEDULER_H

#include "node/cmd/validate/internal.h"
#include "node/cmd/validate/report.h"

/* What to validate, and against what. Everything is borrowed. */
struct fc_validate_plan {
    char *const *paths;
    size_t path_count;
    bool merge; /* all inputs form one graph */
    struct fc_validate_read_options reading;
    struct fc_validate_shapes shapes;
    struct fc_ruleset *rules; /* used instead of the shapes, unless NULL */
};

/* Validates the plan's inputs, prints the report, and returns the command's exit status. */
enum fc_exit fc_validate_run(const struct fc_validate_plan *plan,
                             struct fc_validate_report *report);

#endif
