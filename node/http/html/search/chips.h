/* The parts of a search as chips, which are links to the search without them. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_CHIPS_H
#define FC_NODE_HTTP_HTML_SEARCH_CHIPS_H

#include "node/http/html/search/page_search.h"

/* Appends the chips, their other readings, what is not applied, and the way to search for the words
 * instead. */
void fc_page_search_chips(const struct fc_page_search *search);

/* Appends the changes that would give an empty search some hits. */
void fc_page_search_loosenings(const struct fc_page_search *search);

/* Appends the attributes of a link to the search with this query string. */
void fc_page_search_link(struct fc_html_page *page, const char *query_string);

#endif
