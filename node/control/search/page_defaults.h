/* How the search page and its CSV file search, where the reader has not chosen otherwise. */
#ifndef FC_NODE_CONTROL_SEARCH_PAGE_DEFAULTS_H
#define FC_NODE_CONTROL_SEARCH_PAGE_DEFAULTS_H

#include "node/control/i18n/messages.h"
#include "store/search/parse/query_types.h"

/* Returns the rank of the currency of the query's first budget, or else that of the euro. */
unsigned fc_search_currency_default(const struct fc_query *query);

/* `languages` is from fc_languages_read. Unlike the API and the feeds, the page converts monthly
 * costs without being asked to. */
void fc_search_page_defaults(struct fc_query *query, const char *languages);

#endif
