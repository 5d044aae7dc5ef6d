/* What the page says about a result as a whole: what was done to the question, and what the answer
 * leaves out. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_NOTES_H
#define FC_NODE_HTTP_HTML_SEARCH_NOTES_H

#include "node/http/html/search/page_search.h"

void fc_page_search_notes(const struct fc_page_search *search);

#endif
