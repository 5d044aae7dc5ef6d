/* Event-based (SAX-style) XML parser. */
#ifndef FC_STORE_RDF_PARSE_XML_EVENTS_H
#define FC_STORE_RDF_PARSE_XML_EVENTS_H

#include "store/rdf/graph/diagnostics.h"
#include "store/rdf/graph/parse_error.h"

/* The handlers. If one returns an error, parsing stops with that error. */
struct fc_xml_events {
    void *ctx;
    /* Called for a start tag. Names keep their prefixes. `attributes` has alternating names and
     * values, and ends with NULL. `tag` is the tag's source text. All tags point into one buffer,
     * so an element's source is the range from its start tag to its end tag. */
    enum fc_err (*start)(void *ctx, const char *name, const char **attributes, struct fc_span tag);
    /* `tag` is empty for a self-closing element such as <a/>. */
    enum fc_err (*end)(void *ctx, const char *name, struct fc_span tag);
    /* Character data, which may arrive in several pieces. */
    enum fc_err (*text)(void *ctx, struct fc_span text);
};

/* Parses a document. Recoverable problems are repaired and reported in `diagnostics`. `events` may
 * be NULL. Returns FC_E_FORMAT with `error` if the XML is malformed or truncated, or if it declares
 * external entities, parameter entities or an unsupported encoding (fc_rdf_xml_prolog). May also
 * return FC_E_NOMEM. */
enum fc_err fc_xml_events_read(struct fc_span bytes, const struct fc_xml_events *events,
                               struct fc_rdf_diagnostics *diagnostics, struct fc_error *error);

/* Returns the part of a name after its prefix. */
const char *fc_xml_local_name(const char *name);

/* Returns the value of the attribute `name`, or `otherwise` if there is none. */
const char *fc_xml_attribute_of(const char **attributes, const char *name, const char *otherwise);

#endif
