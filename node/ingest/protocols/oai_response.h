/* OAI-PMH 2.0 response parser: https://www.openarchives.org/OAI/openarchivesprotocol.html */
#ifndef FC_NODE_INGEST_PROTOCOLS_OAI_RESPONSE_H
#define FC_NODE_INGEST_PROTOCOLS_OAI_RESPONSE_H

#include "store/rdf/parse/xml_events.h"

enum { FC_OAI_TEXT_BYTES = 200, FC_OAI_TOKEN_BYTES = 1500 };

struct fc_oai_response { /* absent values are empty strings */
    char date[FC_OAI_TEXT_BYTES];
    char error[FC_OAI_TEXT_BYTES], reason[FC_OAI_TEXT_BYTES]; /* error code and message */
    char deleted[FC_OAI_TEXT_BYTES]; /* deletion support: "persistent"... */
    char format[FC_OAI_TEXT_BYTES];  /* its best format: DCAT, other RDF, Dublin Core */
    char token[FC_OAI_TOKEN_BYTES];  /* resumption token */
    uint64_t records;
    /* Callback for each record; if NULL, records are only counted. `metadata` is a standalone
     * document, and is empty for a deleted record. */
    void *ctx;
    enum fc_err (*record)(void *ctx, const char *id, struct fc_span metadata);
};
/* Whether the bytes are an OAI-PMH response. */
bool fc_oai_is_answer(struct fc_span bytes);
/* Errors as for fc_xml_events_read, or the error from `record`. */
FC_MUST_USE enum fc_err fc_oai_response_read(struct fc_span bytes, struct fc_oai_response *answer,
                                             struct fc_rdf_diagnostics *odds,
                                             struct fc_rdf_fault *fault);

#endif
