/* The columns that a reader adds to the table of machines. Each is a parameter "column". */
#ifndef FC_NODE_HTTP_HTML_SEARCH_COLUMN_CHOICE_H
#define FC_NODE_HTTP_HTML_SEARCH_COLUMN_CHOICE_H

#include "node/http/html/page_layout.h"

bool fc_page_has_added_column(const struct fc_html_page *page, unsigned column);

/* These carry the choice over to a link's query string, and to a form. */
void fc_page_columns_query_string(const struct fc_html_page *page, struct fc_buf *out);
void fc_page_columns_hidden_fields(struct fc_html_page *page);

#endif
