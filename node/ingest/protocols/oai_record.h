/* A record of a repository as statements of DCAT. */
#ifndef FC_NODE_INGEST_PROTOCOLS_OAI_RECORD_H
#define FC_NODE_INGEST_PROTOCOLS_OAI_RECORD_H

#include "node/formats/dcat_import/catalogue.h"

/* Adds what a record's metadata say: RDF as it is, all else by the fifteen elements of Dublin Core
 * (https://www.dublincore.org/specifications/dublin-core/dces/) as a dataset or another resource
 * that is called `key`. What cannot be read is told among the odd values. FC_E_BOUND, FC_E_NOMEM.
 */
FC_MUST_USE enum fc_err fc_oai_record_add(struct fc_catalogue *catalogue, const char *key,
                                          struct fc_span metadata);

#endif
