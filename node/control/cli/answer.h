/* Requests that the node answers with a JSON object. */
#ifndef FC_NODE_CONTROL_CLI_ANSWER_H
#define FC_NODE_CONTROL_CLI_ANSWER_H

#include "node/control/cli/client.h"
#include "store/util/json/members.h"

/* Like fc_client_call. The caller frees `*answer`, which is NULL after an error. */
enum fc_err fc_client_answer(struct fc_client *client, enum fc_verb verb, struct fc_buf *arguments,
                             struct fc_json_value **answer);

/* For a part of a report that may be missing: the answer to a verb without arguments, or NULL. */
struct fc_json_value *fc_client_report(struct fc_client *client, enum fc_verb verb);

/* These print as fc_cli_print_json does: a parsed value, or the body of a response. */
enum fc_exit fc_cli_print_value(struct fc_cli *cli, const struct fc_json_value *value);
enum fc_exit fc_client_print_answer(struct fc_cli *cli, const struct fc_unpack *body);

#endif
