/* JSON numbers as RDF literals (JSON-LD API, 8.6). */
#ifndef FC_STORE_RDF_JSONLD_NUMBER_H
#define FC_STORE_RDF_JSONLD_NUMBER_H

#include "store/util/bytes.h"

enum { FC_LD_NUMBER_BYTES = 64 };

/* Writes the canonical form of a valid JSON number, and returns xsd:integer or xsd:double. */
const char *fc_ld_format_number(struct fc_span json, bool as_double, char out[FC_LD_NUMBER_BYTES]);

#endif
