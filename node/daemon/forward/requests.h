/* Builds the HTTP requests that carry pending work to another node, or announce it to the webhook.
 * The work consists of applications and of records that governors sign
 * (node/state/pending/work.h). */
#ifndef FC_NODE_DAEMON_FORWARD_REQUESTS_H
#define FC_NODE_DAEMON_FORWARD_REQUESTS_H

#include "node/daemon/forward/destination.h"

/* The node that forwards. The pointers are borrowed. */
struct fc_forward_source {
    const struct fc_home *home;
    const struct fc_ledger *ledger;
    struct fc_key node_key;
    struct fc_hash operator_id; /* zero if not admitted */
    char operator_name[FC_HOME_NAME_BYTES_MAX + 1];
};

/* Starts a delivery of the items that are due, unless one is in progress. Fails only with
 * FC_E_NOMEM. */
enum fc_err fc_forward_send_due(const struct fc_forward_source *source,
                                struct fc_destination *destination, const struct fc_work *work,
                                uint64_t now_ms);

#endif
