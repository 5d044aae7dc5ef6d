/* What the search page says about a result as a whole. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_NOTES_H
#define FC_NODE_HTTP_HTML_SEARCH_NOTES_H

#include "node/http/html/pages.h"
#include "node/http/server/readable.h"
#include "store/search/run/query.h"

/* For an empty result, names the filters without which there would be hits. Also says how many
 * entries are searched only in part, if any. */
void fc_page_search_notes(struct fc_page *page, const struct fc_readable *readable,
                          const struct fc_query *query, const struct fc_query_result *result);

#endif
