/* The filters of the server-rendered search page, as fields of its search form. */
#ifndef FC_NODE_HTTP_HTML_SEARCH_FILTER_FORM_H
#define FC_NODE_HTTP_HTML_SEARCH_FILTER_FORM_H

#include "node/http/html/layout.h"
#include "store/search/run/query.h"

enum {
    /* The facets that the form lists. */
    FC_FORM_FACETS = 1 << FC_FACET_OPEN | 1 << FC_FACET_LICENSE | 1 << FC_FACET_FORMAT |
                     1 << FC_FACET_PLACE | 1 << FC_FACET_CONFORMS | 1 << FC_FACET_RESTRICTED,
};

/* Appends the fields, filled in from the request, whose other filters become hidden fields.
 * `result` has the counts; NULL: there are none. */
void fc_page_filter_form(struct fc_page *page, const struct fc_query_result *result);

#endif
