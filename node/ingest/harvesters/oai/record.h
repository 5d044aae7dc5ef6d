/* Conversion of an OAI-PMH record to DCAT statements. */
#ifndef FC_NODE_INGEST_HARVESTERS_OAI_RECORD_H
#define FC_NODE_INGEST_HARVESTERS_OAI_RECORD_H

#include "node/formats/dcat_import/catalogue.h"

/* Adds a record's metadata, and lists it in the inventory. RDF is added unchanged. ISO 19139,
 * DataCite and Dublin Core (https://www.dublincore.org/specifications/dublin-core/dces/) become a
 * dataset or other resource named `key`, which links to the record's `url` unless that is "".
 * Unreadable metadata is skipped. May fail with FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_oai_record_add(struct fc_catalogue *catalogue, const char *key, const char *url,
                              struct fc_span metadata);

/* Reports an unusable record. An entry that was made from it earlier stays. */
void fc_oai_record_skip(struct fc_catalogue *catalogue, const char *key, const char *why);

#endif
