/* The feed keys that cannot sign. A report is the node's answer to KEY_PROBLEMS, or NULL. */
#ifndef FC_NODE_CONTROL_CLI_KEY_REPORT_H
#define FC_NODE_CONTROL_CLI_KEY_REPORT_H

#include "node/control/cli/answer.h"
#include "node/state/home/key_problems.h"

/* Prints the lines of `fedcat status` about them. */
void fc_key_report_print(struct fc_client *client);

/* Returns the reason of an item of "unusable_keys". */
enum fc_key_reason fc_key_report_reason(const struct fc_json_value *key);

/* Whether the participant's key has this problem. */
bool fc_key_report_has(const struct fc_json_value *report, const struct fc_hash *participant,
                       enum fc_key_reason reason);

#endif
