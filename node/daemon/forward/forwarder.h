/* Forwarder: passes pending work, such as applications and records that governors must sign, on to
 * the governors' nodes (governing.md). This is the event loop's side. It starts rounds (round.h) on
 * a background thread, and submits to the replica the records that a round has found to have enough
 * signatures. */
#ifndef FC_NODE_DAEMON_FORWARD_FORWARDER_H
#define FC_NODE_DAEMON_FORWARD_FORWARDER_H

#include "node/control/rpc/service.h"
#include "node/state/config/log.h"

struct fc_forwarder;
struct fc_forwarder_setup { /* all borrowed */
    const struct fc_service *service;
    const struct fc_log *log;
    /* Handles a service request on the event loop, as if a command had sent it. */
    void (*answer)(void *ctx, struct fc_span request, struct fc_buf *response);
    void *ctx;
};

enum fc_err fc_forwarder_create(const struct fc_forwarder_setup *setup, struct fc_forwarder **out);

/* Cancels the deliveries in progress, which are repeated after a restart. Accepts NULL. */
void fc_forwarder_destroy(struct fc_forwarder *forwarder);

/* Call at every turn of the loop, outside a transaction. */
void fc_forwarder_run(struct fc_forwarder *forwarder, const struct fc_config *config,
                      uint64_t now_us);

#endif
