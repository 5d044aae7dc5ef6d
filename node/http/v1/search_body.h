/* A search as a program writes it: the structured form of store/search/run/query.h in JSON
 * (docs/use/api.md). */
#ifndef FC_NODE_HTTP_V1_SEARCH_BODY_H
#define FC_NODE_HTTP_V1_SEARCH_BODY_H

#include "node/control/search/filters.h"

enum { FC_SEARCH_BODY_BYTES_MAX = 64 * 1024 };

struct fc_search_body {
    struct fc_query query; /* its cursor lies in `cursor`: not to be copied */
    char cursor[FC_QUERY_CURSOR_BYTES_MAX];
    struct fc_query_fault note; /* what "q" makes one tell beside the hits */
    bool interpret, has_clauses;
};
/* FC_E_JSON, FC_E_FORMAT, FC_E_BOUND, FC_E_NOMEM; `fault` says what is wrong, where, and what to
 * do, as a sentence. */
enum fc_err fc_search_body_read(struct fc_span bytes, struct fc_search_body *out,
                                char fault[FC_SEARCH_FAULT_BYTES]);
/* The same, with `text` in place of the body's "q". */
enum fc_err fc_search_body_read_as(struct fc_span bytes, const struct fc_span *text,
                                   struct fc_search_body *out,
                                   char fault[FC_SEARCH_FAULT_BYTES]);

#endif
