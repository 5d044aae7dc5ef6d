/* The actions of CKAN's read API. CKAN calls a dataset a "package", and each of its files a
 * "resource". Each action adds the member "result" to request->json. It returns FC_E_ARG after
 * recording a refusal with fc_ckan_refuse, or the errors of a search. */
#ifndef FC_NODE_HTTP_CKAN_ACTIONS_H
#define FC_NODE_HTTP_CKAN_ACTIONS_H

#include "node/http/ckan/request.h"

/* A page of results is refused once the documents of the packages already written exceed this
 * size. */
enum { FC_CKAN_PAGE_BYTES_MAX = 64 * 1024 * 1024 };

/* Searches for packages. Matching a quoted phrase means reading documents, which may take more than
 * one time slice. The function then returns FC_E_AGAIN, and must be called again. */
enum fc_err fc_ckan_package_search(struct fc_ckan_request *request);
/* Shows the package that the parameter "id" names. */
enum fc_err fc_ckan_package_show(struct fc_ckan_request *request);
/* Lists whole packages, the most recently changed first. */
enum fc_err fc_ckan_recent_packages(struct fc_ckan_request *request);

/* Shows one resource. Returns FC_E_AGAIN while a background task indexes the resource ids; call it
 * again in a moment. */
enum fc_err fc_ckan_resource_show(struct fc_ckan_request *request);

/* Shows one organisation, group or tag. */
enum fc_err fc_ckan_facet_show(struct fc_ckan_request *request);

/* Lists the ids of packages. Up to FC_CKAN_ROWS_MAX ids are written at once. For a longer list, the
 * function only collects the ids in request->ids, and returns FC_E_AGAIN until it has them all. The
 * caller must then run fc_ckan_write_long_list. */
enum fc_err fc_ckan_package_list(struct fc_ckan_request *request);

/* Sorts request->ids and writes the requested part as "result". Runs on a job thread. `kept` is the
 * struct fc_ckan_request. */
void fc_ckan_write_long_list(void *kept);

/* Lists the organisations, groups or tags. */
enum fc_err fc_ckan_facet_list(struct fc_ckan_request *request);
/* Lists all licences that fedcat knows, whether or not a package uses them. */
enum fc_err fc_ckan_license_list(struct fc_ckan_request *request);

/* A helper of fc_ckan_facet_show. Looks up the organisation, group or tag that the parameter "id"
 * names, and writes its members to the JSON object that the caller has opened. Also narrows
 * request->packages to the packages in that category. */
enum fc_err fc_ckan_write_facet_value(struct fc_ckan_request *request, enum fc_ckan_facet facet);

/* A helper of fc_ckan_package_search. Adds "facets" and "search_facets", which say how many of the
 * packages in `docs` have each value of the requested fields. */
enum fc_err fc_ckan_write_facets(struct fc_ckan_request *request, const struct fc_docs *docs);

#endif
