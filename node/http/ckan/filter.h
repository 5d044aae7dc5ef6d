/* Evaluates CKAN's queries as sets of documents. All return FC_E_ARG after refusing the request,
 * and the errors of a search. */
#ifndef FC_NODE_HTTP_CKAN_FILTER_H
#define FC_NODE_HTTP_CKAN_FILTER_H

#include "node/http/ckan/request.h"

/* The entries that are packages: public offers that are neither ended nor revoked. */
FC_MUST_USE enum fc_err fc_ckan_packages(struct fc_replica *replica, struct fc_docs **docs);

/* These narrow `docs`: by a query in Solr's syntax, by one of ours, and by one of its terms.
 * FC_E_AGAIN: phrases have used up request->slice. */
FC_MUST_USE enum fc_err fc_ckan_filter(struct fc_ckan_request *request, const char *parameter,
                                       const char *text, struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_ckan_filter_query(struct fc_ckan_request *request,
                                             const struct fc_query *query, struct fc_docs *docs);
FC_MUST_USE enum fc_err fc_ckan_filter_term(struct fc_ckan_request *request,
                                            enum fc_query_field field, enum fc_query_match match,
                                            struct fc_span value, struct fc_docs *docs);
/* Narrows `docs` to the package with this id, or to none. */
FC_MUST_USE enum fc_err fc_ckan_filter_id(struct fc_ckan_request *request, const char *id,
                                          struct fc_docs *docs);

/* Opens the index for store/search/read/key_order.h. */
struct fc_ckan_index {
    struct fc_query query;
    struct fc_query_matches matches; /* to close */
};
FC_MUST_USE enum fc_err fc_ckan_index_open(struct fc_replica *replica, struct fc_ckan_index *index);

/* Finds a participant by its id or name as an organisation. */
bool fc_ckan_organization_find(const struct fc_ledger *ledger, const char *text,
                               struct fc_ckan_organization *out);

#endif
