/* Catalogue discovery: finds a catalogue from a URL that a user entered. */
#ifndef FC_NODE_INGEST_HARVEST_DISCOVER_H
#define FC_NODE_INGEST_HARVEST_DISCOVER_H

#include "node/ingest/crawl/credential.h"
#include "node/ingest/harvesters/harvesters.h"

struct fc_discovery {
    /* The URL of the catalogue, of a web page that links to it, or of a portal or connector that
     * serves it at a conventional path. The search stays below this URL.
     * "data.example" means https://data.example. */
    const char *url;
    bool any_address;                       /* allow this machine and private networks */
    struct fc_crawl_credential *credential; /* NULL: none */
    /* The name of a mapping. If the caller sets it, `url` is a price list for that mapping, and
     * nothing is searched. Otherwise it is set if a shipped one recognises what is there. */
    const char *mapping;
    /* Results. */
    char found_url[FC_FETCH_URL_BYTES];
    const struct fc_harvester *harvester;
    struct fc_error error;
};

/* Searches for the catalogue and fills in the results. Returns FC_E_MISSING if there is none,
 * FC_E_ARG if the URL is invalid, and FC_E_AGAIN or FC_E_DENIED if the server failed or refused,
 * each with a message in `error`; or FC_E_NOMEM. */
enum fc_err fc_discover_catalogue(struct fc_discovery *discovery);

/* Finds the catalogue that a web page links to in its head, and returns false if there is none.
 * Exposed for tests. */
bool fc_discover_in_page(const char *url, struct fc_span page, char found[FC_FETCH_URL_BYTES]);

#endif
