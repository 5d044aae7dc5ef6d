/* One round of forwarding, run on a background thread: collects the pending work, starts the
 * deliveries that are due, and updates the summary. Only one round runs at a time, and the event
 * loop touches its state only between rounds.
 *
 * A target is a URL to send to: a governor's node, the webhook, or the sponsor (the member through
 * which this node joined). Its destination (destination.h) remembers what it has received. Finished
 * records wait in the outbox until every destination that needs them has them. */
#ifndef FC_NODE_DAEMON_FORWARD_ROUND_H
#define FC_NODE_DAEMON_FORWARD_ROUND_H

#include "node/daemon/forward/destination.h"
#include "node/daemon/forward/requests.h"

enum { FC_FORWARD_DESTINATIONS = FC_FORWARD_TO_MAX + 2 }; /* with the sponsor and the webhook */

struct fc_forward_round {
    /* Input. */
    struct fc_forward_source source;
    const struct fc_log *log;
    bool gossiping; /* a peer is in sync with this node, and so receives its records */
    bool is_configured_to_govern;
    struct fc_forward_target {
        enum fc_destination_role role;
        char *url; /* owned */
    } targets[FC_FORWARD_DESTINATIONS];
    uint32_t target_count;
    /* Output. */
    struct fc_buf complete; /* records that have collected their signatures, back to back */
    bool waiting;           /* there is work, which a new record in the ledger may conclude */
    bool busy; /* something is to be delivered or submitted, so the next round is due soon */
    /* Kept from round to round. */
    struct fc_destination *destinations[FC_FORWARD_DESTINATIONS];
    uint32_t destination_count;
    struct fc_pending_summary summary;
    uint64_t reminded_ms;
    enum fc_err err;
};

/* Adds a target, with a copy of its URL, unless it is there already. Fails only with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_forward_round_add_target(struct fc_forward_round *round,
                                                    enum fc_destination_role role, const char *url);

void fc_forward_round_clear_targets(struct fc_forward_round *round);

/* Runs one round. `ctx` is a struct fc_forward_round. */
void fc_forward_round_run(void *ctx);

/* Cancels the deliveries in progress, and frees what the round owns. */
void fc_forward_round_finish(struct fc_forward_round *round);

#endif
