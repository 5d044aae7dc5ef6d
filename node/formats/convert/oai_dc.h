/* Conversion of Dublin Core records (oai_dc) to DCAT, by the conventions of OpenAIRE, COAR and
 * DataCite. https://www.dublincore.org/specifications/dublin-core/dces/ */
#ifndef FC_NODE_FORMATS_CONVERT_OAI_DC_H
#define FC_NODE_FORMATS_CONVERT_OAI_DC_H

#include "node/formats/convert/converter.h"
#include "store/model/codes/codes.h"

/* Adds the record of a document to the catalogue's graph, which must exist, as the entry `key`. May
 * return FC_E_FORMAT (with details in `error`), FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_oai_dc_add(struct fc_catalogue *catalogue, const char *key, struct fc_span bytes,
                          struct fc_error *error);

/* For saved records, alone or in OAI-PMH responses. */
extern const struct fc_converter fc_oai_dc_converter;

/* Appends the key for a record's OAI identifier, and a NUL. `url` is that of its repository. */
void fc_oai_key(struct fc_buf *key, const char *url, const char *id);

/* Whether a dc:type value denotes a dataset. */
bool fc_oai_is_dataset_type(const char *type);

/* Whether a URL in dc:rights looks like that of a licence. */
bool fc_oai_is_license_url(const char *url);

/* Returns the licence in a dc:rights text if it names just one and does not restrict it, else
 * NULL. */
const struct fc_code *fc_oai_license_in(const char *text);

#endif
