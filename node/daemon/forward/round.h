/* One round of forwarding, run on a background thread. A round collects the pending work, which is
 * applications and records that governors sign. It then starts the deliveries that are due, and
 * saves a summary of what is pending. Only one round runs at a time, and the event loop touches its
 * state only between rounds.
 *
 * A target is a URL to send to: a governor's node, the webhook, or the sponsor (the member through
 * which this node joined). Each target has a destination (destination.h), which remembers what was
 * delivered there.
 *
 * A finished record is one that was fully signed and put into the outbox, a folder in the home. It
 * stays there until every destination that needs it has it. */
#ifndef FC_NODE_DAEMON_FORWARD_ROUND_H
#define FC_NODE_DAEMON_FORWARD_ROUND_H

#include "node/daemon/forward/destination.h"
#include "node/daemon/forward/requests.h"

enum { FC_FORWARD_DESTINATIONS = FC_FORWARD_TO_MAX + 2 }; /* with the sponsor and the webhook */

struct fc_forward_round {
    /* Input. */
    struct fc_forward_source source;
    const struct fc_log *log;
    bool gossiping;     /* a peer is in sync with this node, and so receives its records */
    uint64_t expiry_ms; /* the time by which work expires; at 0, none does */
    bool is_configured_to_govern; /* the settings are those of a governor's node */
    struct fc_forward_target {
        enum fc_destination_role role;
        char *url; /* owned */
    } targets[FC_FORWARD_DESTINATIONS];
    uint32_t target_count;
    /* Output. This buffer has the pending records that now have enough signatures, back to back.
     * The event loop submits them to the replica. */
    struct fc_buf complete;
    bool waiting; /* there is work, which a new record in the ledger may conclude */
    bool busy;    /* something is to be delivered or submitted, so the next round is due soon */
    /* Kept from round to round. */
    struct fc_destination *destinations[FC_FORWARD_DESTINATIONS];
    uint32_t destination_count;
    struct fc_pending_summary summary;
    uint64_t reminded_ms; /* when the log last mentioned the pending decisions */
    enum fc_err err;      /* of the last round, so that an error is logged only once */
};

/* Adds a target, with a copy of its URL, unless it is there already. Fails only with FC_E_NOMEM. */
enum fc_err fc_forward_round_add_target(struct fc_forward_round *round,
                                        enum fc_destination_role role, const char *url);

void fc_forward_round_clear_targets(struct fc_forward_round *round);

/* Runs one round. `ctx` is a struct fc_forward_round. */
void fc_forward_round_run(void *ctx);

/* Cancels the deliveries in progress, and frees what the round owns. */
void fc_forward_round_finish(struct fc_forward_round *round);

#endif
