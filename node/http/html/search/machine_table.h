/* Search results as a table of machines, as node/web/js/machine_table.js shows them. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_MACHINE_TABLE_H
#define FC_NODE_HTTP_HTML_SEARCH_MACHINE_TABLE_H

#include "node/control/rows/sources.h"
#include "node/control/rpc/signature.h"
#include "node/http/html/page_layout.h"

/* Appends the table, with headings that sort, its footnotes and its download. `rows` and `checks`
 * have an item for each hit. */
void fc_page_machines(struct fc_html_page *page, const struct fc_query *query,
                      const struct fc_query_result *result, const struct fc_hit_rows *rows,
                      const struct fc_hit_check *checks);

#endif
