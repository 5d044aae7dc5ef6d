/* Changelog (activity log): records that an entry was created, updated or deleted, for clients that
 * follow this node's catalogue.
 *
 * The log is local and is never sent to peers, so other nodes log the same changes at other times.
 * It holds only the last activity of each key: a new activity replaces the previous one, and none
 * ever moves. Deletions keep their key for a year; nothing else in the store does.
 *
 * Activities are grouped by time into parts of a hundred, and parts into volumes of a hundred. Only
 * the last part and the last volume grow; the others shrink as activities are superseded. */
#ifndef FC_STORE_DERIVED_CHANGELOG_ACTIVITY_LOG_H
#define FC_STORE_DERIVED_CHANGELOG_ACTIVITY_LOG_H

#include "store/core/replica/replica.h"

enum fc_activity_kind { FC_ACTIVITY_CREATE = 1, FC_ACTIVITY_UPDATE, FC_ACTIVITY_DELETE };

struct fc_activity {
    uint64_t time_us; /* when it was logged, Unix time: unique and increasing */
    enum fc_activity_kind kind;
    struct fc_hash participant; /* whose entry it is */
    struct fc_hash key_hash;
    fc_version version; /* of the entry */
    struct fc_span key;
};

/* Selects whether a function works on volumes or on parts. */
enum fc_activity_level { FC_ACTIVITY_VOLUME = 1, FC_ACTIVITY_PART };

/* The period that a volume or a part covers. It contains the activities with from_ms <= time <
 * to_ms. */
struct fc_activity_range {
    uint64_t from_ms;
    uint64_t to_ms; /* UINT64_MAX: the last range, which still grows */
};

/* Calls `each` in time order for the ranges of a level inside `within`, or for all if that is NULL.
 * A non-zero result of `each` stops the iteration and is returned. */
enum fc_err fc_activity_ranges(struct fc_replica *replica, enum fc_activity_level level,
                               const struct fc_activity_range *within,
                               enum fc_err (*each)(void *ctx,
                                                   const struct fc_activity_range *range),
                               void *ctx);

/* Finds the range of a level that starts at `from_ms`. Returns FC_E_MISSING if there is none, or it
 * has become empty. */
enum fc_err fc_activity_range_at(struct fc_replica *replica, enum fc_activity_level level,
                                 uint64_t from_ms, struct fc_activity_range *range);

/* Calls `each` for the activities of a range, in time order. Spans are valid during the
 * callback. */
enum fc_err fc_activity_each(struct fc_replica *replica, const struct fc_activity_range *range,
                             enum fc_err (*each)(void *ctx, const struct fc_activity *activity),
                             void *ctx);

/* How far back from `now_us` deletions are retained: a year, or less if there were too many to
 * keep. */
enum fc_err fc_activity_deletions_kept(struct fc_replica *replica, uint64_t now_us,
                                       uint64_t *seconds);

#endif
