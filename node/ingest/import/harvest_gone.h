/* What a catalogue has no longer: whether it may go from a feed, and its going. */
#ifndef FC_NODE_INGEST_IMPORT_HARVEST_GONE_H
#define FC_NODE_INGEST_IMPORT_HARVEST_GONE_H

#include "node/ingest/import/harvest.h"

/* Of `held` entries `gone` would go. Without a word from whoever runs it, an empty or cut catalogue
 * takes nothing away. */
bool fc_harvest_may_delete(const struct fc_harvest *harvest,
                           const struct fc_harvest_counts *counts);
/* Whether the catalogue is another than the one that all of these were from: it has no host in
 * common with them. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_harvest_is_another(const struct fc_rdf *rdf,
                                              const struct fc_harvest_names *gone, bool *is);
/* Deletes them and adds how many there were. Errors of fc_publisher_send. */
FC_MUST_USE enum fc_err fc_harvest_delete(struct fc_publisher *publisher,
                                          const struct fc_harvest_names *keys, uint64_t *deleted);

#endif
