/* The card that shows one hit on the server-rendered search page. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_HIT_H
#define FC_NODE_HTTP_HTML_SEARCH_HIT_H

#include "node/http/html/page_layout.h"
#include "node/http/server/readable.h"
#include "store/search/read/query_result.h"

/* Appends the card to the page's `main`. `warnings` is a bit mask, as for fc_page_warnings. */
void fc_page_search_hit(struct fc_html_page *page, const struct fc_readable *readable,
                        const struct fc_query_hit *hit, uint32_t warnings);

#endif
