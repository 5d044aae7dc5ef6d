/* The part of `fedcat status` that lists feed keys which cannot sign. A report is the node's
 * response to FC_VERB_KEY_PROBLEMS: a MessagePack array of [reason, key name, participant,
 * participant's name]. */
#ifndef FC_NODE_CONTROL_CLI_KEY_REPORT_H
#define FC_NODE_CONTROL_CLI_KEY_REPORT_H

#include "node/control/cli/client.h"
#include "node/state/home/key_problems.h"
#include "store/util/json/json.h"

/* Appends the node's report, or nothing if the call fails. */
void fc_key_report_fetch(struct fc_client *client, struct fc_buf *report);
void fc_key_report_print(struct fc_span report);

/* Adds the member `unusable_keys` to an open object. */
void fc_key_report_json(struct fc_json *json, struct fc_span report);

/* Calls `visit` for each key. `problem` is valid only during the call. */
void fc_key_report_each(struct fc_span report,
                        void (*visit)(void *ctx, const struct fc_key_problem *problem), void *ctx);

/* Whether the participant's key has this problem. */
bool fc_key_report_has(struct fc_span report, const struct fc_hash *participant,
                       enum fc_key_reason reason);

#endif
