/* Harvesting of signed documents, mainly credentials. Converting them would break their signatures,
 * so they are published byte for byte. During a harvest, the catalogue's RDF graph serves only as a
 * container that holds them by key (node/ingest/crawl/newest.h). */
#ifndef FC_NODE_INGEST_HARVESTERS_SIGNED_DOCUMENTS_H
#define FC_NODE_INGEST_HARVESTERS_SIGNED_DOCUMENTS_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/import/import.h"

/* Adds a document; the last one added under a key wins. One that cannot be an entry is reported in
 * the catalogue's diagnostics, under the name `place`. A `record_id` other than NULL puts it into
 * the inventory. Fails with FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_signed_documents_add(struct fc_catalogue *catalogue, const char *place,
                                    const char *record_id, struct fc_span bytes);

/* Publishes the documents in `rdf` that are new or changed, as fc_harvest_run does for DCAT. It
 * deletes nothing. `harvest->mine` must hold the keys that the source has published before.
 * `harvest->absent` must be set, and receives those of them that are in the feed but not in
 * `rdf`. */
enum fc_err fc_signed_documents_publish(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                                        struct fc_harvest_counts *counts);
/* The same without a source's keys. It also deletes `gone`, of `counts->earlier` entries. */
enum fc_err fc_signed_documents_import(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                                       const struct fc_harvest_names *gone,
                                       struct fc_harvest_counts *counts);

#endif
