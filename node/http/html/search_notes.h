/* Notices on the search page about a result as a whole: why it may be incomplete. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_NOTES_H
#define FC_NODE_HTTP_HTML_SEARCH_NOTES_H

#include "node/http/html/page_layout.h"
#include "node/state/restricted/readable.h"
#include "store/search/read/query_result.h"

/* Appends the notices that follow the hits. They say how many weak matches were left out, and how
 * many entries are too long to be indexed in full. */
void fc_page_search_notes(struct fc_html_page *page, const struct fc_query *query,
                          const struct fc_query_result *result);

/* Appends a notice if the search filters by attestation but the list of trusted issuers is absent
 * or unreadable. Appends another if more than a few offers are still waiting to be processed, so
 * that results may be incomplete. */
void fc_page_attestation_notes(struct fc_html_page *page, const struct fc_query_result *result);

/* Says that the index is being rebuilt, and how far that is. Also sets Retry-After. */
void fc_page_index_progress(struct fc_html_page *page, struct fc_replica *replica);

#endif
