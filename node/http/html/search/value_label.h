/* What the page calls the values of filters. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_VALUE_LABEL_H
#define FC_NODE_HTTP_HTML_SEARCH_VALUE_LABEL_H

#include "node/http/html/text.h"
#include "store/search/read/query_result.h"

/* Returns NULL for a mere code or URL, which has no name. */
const char *fc_page_value_label(struct fc_html_page *page, enum fc_query_field field,
                                const struct fc_query_value *value);

/* The same for a value that must be shown, if need be as it is. */
const char *fc_page_value_text(struct fc_html_page *page, enum fc_query_field field,
                               const struct fc_query_value *value);

#endif
