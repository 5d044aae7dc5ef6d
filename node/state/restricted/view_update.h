/* Updating one private view, a transaction at a time, on the writer's thread. */
#ifndef FC_NODE_STATE_RESTRICTED_VIEW_UPDATE_H
#define FC_NODE_STATE_RESTRICTED_VIEW_UPDATE_H

#include "node/state/restricted/view_pool.h"

/* Whether this error from a view's store means that the view must be built again. */
bool fc_view_error_is_damage(enum fc_err err);
bool fc_view_needs_update(const struct fc_private_views *views, const struct fc_private_view *view);

/* Does the next piece of work on a view, until about the deadline. The watch must have been updated
 * since the source last changed. A damaged view is deleted, which does not count as a failure.
 * Returns FC_E_AGAIN if readers still use a damaged view. Other errors are also logged, and kept in
 * `view->failure`. */
FC_MUST_USE enum fc_err fc_view_update(struct fc_private_views *views, struct fc_private_view *view,
                                       uint64_t deadline_us);

/* Logs a failed update, schedules a retry and marks the view as not ready. A view that cannot be
 * updated might show what was taken down, so its readers have to wait. */
void fc_view_record_failure(struct fc_private_views *views, struct fc_private_view *view,
                            enum fc_err err);

/* Sets `view->entries` and `view->totals` from the store. The view must be acquired. Returns
 * FC_E_MISSING if it is new. */
FC_MUST_USE enum fc_err fc_view_read_counts(struct fc_private_view *view);

#endif
