/* What a connector answers to a request for its catalogue, as statements of DCAT. Ids are kept as
 * node/formats/dsp/upstream.h says; who offers is said of each dataset, since each becomes an
 * entry.
 */
#ifndef FC_NODE_INGEST_PROTOCOLS_OFFERED_H
#define FC_NODE_INGEST_PROTOCOLS_OFFERED_H

#include "node/formats/dcat_import/catalogue.h"

/* Adds a Catalog of the Dataspace Protocol, of any version, with those within it; a dataset that
 * the catalogue has is not read once more. `connector`: the address that plain ids are told apart
 * by; `name` as of fc_catalogue_add. FC_E_FORMAT with a sentence in `fault`: it is none; errors of
 * fc_catalogue_add. */
FC_MUST_USE enum fc_err fc_offered_read(struct fc_catalogue *catalogue, const char *name,
                                        const char *connector, struct fc_span answer, char *fault,
                                        size_t fault_bytes);
/* Where a service is to be had, in full words or as they are written; NULL: it does not say. */
const char *fc_offered_endpoint(const struct fc_json_value *service);
/* How many bytes of a connector's address remain without the protocol's version at its end. */
size_t fc_offered_connector(const char *address);

#endif
