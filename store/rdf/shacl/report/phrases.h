/* English phrases for RDF terms, paths, and the values that constraints allow. */
#ifndef FC_STORE_RDF_SHACL_REPORT_PHRASES_H
#define FC_STORE_RDF_SHACL_REPORT_PHRASES_H

#include "store/rdf/shacl/report/short_names.h"
#include "store/rdf/shacl/shapes.h"

struct fc_violation_phrase {
    struct fc_buf text;
    const struct fc_short_names *names; /* may be NULL */
};

void fc_phrase_add(struct fc_violation_phrase *phrase, const char *text);
void fc_phrase_number(struct fc_violation_phrase *phrase, uint64_t number);
/* Someone else's text, on one line and without control characters. Beyond `bytes` it is cut, and
 * ends with an ellipsis. */
void fc_phrase_plain(struct fc_violation_phrase *phrase, struct fc_span text, size_t bytes);
/* dct:title, <https://example.org/a>, "a text"@en, 12, or "a nested description". */
void fc_phrase_term(struct fc_violation_phrase *phrase, const struct fc_rdf_term *term);
/* In SPARQL syntax, with short names. */
void fc_phrase_path(struct fc_violation_phrase *phrase, const struct fc_shacl_path *path);
/* The kind of value that a term is: "an IRI", "plain text", "a date (xsd:date)". */
void fc_phrase_kind(struct fc_violation_phrase *phrase, const struct fc_rdf_term *term);

/* What a constraint allows, as a noun phrase: "an IRI", "at least one value". */
void fc_phrase_constraint(struct fc_violation_phrase *phrase,
                          const struct fc_shacl_constraint *constraint);
/* What a shape asks of each of its values, after `lead`; nothing if it asks nothing. */
void fc_phrase_values(struct fc_violation_phrase *phrase, const char *lead,
                      const struct fc_shacl_shape *shape);
/* A valid value of a datatype. NULL: none is known. */
const char *fc_phrase_datatype_example(struct fc_span datatype);

#endif
