/* Any XML, element by element. */
#ifndef FC_STORE_RDF_PARSE_XML_EVENTS_H
#define FC_STORE_RDF_PARSE_XML_EVENTS_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/fault.h"

/* A return that is not FC_OK stops and is returned. */
struct fc_xml_events {
    void *ctx;
    /* Names have their prefixes; attributes are names and values in turn, up to NULL. `tag` is what
     * stands in the text: all tags and what is between them are parts of one. */
    enum fc_err (*start)(void *ctx, const char *name, const char **attributes, struct fc_span tag);
    enum fc_err (*end)(void *ctx, const char *name, struct fc_span tag); /* of <a/>: empty */
    enum fc_err (*text)(void *ctx, struct fc_span text);                 /* a piece of it */
};
/* What is odd is mended and told in `odds`. FC_E_FORMAT with the fault: it is no XML that is whole,
 * or of a kind that fc_rdf_xml_prolog refuses; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_xml_events_read(struct fc_span bytes, const struct fc_xml_events *events,
                                           struct fc_rdf_diagnostics *odds,
                                           struct fc_rdf_fault *fault);

#endif
