/* The card that shows one hit. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_HIT_H
#define FC_NODE_HTTP_HTML_SEARCH_HIT_H

#include "node/http/html/search/page_search.h"

/* Appends the content of a card. `names_publisher` is false where all hits have the same. */
void fc_page_hit_card(const struct fc_page_search *search, const struct fc_page_hit *hit,
                      bool names_publisher);

/* The parts of a card that other lists have too: the link with its name, its badges, its cost and
 * facts, and the link to the other matches of its group. */
void fc_page_hit_link(struct fc_html_page *page, const struct fc_query_hit *hit);
void fc_page_hit_badges(struct fc_html_page *page, const struct fc_page_hit *hit);
void fc_page_hit_cost(struct fc_html_page *page, const struct fc_page_hit *hit);
void fc_page_hit_facts(struct fc_html_page *page, const struct fc_page_hit *hit);
void fc_page_hit_more(const struct fc_page_search *search, const struct fc_page_hit *hit);

/* Appends the attribute to which "Show more" leads, if the row is the first of those it has added.
 */
void fc_page_row_anchor(const struct fc_page_search *search, uint32_t index);

#endif
