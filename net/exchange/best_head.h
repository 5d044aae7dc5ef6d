/* Feeds whose newest head is not always the best one: frozen feeds, and those that a recovery
 * rolled back (store/core/ledger/frozen.h). Announcements and cursors assume that a higher version
 * replaces a lower one, so these functions name the cases that need a sync or a comparison. */
#ifndef FC_NET_BEST_HEAD_H
#define FC_NET_BEST_HEAD_H

#include "net/session/session.h"

/* Starts a comparison with every peer if this new revocation or certificate may make a head count
 * that the node has ignored, refused or replaced. */
void fc_best_head_review(struct fc_core *core, const struct fc_arrival *arrival);

/* Whether this new head may be better than a higher version that a peer holds. */
bool fc_best_head_may_replace_newer(const struct fc_core *core, const struct fc_arrival *arrival);

/* Whether a head at this version may be better than the one held, although the node holds or once
 * held a version at least as high. */
bool fc_best_head_may_be_better(struct fc_core *core, const struct fc_participant *participant,
                                fc_version version);

/* Logs and counts a rollback if moving the feed from `before` to `after` discarded versions. */
void fc_best_head_moved(struct fc_core *core, const struct fc_hash *participant, fc_version before,
                        fc_version after);

#endif
