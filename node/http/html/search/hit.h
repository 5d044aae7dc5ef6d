/* The card that shows one hit on the server-rendered search page. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_HIT_H
#define FC_NODE_HTTP_HTML_SEARCH_HIT_H

#include "node/control/rows/sources.h"
#include "node/http/html/page_layout.h"

/* Appends the hit's card. `warnings` has bits of node/control/rpc/entry_warnings.h. */
void fc_page_search_hit(struct fc_html_page *page, const struct fc_query_hit *hit,
                        const struct fc_hit_rows *rows, uint32_t warnings);

/* The parts of a card that a table's row has too: the link with its name, the link to the other
 * matches of its group, and the badges. */
void fc_page_hit_link(struct fc_html_page *page, const struct fc_query_hit *hit);
void fc_page_hit_more(struct fc_html_page *page, const struct fc_query_hit *hit,
                      const struct fc_hit_rows *rows);
void fc_page_hit_badges(struct fc_html_page *page, const struct fc_query_hit *hit,
                        uint32_t warnings);

#endif
