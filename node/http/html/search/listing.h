/* Which of a result's hits a page lists, in which order, and whether as a table. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_LISTING_H
#define FC_NODE_HTTP_HTML_SEARCH_LISTING_H

#include "node/http/html/search/page_search.h"

/* Fills in the search's `hits`, `listed` and `is_table` from its result. */
enum fc_err fc_listing_read(struct fc_page_search *search);
void fc_listing_finish(struct fc_page_search *search);

#endif
