/* Machines as a table that fits the terminal. node/control/rows decides what each line says. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_TABLE_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_TABLE_H

#include "node/control/cli/cli.h"

/* Whether the hits of a search's JSON answer suit a table, because most of them are machines. */
bool fc_search_table_fits(const struct fc_json_value *hits);

/* Prints the table and its footnotes. Fails only with FC_E_NOMEM. */
enum fc_err fc_search_table_print(const struct fc_cli *cli, const struct fc_json_value *hits);

#endif
