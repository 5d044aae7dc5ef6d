/* Notices on the search page about a result as a whole: why it is empty, or may be incomplete. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_NOTES_H
#define FC_NODE_HTTP_HTML_SEARCH_NOTES_H

#include "node/http/html/page_layout.h"
#include "node/http/server/readable.h"
#include "store/search/read/query_result.h"

/* For an empty result, names the filters without which there would be hits. Also says how many
 * entries are searched only in part, if any. */
void fc_page_search_notes(struct fc_html_page *page, const struct fc_readable *readable,
                          const struct fc_query *query, const struct fc_query_result *result);

/* Says why a search by attestation finds nothing, and that results may be incomplete. */
void fc_page_attestation_notes(struct fc_html_page *page, const struct fc_query_result *result);

#endif
