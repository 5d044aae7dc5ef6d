/* Withdrawal of a participant's entries and nodes. Each step can be repeated, and prints its
 * errors. */
#ifndef FC_NODE_CMD_NODE_WITHDRAW_H
#define FC_NODE_CMD_NODE_WITHDRAW_H

#include "node/ingest/publish/publisher.h"

/* Pauses the sources that publish to the feed, and waits for their running harvests. */
enum fc_exit fc_withdraw_sources(const struct fc_publisher *publisher, uint64_t timeout_ms,
                                 uint64_t *paused);
/* Counts the feed's entries, except those that carry the federation's rules. Prints nothing. */
FC_MUST_USE enum fc_err fc_withdraw_count(const struct fc_publisher *publisher, uint64_t *count);
/* Deletes these entries, and adds their number to `*deleted`. */
enum fc_exit fc_withdraw_entries(struct fc_publisher *publisher, uint64_t *deleted);
/* Retires a node of the participant; `feed` is its open feed key. */
enum fc_exit fc_withdraw_node(const struct fc_publisher *publisher, const struct fc_keyfile *feed,
                              const struct fc_ledger *ledger,
                              const struct fc_certificate *certificate, const struct fc_node *node);

#endif
