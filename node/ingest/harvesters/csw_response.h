/* Parser for the responses of a CSW: capabilities, records and exception reports. */
#ifndef FC_NODE_INGEST_HARVESTERS_CSW_RESPONSE_H
#define FC_NODE_INGEST_HARVESTERS_CSW_RESPONSE_H

#include "node/formats/convert/xml_map/xml_tree.h"

enum fc_csw_response_kind {
    FC_CSW_IS_OTHER,
    FC_CSW_IS_CAPABILITIES,
    FC_CSW_IS_RECORDS,
    FC_CSW_IS_RECORDS_BY_ID,
    FC_CSW_IS_EXCEPTION,
};

/* Classifies a response by its root element alone. */
enum fc_csw_response_kind fc_csw_response_kind(struct fc_span bytes);

struct fc_csw_response { /* initially zero, except for the callback */
    enum fc_csw_response_kind kind;
    char problem[200]; /* the exception's text, or why the response is not valid; "": none */
    unsigned offered;  /* capabilities: a bit for each fc_csw_schema of GetRecords */
    /* Whether there is a SearchResults element, and whether it announces a total. */
    bool has_results, has_total;
    /* As announced in numberOfRecordsMatched, numberOfRecordsReturned and nextRecord. */
    unsigned total, returned, next;
    unsigned count;   /* records that are really there */
    uint64_t time_ms; /* the response's timestamp, or 0 if it has none */
    /* Receives each record; if NULL, they are only counted. */
    enum fc_err (*record)(void *ctx, const struct fc_xml_node *record);
    void *ctx;
};

/* Parses a response. Invalid XML sets its `problem`, and is not an error. `diagnostics` may be
 * NULL. Returns FC_E_NOMEM or the callback's error on failure. */
enum fc_err fc_csw_response_read(struct fc_span bytes, struct fc_csw_response *response,
                                 struct fc_rdf_diagnostics *diagnostics);

#endif
