/* Decides the order of OAI-PMH requests: Identify, ListMetadataFormats, then ListRecords page by
 * page.
 *
 * Some repositories report deletions persistently. Their complete list is read only once, and is
 * followed by lists of changes. All these pages are stored, and are called the history. Each list
 * of changes starts one day before the previous list was read, since records may reach the
 * repository's index late. For other repositories, every harvest requests the complete list. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_PAGING_H
#define FC_NODE_INGEST_HARVESTERS_OAI_PAGING_H

#include "node/ingest/harvesters/oai/request.h"
#include "node/state/sources/harvester.h"

struct fc_oai_plan { /* a response, and what follows from it */
    struct fc_oai_request request;
    struct fc_oai_response response;
    char set[FC_OAI_SELECTION_BYTES];  /* the selected set, decoded; "": none */
    char next_url[FC_FETCH_URL_BYTES]; /* "": none */
    char sets_url[FC_FETCH_URL_BYTES]; /* a ListSets request to verify the set; "": none */
    bool use_records;                  /* the page's records belong in the catalogue */
    bool is_immutable;                 /* later harvests can use the stored page */
    bool set_unlisted;                 /* the set has records, but ListSets lacks it */
};

/* Parses a response and decides what to request next. Fails with FC_E_FORMAT, or FC_E_STALE for an
 * expired token, each with a message in `error`; or with FC_E_NOMEM. */
enum fc_err fc_oai_plan(const struct fc_source_page *page, struct fc_oai_plan *step,
                        struct fc_error *error);

#endif
