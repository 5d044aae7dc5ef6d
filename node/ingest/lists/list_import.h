/* Imports the saved responses of a price API into a feed. */
#ifndef FC_NODE_INGEST_LISTS_LIST_IMPORT_H
#define FC_NODE_INGEST_LISTS_LIST_IMPORT_H

#include "node/formats/lists/price_list.h"
#include "node/ingest/import/import.h"

/* Converts the responses that were added to the list, and puts the documents in the empty graph
 * `documents` (node/ingest/crawl/newest.h). Errors are those of fc_mapped_list_read. */
enum fc_err fc_list_convert_saved(struct fc_price_list *list, bool audience_stated,
                                  struct fc_rdf *documents, struct fc_hazard_findings *findings,
                                  struct fc_error *error);

/* Publishes the documents, and the list entry if the list has a URL. `plan` gives the publisher,
 * the dry run and the limit on deletions; `plan->deleted` receives the keys that are deleted.
 * `findings` are those of the conversion, and more are added.
 *
 * Entries of the same list that it now lacks are deleted only if a limit is given and all of the
 * list was read. Errors are those of fc_list_overlap_find. */
enum fc_err fc_list_import(const struct fc_harvest *plan, const struct fc_price_list *list,
                           struct fc_rdf *documents, struct fc_hazard_findings *findings,
                           struct fc_harvest_counts *counts, struct fc_error *error);

#endif
