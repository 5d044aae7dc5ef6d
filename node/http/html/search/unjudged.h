/* What stands above the hits about offers that a filter cannot judge, and about currencies. The
 * script shows the same (node/web/js/search_unstated.js and currency.js). */
#ifndef FC_NODE_HTTP_HTML_SEARCH_UNJUDGED_H
#define FC_NODE_HTTP_HTML_SEARCH_UNJUDGED_H

#include "node/http/html/page_layout.h"
#include "store/search/read/query_result.h"

/* Appends the search's note, the counts of offers that state nothing about a filter's fact, and the
 * form that chooses the currency. */
void fc_page_unjudged(struct fc_html_page *page, const struct fc_query *query,
                      const struct fc_query_result *result);

#endif
