/* Checks the node's conditions every few seconds on a background thread. A condition is announced
 * in the log and to the webhook once it has lasted long enough, and again when it is resolved. */
#ifndef FC_NODE_DAEMON_FORWARD_CONDITION_WATCH_H
#define FC_NODE_DAEMON_FORWARD_CONDITION_WATCH_H

#include "node/control/rpc/status_snapshot.h"
#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_condition_watch;

/* The arguments must outlive the watch. Destroy it even if this fails, with FC_E_NOMEM or
 * FC_E_IO. */
enum fc_err fc_condition_watch_create(const struct fc_home *home, const struct fc_log *log,
                                      struct fc_readers *readers, struct fc_snapshots *snapshots,
                                      struct fc_condition_watch **out);
void fc_condition_watch_destroy(struct fc_condition_watch *watch); /* accepts NULL */

bool fc_condition_watch_is_due(const struct fc_condition_watch *watch, uint64_t now_us);

/* Starts a check. Call it only when one is due, and after publishing a fresh status snapshot. */
void fc_condition_watch_start(struct fc_condition_watch *watch, const struct fc_config *config);

#endif
