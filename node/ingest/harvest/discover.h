/* Catalogue discovery: finds a catalogue from a URL that a user entered. */
#ifndef FC_NODE_INGEST_HARVEST_DISCOVER_H
#define FC_NODE_INGEST_HARVEST_DISCOVER_H

#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvesters/harvesters.h"

struct fc_find {
    /* The URL of the catalogue, of a web page that links to it, or of a portal or connector that
     * serves it at a conventional path. The search stays below this URL.
     * "data.example" means https://data.example. */
    const char *url;
    bool any_address;
    struct fc_crawl_credential *credential; /* NULL: none */
    /* Results. */
    char found[FC_FETCH_URL_BYTES];
    const struct fc_harvester *kind;
    struct fc_error fault;
};
/* FC_E_MISSING: no catalogue was found; FC_E_ARG: invalid URL; FC_E_AGAIN, FC_E_DENIED: the server
 * failed or refused; each with a message in `fault`. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_discover_catalogue(struct fc_find *find);
/* Finds the catalogue that a web page links to in its head. False: none. Exposed for tests. */
bool fc_discover_in_page(const char *url, struct fc_span page, char found[FC_FETCH_URL_BYTES]);

#endif
