/* Deletion of the entries that a catalogue no longer contains. */
#ifndef FC_NODE_INGEST_IMPORT_DELETIONS_H
#define FC_NODE_INGEST_IMPORT_DELETIONS_H

#include "node/ingest/import/import.h"

/* Returns the part of an IRI that says who assigned it: "data.example" for
 * https://data.example/set/1, and "urn:isbn" for urn:isbn:1. */
struct fc_span fc_harvest_host_of(const char *iri);

/* Deletes entries that must go whatever depends on them, and adds their number to the count. Errors
 * are as for fc_publisher_send. */
enum fc_err fc_harvest_delete(struct fc_publisher *publisher, const struct fc_harvest_names *keys,
                              uint64_t *deleted);

#endif
