/* Deletion of the entries that a catalogue no longer contains, with safety checks. */
#ifndef FC_NODE_INGEST_IMPORT_DELETIONS_H
#define FC_NODE_INGEST_IMPORT_DELETIONS_H

#include "node/ingest/import/import.h"

/* Returns whether the deletions are within the limit. The feed had `counts->held` entries of this
 * catalogue, and `counts->gone` of them would be deleted. An empty or truncated catalogue deletes
 * nothing unless the user allows it. */
bool fc_harvest_may_delete(const struct fc_harvest *harvest,
                           const struct fc_harvest_counts *counts);

/* Returns the part of an IRI that says who assigned it: "data.example" for
 * https://data.example/set/1, and "urn:isbn" for urn:isbn:1. */
struct fc_span fc_harvest_host_of(const char *iri);

/* Deletes the entries and adds their number to the count. Errors are as for fc_publisher_send. */
enum fc_err fc_harvest_delete(struct fc_publisher *publisher, const struct fc_harvest_names *keys,
                              uint64_t *deleted);

/* Deletes nothing, but warns of the labels that deleting these entries would invalidate. This is
 * for a dry run. Returns the number of keys. */
uint64_t fc_harvest_preview_deletion(struct fc_publisher *publisher,
                                     const struct fc_harvest_names *keys);

#endif
