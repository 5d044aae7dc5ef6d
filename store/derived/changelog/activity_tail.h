/* Reads the latest changes of all entries, for a client that follows the changelog closely.
 *
 * If several participants publish the same key, the main log follows only one of their entries. The
 * changes of the other entries, the duplicates, are logged separately and kept for a day
 * (store/derived/changelog/duplicates.c). The "tail" merges both logs in time order. */
#ifndef FC_STORE_DERIVED_CHANGELOG_ACTIVITY_TAIL_H
#define FC_STORE_DERIVED_CHANGELOG_ACTIVITY_TAIL_H

#include "store/derived/changelog/activity_log.h"

/* How far the changelog has been written. Its writer works in the background through the arrivals,
 * the replica's numbered list of the records that it has accepted. */
struct fc_activity_end {
    uint64_t time_us;               /* of the last activity, or 0 if there is none */
    struct fc_arrival_mark arrival; /* the last arrival that the writer has read */
    bool scanning;                  /* some effects of the arrivals so far are not logged yet */
};

/* Reads the position at which the log ends. Returns the store's errors. */
enum fc_err fc_activity_end(struct fc_replica *replica, struct fc_activity_end *end);

/* Calls `each` for the activities after `after_us`, in order. Spans are valid during the callback,
 * and a non-zero result stops the iteration and is returned. */
enum fc_err fc_activity_tail(struct fc_replica *replica, uint64_t after_us,
                             enum fc_err (*each)(void *ctx, const struct fc_activity *activity),
                             void *ctx);

#endif
