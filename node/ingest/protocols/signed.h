/* Documents that a source has whole, credentials above all. They are signed, so it is their bytes
 * that are published, not what they say. A catalogue has them as node/ingest/protocols/newest.h
 * says, by their keys. */
#ifndef FC_NODE_INGEST_PROTOCOLS_SIGNED_H
#define FC_NODE_INGEST_PROTOCOLS_SIGNED_H

#include "node/formats/dcat_import/catalogue.h"
#include "node/ingest/import/harvest.h"
#include "node/ingest/protocols/newest.h"

/* Adds one; under a key the last that was added counts. One that can be no entry is told among the
 * catalogue's odd values. `place`: where it is from. FC_E_BOUND, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_signed_add(struct fc_catalogue *catalogue, const char *place,
                                      struct fc_span bytes);
/* fc_harvest_run for these; `harvest` has what the source brought before. */
FC_MUST_USE enum fc_err fc_signed_run(const struct fc_harvest *harvest, const struct fc_rdf *rdf,
                                      struct fc_harvest_counts *counts);

#endif
