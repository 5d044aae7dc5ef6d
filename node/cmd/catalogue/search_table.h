/* Machines as a table that fits the terminal. node/http/rows decides what each line says. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_TABLE_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_TABLE_H

#include "node/cmd/catalogue/search_rows.h"

struct fc_search_line {
    const struct fc_query_hit *hit;
    uint32_t warnings; /* a bit for each enum fc_warning */
    struct fc_search_rows rows;
};

/* Prints the table and its footnotes. Fails only with FC_E_NOMEM. */
enum fc_err fc_search_print_table(const struct fc_cli *cli, const struct fc_search_line *lines,
                                  uint32_t count);

#endif
