/* Evaluates CKAN's queries as sets of documents in the search index. Functions that take a request
 * return FC_E_ARG after recording a refusal with fc_ckan_refuse, or the errors of a search. */
#ifndef FC_NODE_HTTP_CKAN_FILTER_H
#define FC_NODE_HTTP_CKAN_FILTER_H

#include "node/http/ckan/request.h"

/* Finds the entries that are packages: public offers that are neither ended nor revoked. The caller
 * destroys `*docs`. */
enum fc_err fc_ckan_find_all_packages(struct fc_replica *replica, struct fc_docs **docs);

/* Narrows `docs` to the matches of `text`, a query in Solr's syntax. `parameter` is the name of the
 * request parameter that `text` came from, for error messages.
 *
 * Checking a quoted phrase means reading documents, and the request has a budget for how much is
 * read at a time. This function and the next two return FC_E_AGAIN when that budget is used up. The
 * action must then be run again. */
enum fc_err fc_ckan_filter_solr(struct fc_ckan_request *request, const char *parameter,
                                const char *text, struct fc_docs *docs);

/* Narrows `docs` to the matches of a fedcat query. */
enum fc_err fc_ckan_filter_query(struct fc_ckan_request *request, const struct fc_query *query,
                                 struct fc_docs *docs);

/* Narrows `docs` to the matches of a single term. */
enum fc_err fc_ckan_filter_term(struct fc_ckan_request *request, enum fc_query_field field,
                                enum fc_query_match match, struct fc_span value,
                                struct fc_docs *docs);

/* Narrows `docs` to the package with this id, or to none. */
enum fc_err fc_ckan_filter_id(struct fc_ckan_request *request, const char *id,
                              struct fc_docs *docs);

/* A handle on the search index. The functions of store/search/read/key_order.h reach the index
 * through the open matches of any query, so this holds an empty query and its matches. */
struct fc_ckan_index {
    struct fc_query query;
    struct fc_query_matches matches; /* the caller closes it with fc_query_matches_close */
};

enum fc_err fc_ckan_index_open(struct fc_replica *replica, struct fc_ckan_index *index);

/* Finds the organisation whose CKAN id or name is `text`. Returns false if there is none. */
bool fc_ckan_organization_find(const struct fc_ledger *ledger, const char *text,
                               struct fc_ckan_organization *out);

#endif
