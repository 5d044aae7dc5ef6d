/* The steps of `fedcat leave` that withdraw sources, entries and nodes. Each can safely be
 * repeated. The functions that take `cli` print their errors. */
#ifndef FC_NODE_CMD_NODE_WITHDRAW_H
#define FC_NODE_CMD_NODE_WITHDRAW_H

#include "node/control/cli/cli.h"
#include "node/ingest/publish/publisher.h"
#include "store/core/ledger/ledger.h"

/* Pauses the sources that publish to the feed, and waits for their running harvests. */
enum fc_exit fc_withdraw_sources(struct fc_cli *cli, const struct fc_publisher *publisher,
                                 uint64_t timeout_ms, uint64_t *paused);

/* Counts the feed's entries, except those that carry the federation's rules. Prints nothing. */
enum fc_err fc_withdraw_count_entries(const struct fc_publisher *publisher, uint64_t *count);

/* Deletes the feed's entries, except those that carry the federation's rules, and adds their number
 * to `*deleted`. */
enum fc_exit fc_withdraw_entries(struct fc_cli *cli, struct fc_publisher *publisher,
                                 uint64_t *deleted);

/* Retires a node of the participant; `feed` is its open feed key. */
enum fc_exit fc_withdraw_node(struct fc_cli *cli, const struct fc_publisher *publisher,
                              const struct fc_keyfile *feed, const struct fc_ledger *ledger,
                              const struct fc_certificate *certificate, const struct fc_node *node);

#endif
