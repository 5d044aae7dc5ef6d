/* Small readers of text that documents are made of. */
#ifndef FC_STORE_MODEL_DOCUMENT_TEXT_H
#define FC_STORE_MODEL_DOCUMENT_TEXT_H

#include "store/util/bytes.h"

/* The parts of a compact JWT (RFC 7519), white space around it ignored; false: it is none. */
struct fc_jwt {
    struct fc_span header, payload, signature;
    struct fc_span disclosures; /* behind the first tilde of an SD-JWT; else no data */
    struct fc_span binding;     /* behind the last one: a token of its holder's; mostly empty */
};
bool fc_jwt_split(struct fc_span text, struct fc_jwt *out);
/* The JWT in data:application/vc+jwt,<jwt> or ...;<jwt>; an empty span when there is none. */
struct fc_span fc_jwt_in_data_url(const char *url);

/* An absolute IRI: a scheme and something after it, no blanks, controls or brackets. */
bool fc_iri_ok(const char *text);
/* Past the namespace or prefix: "https://x/2511#legalName", "gx:legalName" -> "legalName". */
const char *fc_iri_local(const char *text);
/* Whether a text may be a language tag: "de", "pt-BR". */
bool fc_language_ok(const char *text);
/* A country code out of "DE", "be", "BE-BRU", "FR-HDF" or an IRI that ends in one: upper case,
 * two or three letters. False when it is none. */
bool fc_country_code(const char *text, char out[4]);

#endif
