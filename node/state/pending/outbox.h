/* Outbox: the hashes of finished governance records that were submitted to this node and are yet to
 * be forwarded. The records themselves are in the ledger. */
#ifndef FC_NODE_STATE_PENDING_OUTBOX_H
#define FC_NODE_STATE_PENDING_OUTBOX_H

#include "node/state/home/home.h"
#include "store/core/record/record.h"

enum { FC_FINISHED_QUEUED_MAX = 1024, FC_OUTBOX_URL_BYTES = 512 };

/* Queues a record that is new to this node, if it is a later charter or a governed record. Best
 * effort: gossip carries the record even if the outbox is full or cannot be written. */
void fc_outbox_add(const struct fc_home *home, const struct fc_record *record);

/* Whether fedcat.yaml names nodes to forward to. */
bool fc_outbox_forwards(const struct fc_home *home);

/* Remembers the node at which the operator applied. Until a peer accepts this node, that is the
 * only place to which it can send its own certificate. */
FC_MUST_USE enum fc_err fc_outbox_set_sponsor(const struct fc_home *home, const char *url);

/* Reads the URL that fc_outbox_set_sponsor stored. Returns false if there is none. */
bool fc_outbox_sponsor(const struct fc_home *home, char url[FC_OUTBOX_URL_BYTES]);

#endif
