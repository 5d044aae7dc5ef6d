/* Formats a search's JSON answer for people. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_ANSWER_TEXT_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_ANSWER_TEXT_H

#include "node/control/cli/cli.h"
#include "node/control/rpc/search/arguments.h"

/* If the node has read `typed` as a sentence, prints its query, and what is not applied. */
void fc_search_reading_print(FILE *out, const struct fc_json_value *answer, struct fc_span typed);

/* Prints all of the answer to `arguments`. Fails only with FC_E_NOMEM. */
enum fc_err fc_search_answer_print(const struct fc_cli *cli, const struct fc_json_value *answer,
                                   const struct fc_search_arguments *arguments);

#endif
