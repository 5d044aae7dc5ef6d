/* The outbox lists the hashes of fully signed decisions of the governors that were submitted to
 * this node, and that it has yet to forward to other nodes over HTTP. The records themselves are in
 * the ledger. */
#ifndef FC_NODE_STATE_PENDING_OUTBOX_H
#define FC_NODE_STATE_PENDING_OUTBOX_H

#include "node/state/home/home.h"
#include "store/core/record/record.h"

enum { FC_FINISHED_QUEUED_MAX = 1024, FC_OUTBOX_URL_BYTES = 512 };

/* Queues a record that is new to this node, if governors signed it: a charter other than the first,
 * a certificate, a revocation or the like. Does nothing if there is nowhere to forward it to.
 * Failures are ignored, because gossip carries the record even if the outbox is full or cannot be
 * written. */
void fc_outbox_add(const struct fc_home *home, const struct fc_record *record);

/* Whether fedcat.yaml names nodes to forward to. */
bool fc_outbox_forwards(const struct fc_home *home);

/* Remembers the sponsor, the node at which this node's operator applied. Until a peer accepts this
 * node, the sponsor is the only place to which it can send its operator's certificate. */
enum fc_err fc_outbox_set_sponsor(const struct fc_home *home, const char *url);

/* Reads the URL that fc_outbox_set_sponsor stored. Returns false if there is none. */
bool fc_outbox_sponsor(const struct fc_home *home, char url[FC_OUTBOX_URL_BYTES]);

#endif
