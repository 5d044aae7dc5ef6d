/* Event-based (SAX-style) XML parser. */
#ifndef FC_STORE_RDF_PARSE_XML_EVENTS_H
#define FC_STORE_RDF_PARSE_XML_EVENTS_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/parse_error.h"

/* A return that is not FC_OK stops and is returned. */
struct fc_xml_events {
    void *ctx;
    /* Names keep their prefixes; attributes are alternating names and values, ending with NULL.
     * `tag` is the source text: all tags and the text between them point into one buffer. */
    enum fc_err (*start)(void *ctx, const char *name, const char **attributes, struct fc_span tag);
    enum fc_err (*end)(void *ctx, const char *name, struct fc_span tag); /* of <a/>: empty */
    enum fc_err (*text)(void *ctx, struct fc_span text);                 /* a piece of it */
};
/* Recoverable problems are repaired and reported in `odds`. `events` may be NULL. FC_E_FORMAT with
 * the fault: the XML is malformed or truncated, or fc_rdf_xml_prolog refuses it; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_events_read(struct fc_span bytes, const struct fc_xml_events *events,
                                           struct fc_rdf_diagnostics *odds, struct fc_error *fault);
const char *fc_xml_local_name(const char *name);
const char *fc_xml_attribute_of(const char **attributes, const char *name, const char *otherwise);

#endif
