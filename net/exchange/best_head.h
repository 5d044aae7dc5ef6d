/* Handles the feeds in which a lower version can replace a higher one. That happens if the
 * governors freeze a feed at an earlier version, or if a key replacement rolls it back. All nodes
 * then rank the feed's heads by the same rules (store/core/ledger/frozen.h), and keep the best.
 *
 * Ordinary replication assumes that the higher version wins, so it would not deliver such a head.
 * These functions detect the cases that need an extra sync or a full comparison with a peer. */
#ifndef FC_NET_BEST_HEAD_H
#define FC_NET_BEST_HEAD_H

#include "net/session/session.h"

/* Call this for each new revocation or certificate. Such a record can bring back a head that this
 * node has earlier ignored, refused or replaced. If it may, a comparison with every peer is
 * started, to fetch that head again. */
void fc_best_head_on_governance_record(struct fc_core *core, const struct fc_arrival *arrival);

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
