/* Runs a page's search, and decides which hits it lists, in which order, and whether as a table. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_LISTING_H
#define FC_NODE_HTTP_HTML_SEARCH_LISTING_H

#include "node/http/html/search/page_search.h"

/* Runs the query, and reads the rows that the page lists. */
enum fc_err fc_page_search_run(struct fc_page_search *search);

void fc_page_search_finish(struct fc_page_search *search);

#endif
