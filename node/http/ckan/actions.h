/* The actions of CKAN's read API. Each adds "result" to request->json. It returns FC_E_ARG after
 * recording a refusal with fc_ckan_refuse, or the errors of a search. */
#ifndef FC_NODE_HTTP_CKAN_ACTIONS_H
#define FC_NODE_HTTP_CKAN_ACTIONS_H

#include "node/http/ckan/request.h"

enum { FC_CKAN_PAGE_BYTES_MAX = 64 * 1024 * 1024 }; /* of the documents of one page */

/* Returns FC_E_AGAIN if checking phrases needs another time slice; call it again. */
enum fc_err fc_ckan_package_search(struct fc_ckan_request *request);
enum fc_err fc_ckan_package_show(struct fc_ckan_request *request);
enum fc_err fc_ckan_recent_packages(struct fc_ckan_request *request);

/* Returns FC_E_AGAIN while resource ids are being indexed; call it again in a moment. */
enum fc_err fc_ckan_resource_show(struct fc_ckan_request *request);

/* Shows one organisation, group or tag. */
enum fc_err fc_ckan_facet_show(struct fc_ckan_request *request);

/* Lists the ids of packages. A long list is not written, but collected in request->ids; the
 * function then returns FC_E_AGAIN until it has them all. */
enum fc_err fc_ckan_package_list(struct fc_ckan_request *request);

/* Writes such a long list, on a job thread. `kept` is the request. */
void fc_ckan_write_long_list(void *kept);

/* Lists the organisations, groups or tags. */
enum fc_err fc_ckan_facet_list(struct fc_ckan_request *request);
enum fc_err fc_ckan_license_list(struct fc_ckan_request *request);

/* Writes the organisation, group or tag that the parameter "id" names as members of an open object,
 * and narrows request->packages to those that have it. */
FC_MUST_USE enum fc_err fc_ckan_write_facet_value(struct fc_ckan_request *request,
                                                  enum fc_ckan_facet facet);

/* Adds "facets" and "search_facets" for the packages that a search found. */
FC_MUST_USE enum fc_err fc_ckan_write_facets(struct fc_ckan_request *request,
                                             const struct fc_docs *docs);

#endif
