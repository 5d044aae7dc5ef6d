/* Conversion of an OAI-PMH record to DCAT statements. */
#ifndef FC_NODE_INGEST_PROTOCOLS_OAI_RECORD_H
#define FC_NODE_INGEST_PROTOCOLS_OAI_RECORD_H

#include "node/formats/dcat_import/catalogue.h"

/* Adds a record's metadata. RDF is added unchanged; anything else is mapped from the fifteen Dublin
 * Core elements (https://www.dublincore.org/specifications/dublin-core/dces/) to a dataset or other
 * resource named `key`. Unreadable metadata is reported in the diagnostics. FC_E_BOUND, FC_E_NOMEM.
 */
FC_MUST_USE enum fc_err fc_oai_record_add(struct fc_catalogue *catalogue, const char *key,
                                          struct fc_span metadata);

#endif
