/* OAI-PMH 2.0 response parser: https://www.openarchives.org/OAI/openarchivesprotocol.html */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_RESPONSE_H
#define FC_NODE_INGEST_HARVESTERS_OAI_RESPONSE_H

#include "store/rdf/parse/xml_events.h"

enum { FC_OAI_TEXT_BYTES = 200, FC_OAI_FALLBACK_FORMATS_BYTES = 600, FC_OAI_TOKEN_BYTES = 2048 };

/* Metadata formats, the best first. */
enum fc_oai_format {
    FC_OAI_DCAT,
    FC_OAI_RDF,
    FC_OAI_ISO,
    FC_OAI_DATACITE_4,
    FC_OAI_DATACITE,
    FC_OAI_DUBLIN_CORE,
    FC_OAI_FORMATS
};

/* Classifies a format by its prefix and namespace. Returns FC_OAI_FORMATS if it is not
 * supported. */
enum fc_oai_format fc_oai_format_of(const char *prefix, const char *namespace_iri);

struct fc_oai_record {
    const char *id; /* "": it has none */
    bool deleted;
    struct fc_span metadata; /* a standalone document; empty if it is deleted or unusable */
    const char *problem;     /* why it is unusable; else NULL */
};

struct fc_oai_response {          /* absent values are empty strings */
    char verb[FC_OAI_TEXT_BYTES]; /* the element that holds the result */
    char date[FC_OAI_TEXT_BYTES];
    char error[FC_OAI_TEXT_BYTES], reason[FC_OAI_TEXT_BYTES]; /* error code and message */
    char deletion_support[FC_OAI_TEXT_BYTES]; /* Identify's deletedRecord, such as "persistent" */
    /* For each format, the first metadataPrefix that ListMetadataFormats offers. */
    char formats[FC_OAI_FORMATS][FC_OAI_TEXT_BYTES];
    char token[FC_OAI_TOKEN_BYTES]; /* resumption token */
    /* The records in this response, and completeListSize (0 if it is unknown). */
    uint64_t records, total;
    bool has_set; /* a header or the list of sets names `wanted_set` or a set below it */
    /* The caller may set the remaining members before parsing. The callbacks receive each record
     * and each set of a list. */
    const char *wanted_set;
    void *ctx;
    enum fc_err (*record)(void *ctx, const struct fc_oai_record *record);
    enum fc_err (*set)(void *ctx, const char *spec, const char *name);
};

/* Whether the bytes are an OAI-PMH response. */
bool fc_oai_is_response(struct fc_span bytes);

/* A record that is not well-formed is passed on as unusable. Errors are as for fc_xml_events_read,
 * or the error from a callback. */
enum fc_err fc_oai_response_read(struct fc_span bytes, struct fc_oai_response *response,
                                 struct fc_rdf_diagnostics *diagnostics, struct fc_error *error);

#endif
