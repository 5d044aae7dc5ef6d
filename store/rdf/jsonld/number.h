/* JSON numbers as RDF literals (JSON-LD API, 8.6). */
#ifndef FC_STORE_RDF_JSONLD_NUMBER_H
#define FC_STORE_RDF_JSONLD_NUMBER_H

#include "store/util/bytes.h"

enum { FC_LD_NUMBER_BYTES = 64 };

/* Writes the canonical form of the valid JSON number `json`, and returns the IRI of its datatype as
 * a static string. That is xsd:double if `as_double` is set, or if the number has a fraction or a
 * magnitude of at least 10^21. Otherwise it is xsd:integer. */
const char *fc_ld_format_number(struct fc_span json, bool as_double, char out[FC_LD_NUMBER_BYTES]);

#endif
