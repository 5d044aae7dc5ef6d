/* Publishes a price list's list entry (store/model/description/list_entry.h). */
#ifndef FC_NODE_INGEST_LISTS_LIST_ENTRIES_H
#define FC_NODE_INGEST_LISTS_LIST_ENTRIES_H

#include "node/formats/lists/price_list.h"
#include "node/ingest/publish/publisher.h"

/* Writes the entry for the publisher's audience, if it is missing or its settings have changed.
 * `check.checked_ms` is 0 unless the list has confirmed all its entries. A new date alone is signed
 * at most twice a day. Returns the errors of the node. */
FC_MUST_USE enum fc_err fc_list_entry_publish(struct fc_publisher *publisher, const char *url,
                                              struct fc_list_check check);

#endif
