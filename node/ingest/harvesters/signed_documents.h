/* Harvesting of signed documents, mainly credentials, which are published byte for byte rather than
 * as statements. A catalogue stores them by key as described in node/ingest/crawl/newest.h. */
#ifndef FC_NODE_INGEST_HARVESTERS_SIGNED_DOCUMENTS_H
#define FC_NODE_INGEST_HARVESTERS_SIGNED_DOCUMENTS_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/crawl/page_list.h"
#include "node/ingest/import/import.h"

/* Adds a document; the last one added under a key wins. One that cannot be an entry is reported in
 * the catalogue's diagnostics, under the name `place`. Fails with FC_E_BOUND or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_signed_add(struct fc_catalogue *catalogue, const char *place,
                                      struct fc_span bytes);

/* The equivalent of fc_harvest_run for these documents. It deletes nothing; `harvest` must have
 * `mine` and `absent`. */
FC_MUST_USE enum fc_err fc_signed_run(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                                      struct fc_harvest_counts *counts);

#endif
