/* IRI resolution (RFC 3986 section 5.2), and repair of malformed IRIs in input. */
#ifndef FC_STORE_RDF_GRAPH_IRI_H
#define FC_STORE_RDF_GRAPH_IRI_H

#include "store/rdf/graph/rdf.h"

/* Whether it starts with a scheme and a colon; otherwise it is relative. */
bool fc_iri_is_absolute(struct fc_span text);

/* Appends `reference` resolved against `base`, which is absolute. An absolute reference is
 * unchanged, including dot segments: RDF compares IRIs character by character. */
void fc_iri_resolve(struct fc_span base, struct fc_span reference, struct fc_buf *out);

/* Appends the text without surrounding white space, angle brackets or quotes, and percent-encodes
 * characters that an IRI cannot contain: a space, a brace, a stray percent sign. A valid IRI is
 * unchanged. */
void fc_iri_repair(struct fc_span text, struct fc_buf *out);

/* Appends the text with its omitted scheme: "mailto:" before data@city.example, "http://" before
 * www.city.example. Returns false, appending nothing, if it looks like neither. */
bool fc_iri_add_missing_scheme(struct fc_span text, struct fc_buf *out);

/* Returns the byte that the two hexadecimal digits at offset `at` stand for, or -1 if there are no
 * such digits. */
int fc_iri_hex_byte_at(struct fc_span text, size_t at);

#endif
