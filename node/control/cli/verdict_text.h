/* Verdicts in the output of commands: `get`, `status` and `violations`. */
#ifndef FC_NODE_CONTROL_CLI_VERDICT_TEXT_H
#define FC_NODE_CONTROL_CLI_VERDICT_TEXT_H

#include "node/control/cli/client.h"
#include "store/derived/rules/verdict.h"

/* Prints an entry's verdict and violations. Prints nothing if no rules are in force. */
enum fc_err fc_verdict_print_entry(struct fc_client *client, const struct fc_message_entry *entry);

/* Adds the same information to an open JSON object, as "conforms" and "validation". */
enum fc_err fc_verdict_entry_json(struct fc_json *json, struct fc_client *client,
                                  const struct fc_message_entry *entry);

/* Prints the "validation" lines of `fedcat status`, unless no rules are in force. */
void fc_verdict_print_status(const struct fc_json_value *report, bool running);

/* Prints "3 entries conform, 1 does not, ...", for the JSON of fc_verdict_counts_json. */
void fc_verdict_print_counts(const struct fc_json_value *report);

/* Returns one of the counts in that JSON. */
uint64_t fc_verdict_count_of(const struct fc_json_value *report, enum fc_verdict verdict);

/* Prints one violation, given as JSON. It starts on the current line; further lines are indented by
 * `indent`. */
void fc_verdict_print_violation(const struct fc_json_value *violation, int indent);

#endif
