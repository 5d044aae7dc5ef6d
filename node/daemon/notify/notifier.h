/* Notifier: announces changed entries on a ZeroMQ socket (docs/use/api.md). A thread of its
 * own follows the changelog through snapshots, so the event loop waits for no subscriber. */
#ifndef FC_NODE_DAEMON_NOTIFY_NOTIFIER_H
#define FC_NODE_DAEMON_NOTIFY_NOTIFIER_H

#include "node/state/access/privacy_state.h"
#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_notifier;

/* The arguments must outlive the notifier. Its thread starts when it is first needed. Fails only
 * with FC_E_NOMEM. */
enum fc_err fc_notifier_create(const struct fc_home *home, struct fc_readers *readers,
                               const struct fc_log *log, struct fc_notifier **out);
void fc_notifier_destroy(struct fc_notifier *notifier); /* NULL is fine */

/* Passes the current settings to the thread. A private node sends no notifications unless
 * `config->allow_private` is set.
 *
 * Call this on every turn of the event loop, before the changelog writer runs. That order ensures
 * that the thread knows that the node has become private before it can read any change that was
 * logged afterwards. */
void fc_notifier_run(struct fc_notifier *notifier, const struct fc_config_notify *config,
                     const struct fc_privacy_state *privacy);

#endif
