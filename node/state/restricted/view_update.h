/* Updates one private view, which is a local replica with the restricted offers that one reading
 * key decrypts. All updates run on the thread that writes the public replica. */
#ifndef FC_NODE_STATE_RESTRICTED_VIEW_UPDATE_H
#define FC_NODE_STATE_RESTRICTED_VIEW_UPDATE_H

#include "node/state/restricted/view_pool.h"

/* Whether this error from a view's store means that the view must be built again. */
bool fc_view_error_is_damage(enum fc_err err);
bool fc_view_needs_update(const struct fc_private_views *views, const struct fc_private_view *view);

/* Does the next piece of work on a view, until about the deadline. The caller must have updated
 * `views->watch`, which tracks the changed feeds, since the public replica last changed.
 *
 * A damaged view is deleted so that later calls rebuild it, which does not count as a failure.
 * Returns FC_E_AGAIN if readers still use the damaged view. Other errors are also logged, and kept
 * in `view->failure`. */
enum fc_err fc_view_update(struct fc_private_views *views, struct fc_private_view *view,
                           uint64_t deadline_us);

/* Logs a failed update, schedules a retry and marks the view as not ready. A view that cannot be
 * updated might show what was taken down, so its readers have to wait. */
void fc_view_record_failure(struct fc_private_views *views, struct fc_private_view *view,
                            enum fc_err err);

/* Sets `view->entries` and `view->totals` from the store. The view must be acquired. Returns
 * FC_E_MISSING if it is new. */
enum fc_err fc_view_read_counts(struct fc_private_view *view);

#endif
