/* Changelog queries by time, participant and key. Each starts with one seek, however long the log
 * is. */
#ifndef FC_STORE_DERIVED_CHANGELOG_ACTIVITY_QUERY_H
#define FC_STORE_DERIVED_CHANGELOG_ACTIVITY_QUERY_H

#include "store/derived/changelog/activity_log.h"

struct fc_activity_selection {
    uint64_t from_us, to_us;           /* from_us <= time < to_us */
    const struct fc_hash *participant; /* NULL selects all */
};

/* Calls `each` for the selected activities in time order. Spans are valid during the callback, and
 * a non-zero result stops the iteration and is returned. Returns FC_E_GAP if the index by
 * participant is needed but still being built. */
enum fc_err fc_activity_select(struct fc_replica *replica,
                               const struct fc_activity_selection *selection,
                               enum fc_err (*each)(void *ctx, const struct fc_activity *activity),
                               void *ctx);

/* Counts the selected activities, up to `limit`. Fails like fc_activity_select. */
enum fc_err fc_activity_count(struct fc_replica *replica,
                              const struct fc_activity_selection *selection, uint64_t limit,
                              uint64_t *count);

/* Finds a key's last activity, whose spans point into `storage`. Returns FC_E_MISSING if there is
 * none, or FC_E_CORRUPT. */
enum fc_err fc_activity_find(struct fc_replica *replica, const struct fc_hash *key_hash,
                             struct fc_buf *storage, struct fc_activity *activity);

struct fc_activity_summary { /* all zero if the log is empty */
    uint64_t first_us;       /* of the oldest activity */
    uint64_t last_us;        /* all future activities are later */
    uint64_t deletions;      /* how many deletions the log retains */
};

enum fc_err fc_activity_summarise(struct fc_replica *replica, struct fc_activity_summary *summary);

#endif
