/* The side bar of the search page: its filters, as a form. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_FILTER_FORM_H
#define FC_NODE_HTTP_HTML_SEARCH_FILTER_FORM_H

#include "node/http/html/search/page_search.h"

/* Appends the form "filters", filled in from the search's parts. Those that have no field become
 * hidden fields. An invalid search has its own parameters, so that the reader can correct them. */
void fc_page_filter_form(const struct fc_page_search *search);

#endif
