/* Asks the governors' nodes, those in the setting governance.forward_to, about the progress of the
 * decisions that are pending here (node/state/pending/progress.h). It also updates the applications
 * of those who want this node to host them.
 *
 * The poller works on a background thread. It asks only if this node hosts applicants or offers the
 * web page on which governors review decisions. */
#ifndef FC_NODE_DAEMON_FORWARD_PROGRESS_POLLER_H
#define FC_NODE_DAEMON_FORWARD_PROGRESS_POLLER_H

#include "node/control/rpc/service.h"
#include "node/state/config/config.h"
#include "node/state/config/log.h"

struct fc_progress_poller;

/* Borrows both arguments. NULL when out of memory. */
struct fc_progress_poller *fc_progress_poller_create(const struct fc_service *service,
                                                     const struct fc_log *log);
void fc_progress_poller_destroy(struct fc_progress_poller *poller); /* accepts NULL */

/* Starts a round of polling if one is due. `queues` is a hash that changes whenever the pending
 * work does; a change starts a round at once. Call this outside a transaction. */
void fc_progress_poller_run(struct fc_progress_poller *poller, const struct fc_config *config,
                            const struct fc_hash *queues, uint64_t now_us);

#endif
