/* The arguments of SEARCH. */
#ifndef FC_NODE_CONTROL_RPC_SEARCH_SEARCH_REQUEST_H
#define FC_NODE_CONTROL_RPC_SEARCH_SEARCH_REQUEST_H

#include "store/search/read/query_result.h"
#include "store/util/pack.h"

/* The number of fields in the response, whose first is the total, and in each of its hits. */
enum { FC_SEARCH_RESPONSE_FIELDS = 20, FC_SEARCH_HIT_FIELDS = 35 };

/* Unless they have a comment, the members are those of struct fc_query. All are borrowed. */
struct fc_search_request {
    struct fc_span text; /* the query, as typed */
    uint32_t limit, facets, attributes;
    struct fc_span cursor, language;
    bool demands_all_words; /* see fc_query_demand */
    bool together, hide_supporting;
    enum fc_collapse collapse;
    const char *const *declined; /* see fc_query_decline */
    uint32_t declined_count;
};

void fc_search_request_pack(const struct fc_search_request *request, struct fc_buf *arguments);

#endif
