/* Where a catalogue is, from an address as people give it. */
#ifndef FC_NODE_INGEST_HARVEST_DISCOVER_H
#define FC_NODE_INGEST_HARVEST_DISCOVER_H

#include "node/ingest/protocols/harvesters.h"

struct fc_find {
    /* The catalogue's own address, or that of a web page which names it, or of a portal or
     * connector that has it where those of its kind do; "data.example" is https://data.example. */
    const char *url;
    bool any_address;
    const char *credential; /* node/ingest/crawl/credential.h; NULL: none */
    /* What was found. */
    char found[FC_FETCH_URL_BYTES];
    const struct fc_harvester *kind;
    char fault[400];
};
/* FC_E_MISSING: none was found; FC_E_ARG: it is no address; FC_E_AGAIN, FC_E_DENIED: it does not
 * answer; with a sentence in `fault`. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_discover_catalogue(struct fc_find *find);
/* The catalogue that a web page names in its head. False: none. Exposed for tests. */
bool fc_discover_in_page(const char *url, struct fc_span page, char found[FC_FETCH_URL_BYTES]);

#endif
