/* IRI resolution (RFC 3986 section 5.2), and repair of malformed IRIs in input. */
#ifndef FC_STORE_RDF_GRAPH_IRI_H
#define FC_STORE_RDF_GRAPH_IRI_H

#include "store/rdf/graph/rdf.h"

struct fc_rdf_diagnostics;
/* Whether it starts with a scheme and a colon; otherwise it is relative. */
bool fc_iri_is_absolute(struct fc_span text);
/* Appends `reference` resolved against `base`, which is absolute. An absolute reference is
 * unchanged, including dot segments: RDF compares IRIs character by character. */
void fc_iri_resolve(struct fc_span base, struct fc_span reference, struct fc_buf *out);
/* Appends the text without surrounding white space, angle brackets or quotes, and percent-encodes
 * characters that an IRI cannot contain: a space, a brace, a stray percent sign. A valid IRI is
 * unchanged. */
void fc_iri_mend(struct fc_span text, struct fc_buf *out);
/* Appends the text with its omitted scheme: "mailto:" before data@city.example, "http://" before
 * www.city.example. Returns false, appending nothing, if it looks like neither. */
bool fc_iri_typed(struct fc_span text, struct fc_buf *out);

/* Percent-encodes each character that RFC 3987 does not allow where it stands. A malformed port or
 * IP literal becomes part of the host's name. A relative reference is unchanged. A copy is
 * NUL-terminated. */
struct fc_span fc_iri_strict(struct fc_span iri, struct fc_buf *scratch);
/* Returns the likely original of a repaired IRI, for looking up keys: decodes the ASCII characters
 * that fc_strict_iri would encode. */
struct fc_span fc_iri_original(struct fc_span iri, struct fc_buf *scratch);
/* Returns the leading subtags that make a well-formed tag, such as "en" of "en-a". The result
 * points into `tag` and may be empty. */
struct fc_span fc_language_strict(struct fc_span tag);
/* Repairs an IRI, or a literal's datatype or language. Returns whether it changed. */
bool fc_rdf_term_strict(struct fc_rdf_term *term, struct fc_buf *scratch);
/* Repairs all terms of a sorted graph in place, and keeps it sorted. A statement is dropped if an
 * IRI outgrows FC_RDF_TERM_BYTES_MAX. `diagnostics`, if not NULL, gets a note for each repair.
 * Returns FC_E_NOMEM on failure. */
FC_MUST_USE enum fc_err fc_rdf_strict(struct fc_rdf *rdf, struct fc_rdf_diagnostics *diagnostics);

#endif
