/* Shows, for `fedcat search`, what the filters could not judge and how costs were converted. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_UNJUDGED_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_UNJUDGED_H

#include "node/control/cli/cli.h"
#include "store/search/parse/query_types.h"

/* Prints a line for each filter whose fact some entries do not state, and then the search's note.
 * `unjudged` is the JSON object of unjudged_json.h. */
void fc_search_print_unjudged(const struct fc_cli *cli, struct fc_span unjudged);

/* For --json: copies the members of `unjudged` into the open object. The object gets one note at
 * most, so fc_query_note_to_show chooses between the search's and the parser's. */
void fc_search_copy_unjudged(struct fc_json *json, struct fc_span unjudged,
                             const struct fc_query_fault *parser_note);

/* Prints a line if a hit's monthly cost, which is JSON, has been converted. */
void fc_search_print_converted(struct fc_span monthly);

#endif
