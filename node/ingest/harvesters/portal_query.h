/* Reads and builds the query of a URL. */
#ifndef FC_NODE_INGEST_HARVESTERS_PORTAL_QUERY_H
#define FC_NODE_INGEST_HARVESTERS_PORTAL_QUERY_H

#include "node/os/fetch.h"

/* Writes a parameter's decoded value, or "" and returns false if it is absent. */
bool fc_url_query_get(const char *url, const char *name, char out[FC_FETCH_URL_BYTES]);
/* Copies the URL without its fragment and the named parameters; `names` is NULL-terminated. */
void fc_url_query_without(const char *url, const char *const *names, char out[FC_FETCH_URL_BYTES]);
/* Appends a parameter and encodes its value. False if the URL would be too long. */
bool fc_url_query_add(char url[FC_FETCH_URL_BYTES], const char *name, const char *value);

#endif
