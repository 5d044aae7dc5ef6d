/* Formats one hit of a search's JSON answer for people. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_HIT_TEXT_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_HIT_TEXT_H

#include "node/control/cli/cli.h"

/* If the hit's rows do not show its converted cost, a line of its own does. */
void fc_search_hit_print(const struct fc_cli *cli, const struct fc_json_value *hit,
                         bool rows_are_converted);

/* Prints what the page's card says of a service, such as its price and certificates, as one line.
 * `rows` is that member of a hit. */
void fc_search_card_print(FILE *out, const struct fc_json_value *rows);

/* Whether the hit is a restricted offer that the reader's key has opened. */
bool fc_search_hit_is_opened(const struct fc_json_value *hit);

#endif
