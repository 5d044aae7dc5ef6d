/* Some data that every node needs, such as the federation's rules, spreads as an entry of any
 * member's feed. If no feed has that entry any more, a node uses these functions to publish its own
 * copy in its operator's feed. */
#ifndef FC_NODE_DAEMON_TASKS_SIGNING_REPUBLISH_H
#define FC_NODE_DAEMON_TASKS_SIGNING_REPUBLISH_H

#include "node/control/rpc/service.h"

/* How many seconds this node waits first. Nodes take turns in the ledger's order, so that they do
 * not all publish the same. */
uint32_t fc_republish_delay_seconds(const struct fc_service *service);

/* Publishes `bytes` as a public entry. Returns the store's errors, and puts any other error in
 * `*refusal`. */
enum fc_err fc_republish(struct fc_service *service, struct fc_span key, const char *media_type,
                         struct fc_span bytes, uint64_t now_ms, enum fc_err *refusal);

#endif
