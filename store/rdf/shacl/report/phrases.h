/* English phrases for RDF terms, paths, and the values that constraints allow. */
#ifndef FC_STORE_RDF_SHACL_REPORT_PHRASES_H
#define FC_STORE_RDF_SHACL_REPORT_PHRASES_H

#include "store/rdf/shacl/report/short_names.h"
#include "store/rdf/shacl/shapes.h"

/* A phrase being built. The functions below append to `text`, which the caller checks for failure
 * and frees. */
struct fc_violation_phrase {
    struct fc_buf text;
    const struct fc_short_names *names; /* borrowed; may be NULL */
};

void fc_phrase_add(struct fc_violation_phrase *phrase, const char *text);
void fc_phrase_number(struct fc_violation_phrase *phrase, uint64_t number);

/* Appends untrusted text, with spaces in place of control characters. Text longer than `bytes_max`
 * is truncated, and ends with an ellipsis. */
void fc_phrase_plain(struct fc_violation_phrase *phrase, struct fc_span text, size_t bytes_max);

/* Appends a term, such as dct:title, <https://example.org/a>, "a text"@en or 12. A blank node
 * becomes "a nested description". */
void fc_phrase_term(struct fc_violation_phrase *phrase, const struct fc_rdf_term *term);

/* Appends a path in a SPARQL-like syntax, with short names. */
void fc_phrase_path(struct fc_violation_phrase *phrase, const struct fc_shacl_path *path);

/* The kind of value that a term is: "an IRI", "plain text", "a date (xsd:date)". */
void fc_phrase_kind(struct fc_violation_phrase *phrase, const struct fc_rdf_term *term);

/* What a constraint allows, as a noun phrase: "an IRI", "at least one value". */
void fc_phrase_constraint(struct fc_violation_phrase *phrase,
                          const struct fc_shacl_constraint *constraint);

/* Appends `lead` and what a shape requires of each of its values, or nothing if it has no such
 * requirements. */
void fc_phrase_values(struct fc_violation_phrase *phrase, const char *lead,
                      const struct fc_shacl_shape *shape);

/* Returns a valid value of a datatype, or NULL if none is known. */
const char *fc_phrase_datatype_example(struct fc_span datatype);

#endif
