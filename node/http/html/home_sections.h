/* The home page's ways into the catalogue. */
#ifndef FC_NODE_HTTP_HTML_HOME_SECTIONS_H
#define FC_NODE_HTTP_HTML_HOME_SECTIONS_H

#include "node/http/html/text.h"
#include "node/http/v1/overview.h"

/* Appends a card for each section of the catalogue. Returns whether data is the largest. */
bool fc_page_home_sections(struct fc_html_page *page, const struct fc_readable *readable);

/* Appends the section's example questions as a list of links. */
void fc_page_questions(struct fc_html_page *page, const struct fc_overview_section *section);

/* Appends the attribute `href` of a link that searches for `text`. */
void fc_page_search_href(struct fc_html_page *page, const char *text);

#endif
