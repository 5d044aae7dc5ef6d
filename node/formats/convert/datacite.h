/* Conversion of DataCite 3 and 4 records (https://schema.datacite.org) to DCAT, also in the
 * oai_datacite wrapper and in OpenAIRE's profile. */
#ifndef FC_NODE_FORMATS_CONVERT_DATACITE_H
#define FC_NODE_FORMATS_CONVERT_DATACITE_H

#include "node/formats/convert/converter.h"

/* Adds the record of a document to the catalogue's graph, which exists, as the entry `key`. May
 * return FC_E_FORMAT (with details in `error`), FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_datacite_add(struct fc_catalogue *catalogue, const char *key, struct fc_span bytes,
                            struct fc_error *error);

/* For files with one or more records; the key of each is the URL of its DOI or other identifier. */
extern const struct fc_converter fc_datacite_converter;

#endif
