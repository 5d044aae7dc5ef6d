/* Why a hit matched, on a card of the server-rendered search page. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_REASONS_H
#define FC_NODE_HTTP_HTML_SEARCH_REASONS_H

#include "node/http/html/layout.h"
#include "store/search/run/query.h"

/* Appends the same line as node/web/js/search_reasons.js; nothing if the query has no words. */
void fc_page_hit_reasons(struct fc_page *page, const struct fc_query_hit *hit);

#endif
