/* Changelog tail: the latest changes of each participant's entries, for a reader that keeps up.
 *
 * The changelog follows one entry per key. The tail also has the changes of other participants'
 * entries under the same key (store/derived/changelog/duplicates.c), which it keeps for a day. */
#ifndef FC_STORE_DERIVED_CHANGELOG_ACTIVITY_TAIL_H
#define FC_STORE_DERIVED_CHANGELOG_ACTIVITY_TAIL_H

#include "store/derived/changelog/activity_log.h"

struct fc_activity_end {
    uint64_t time_us;               /* of the last activity, or 0 if there is none */
    struct fc_arrival_mark arrival; /* the last arrival that the writer has read */
    bool scanning;                  /* some effects of the arrivals so far are not logged yet */
};

/* Reads the position at which the log ends. Returns the store's errors. */
FC_MUST_USE enum fc_err fc_activity_end(struct fc_replica *replica, struct fc_activity_end *end);

/* Calls `each` for the activities after `after_us`, in order. Spans are valid during the callback,
 * and a non-zero result stops the iteration and is returned. */
FC_MUST_USE enum fc_err fc_activity_tail(struct fc_replica *replica, uint64_t after_us,
                                         enum fc_err (*each)(void *ctx,
                                                             const struct fc_activity *activity),
                                         void *ctx);

#endif
