/* Verdicts in the output of commands: `get`, `status` and `violations`. */
#ifndef FC_NODE_CONTROL_CLI_VERDICT_TEXT_H
#define FC_NODE_CONTROL_CLI_VERDICT_TEXT_H

#include "node/control/cli/client.h"
#include "store/derived/rules/verdict.h"

/* An entry's verdict with its violations. Nothing is shown without rules in force, or if the node
 * is of an earlier release. The second adds "conforms" and "validation" to an open object. */
FC_MUST_USE enum fc_err fc_verdict_print_entry(struct fc_client *client,
                                               const struct fc_message_entry *entry);
FC_MUST_USE enum fc_err fc_verdict_entry_json(struct fc_json *json, struct fc_client *client,
                                              const struct fc_message_entry *entry);

/* The lines of `status`; nothing without rules in force. */
void fc_verdict_print_status(const struct fc_verdict_counts *counts, bool running);
/* "3 conform, 1 does not, ...", without a line break. */
void fc_verdict_print_counts(const uint64_t entries[FC_VERDICTS]);
/* One violation, given as JSON: the rest of the current line, then lines with this indent. */
void fc_verdict_print_violation(const struct fc_json_value *violation, int indent);

#endif
