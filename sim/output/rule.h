/* The simulator's use of the rule for output files (store/util/os/output_file.h). */
#ifndef FC_SIM_OUTPUT_RULE_H
#define FC_SIM_OUTPUT_RULE_H

#include "store/util/os/output_file.h"

/* `command` is a static string. Files get the permissions that the umask allows, and kept copies
 * are named on standard error. It is not thread-safe. */
struct fc_output_rule fc_sim_output_rule(const char *command);

#endif
