/* What a repository answers: https://www.openarchives.org/OAI/openarchivesprotocol.html (2.0). */
#ifndef FC_NODE_INGEST_PROTOCOLS_OAI_RESPONSE_H
#define FC_NODE_INGEST_PROTOCOLS_OAI_RESPONSE_H

#include "store/rdf/parse/xml_events.h"

enum { FC_OAI_TEXT_BYTES = 200, FC_OAI_TOKEN_BYTES = 1500 };

struct fc_oai_response { /* texts are empty where it does not say */
    char date[FC_OAI_TEXT_BYTES];
    char error[FC_OAI_TEXT_BYTES], reason[FC_OAI_TEXT_BYTES]; /* its code, and in words */
    char deleted[FC_OAI_TEXT_BYTES]; /* whether it tells of deletions: "persistent"... */
    char format[FC_OAI_TEXT_BYTES];  /* the best that it has: of DCAT, other RDF, Dublin Core */
    char token[FC_OAI_TOKEN_BYTES];  /* by which the list goes on */
    uint64_t records;
    /* Gets each record; NULL: they are counted alone. `metadata` is a document by itself; of one
     * that was deleted there is none. */
    void *ctx;
    enum fc_err (*record)(void *ctx, const char *id, struct fc_span metadata);
};
/* Whether it is one. */
bool fc_oai_is_answer(struct fc_span bytes);
/* As fc_xml_events_read, and what `record` returned. */
FC_MUST_USE enum fc_err fc_oai_response_read(struct fc_span bytes, struct fc_oai_response *answer,
                                             struct fc_rdf_diagnostics *odds,
                                             struct fc_rdf_fault *fault);

#endif
