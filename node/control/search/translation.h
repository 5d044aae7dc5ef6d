/* Translates filters between the syntax of queries and the parameters of a URL. */
#ifndef FC_NODE_CONTROL_SEARCH_TRANSLATION_H
#define FC_NODE_CONTROL_SEARCH_TRANSLATION_H

#include "store/search/parse/query_types.h"

/* Appends the query string that means exactly what the clause means, in the form that the page's
 * controls send: "vcpu_min=4" for "vcpu:>=4". Appends nothing if there is none. */
void fc_search_clause_to_parameter(const struct fc_query *query,
                                   const struct fc_query_clause *clause, struct fc_buf *out);

/* The reverse, for the valid parameters of one filter. Returns its field, or FC_QUERY_ANY if they
 * are no filter. */
enum fc_query_field fc_search_parameter_to_query(struct fc_span query_string, struct fc_buf *out);

static inline struct fc_span fc_search_term_value(const struct fc_query *query,
                                                  const struct fc_query_term *term)
{
    return fc_span(query->text + term->at, term->len);
}

#endif
