/* Repairs IRIs (RFC 3987) and language tags (BCP 47) for output.
 *
 * A graph may hold terms that these standards forbid. They cannot be repaired on input, because
 * entry keys, stored documents and signatures depend on them. But another program's strict parser
 * would refuse a whole document over one such term, so output passes through these functions. Valid
 * terms are left unchanged.
 *
 * A result points into the input or into `scratch`. The functions clear `scratch` before using it,
 * and mark it as failed if memory runs out. */
#ifndef FC_STORE_RDF_GRAPH_STRICT_H
#define FC_STORE_RDF_GRAPH_STRICT_H

#include "store/rdf/graph/rdf.h"

struct fc_rdf_diagnostics;

/* Percent-encodes each character that RFC 3987 does not allow at its position. A malformed port or
 * IP literal becomes part of the host's name. A relative reference is unchanged. A result in
 * `scratch` is NUL-terminated. */
struct fc_span fc_iri_strict(struct fc_span iri, struct fc_buf *scratch);

/* Returns the likely original of a repaired IRI, by decoding the delimiters that a repair would
 * have encoded. A client may have seen only the repaired form of an entry's key, and this finds the
 * stored form. */
struct fc_span fc_iri_original(struct fc_span iri, struct fc_buf *scratch);

/* Returns the leading subtags that make a well-formed tag, such as "en" of "en-a". The result
 * points into `tag` and may be empty. */
struct fc_span fc_language_strict(struct fc_span tag);

/* Repairs an IRI, or a literal's datatype or language. Returns whether it changed. */
bool fc_rdf_term_strict(struct fc_rdf_term *term, struct fc_buf *scratch);

/* Repairs all terms of a sorted graph in place, and keeps it sorted. A statement is dropped if an
 * IRI outgrows FC_RDF_TERM_BYTES_MAX. `diagnostics`, if not NULL, gets a note for each repair.
 * Returns FC_E_NOMEM on failure. */
enum fc_err fc_rdf_strict(struct fc_rdf *rdf, struct fc_rdf_diagnostics *diagnostics);

#endif
