/* Maps the address of a portal's page or API to the catalogue that covers the same datasets: an
 * organisation's page leads to that organisation's datasets only. */
#ifndef FC_NODE_INGEST_HARVESTERS_PORTAL_ADDRESSES_H
#define FC_NODE_INGEST_HARVESTERS_PORTAL_ADDRESSES_H

#include "node/os/fetch.h"

/* DKAN imitates CKAN's API, but has no package_search. This lists all of its datasets at once. */
#define FC_DKAN_PACKAGES "api/3/action/current_package_list_with_resources"

/* Writes the next URL to try, or returns false if there are no more. `*cursor` starts at 0.
 * `exists` says whether the page answered with status 200. */
bool fc_portal_address_next(const char *page, bool exists, size_t *cursor,
                            char out[FC_FETCH_URL_BYTES]);

#endif
