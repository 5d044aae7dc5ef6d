/* A search's rows as a table or as cards, with their controls and the way to more of them. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_RESULTS_H
#define FC_NODE_HTTP_HTML_SEARCH_RESULTS_H

#include "node/http/html/search/page_search.h"

/* Appends the controls for the currency and the table, which belong to the form with this id. */
void fc_page_result_controls(const struct fc_page_search *search, const char *form);

/* `names_publisher` is false where all hits have the same. */
void fc_page_results(const struct fc_page_search *search, bool names_publisher);

/* Appends the link to further rows, or says that there are none. */
void fc_page_more_results(const struct fc_page_search *search);

/* Appends the links that download the table and all matches. */
void fc_page_result_downloads(const struct fc_page_search *search);

#endif
