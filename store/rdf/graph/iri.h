/* IRIs as texts: made absolute (RFC 3986 section 5.2), and made well formed (RFC 3987) when people
 * wrote them otherwise. */
#ifndef FC_STORE_RDF_GRAPH_IRI_H
#define FC_STORE_RDF_GRAPH_IRI_H

#include "store/base/bytes.h"

/* Whether it begins with a scheme and a colon: what does not is relative. */
bool fc_iri_is_absolute(struct fc_span text);
/* Appends what `reference` means in a document at `base`, which is absolute. An absolute reference
 * stays as it is, dots and all: RDF compares IRIs by their characters. */
void fc_iri_resolve(struct fc_span base, struct fc_span reference, struct fc_buf *out);
/* Appends the text without white space, angle brackets or quotes around it, and what may stand in
 * no IRI as %XX: a space, a brace, a percent sign that begins no number. What is well formed stays
 * as it is. */
void fc_iri_mend(struct fc_span text, struct fc_buf *out);
/* Appends the address that is meant where its scheme was not typed: "mailto:" before
 * data@city.example, "http://" before www.city.example. False: it is neither. */
bool fc_iri_typed(struct fc_span text, struct fc_buf *out);

#endif
