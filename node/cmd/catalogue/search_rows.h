/* The fact rows (node/http/rows/fact_rows.h) that the command line prints for a search hit. */
#ifndef FC_NODE_CMD_CATALOGUE_SEARCH_ROWS_H
#define FC_NODE_CMD_CATALOGUE_SEARCH_ROWS_H

#include "node/control/cli/client.h"
#include "node/control/cli/client_offers.h"
#include "node/http/rows/fact_rows.h"
#include "store/search/read/query_result.h"

/* The rows, and the data that they borrow from. */
struct fc_search_rows {
    struct fc_fact_rows rows;
    struct fc_document document;
    struct fc_buf content;
    struct fc_offer_extras extras;
};

/* Builds the rows of the hit's card. There are none if the hit is neither a service nor attested,
 * or if its document cannot be read. */
void fc_search_rows_read(struct fc_client *client, const struct fc_query_hit *hit,
                         const struct fc_row_reader *reader, struct fc_search_rows *out);

/* The same with the hit's distance, and with its monthly cost as the node has converted it. */
void fc_search_rows_read_for_table(struct fc_client *client, const struct fc_query_hit *hit,
                                   struct fc_row_reader reader, struct fc_search_rows *out);

void fc_search_rows_finish(struct fc_search_rows *rows);

#endif
