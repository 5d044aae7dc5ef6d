/* The parts of a search as chips that are links. The script shows the same
 * (node/web/js/search_chips.js). */
#ifndef FC_NODE_HTTP_HTML_SEARCH_CHIPS_H
#define FC_NODE_HTTP_HTML_SEARCH_CHIPS_H

#include "node/control/search/parameters.h"
#include "node/control/search/reading.h"
#include "node/http/html/page_layout.h"

/* Appends the query string of the page's search, with its parts as parameters where possible. */
void fc_page_search_query_string(const struct fc_html_page *page, struct fc_search_change change,
                                 struct fc_buf *out);

/* The same as a list, without the parts of some kinds, for the fields of a form. If the search is
 * invalid, it has the request's parameters, so that the reader can correct them. */
void fc_page_search_parameters(struct fc_html_page *page, unsigned removed_kinds,
                               struct fc_search_parameters *out);

/* Appends that list as the hidden fields of a form. */
void fc_page_search_hidden_fields(struct fc_html_page *page, unsigned removed_kinds);

/* Appends the chips, their other readings, what is not applied, and the way to search for the words
 * instead. */
void fc_page_search_chips(struct fc_html_page *page, const struct fc_query_result *result);

/* Appends the changes that would give an empty search some hits. */
void fc_page_search_loosenings(struct fc_html_page *page, const struct fc_query_result *result);

#endif
