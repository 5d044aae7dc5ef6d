/* Publishes a price list's list entry (store/model/description/list_entry.h). */
#ifndef FC_NODE_INGEST_LISTS_LIST_ENTRIES_H
#define FC_NODE_INGEST_LISTS_LIST_ENTRIES_H

#include "node/formats/lists/price_list.h"
#include "node/ingest/import/import.h"
#include "node/ingest/publish/publisher.h"

/* Writes the entry for the publisher's audience, if it is missing or its settings have changed.
 * `check.checked_ms` is 0 unless the list has confirmed all its entries. A new date alone is signed
 * at most twice a day. Returns the errors of the node. */
enum fc_err fc_list_entry_publish(struct fc_publisher *publisher, const char *url,
                                  struct fc_list_check check);

/* Publishes a list of exchange rates for everyone, unless the feed has the same or newer ones, and
 * counts that one entry. Older rates get a warning, and count as unchanged. A list without a URL is
 * taken to be the ECB's. Returns the errors of the node. */
enum fc_err fc_rates_publish(struct fc_publisher *publisher, const struct fc_price_list *list,
                             bool is_import, bool is_dry_run, struct fc_harvest_counts *counts);

#endif
