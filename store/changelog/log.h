/* What this node tells those who follow its catalogue: that an entry came to be, changed or went.
 *
 * A log of this node's own, beside the catalogue and sent to no peer. It holds the last activity of
 * each key alone: the one before leaves when the next is told, and none ever moves. Deletions keep
 * their key for a year, as nothing else here does. Other nodes tell the same changes at other
 * times.
 *
 * Activities stand in parts by time, a hundred to one, and those in volumes, a hundred parts to
 * one. Only the last part and the last volume grow; the others lose what was superseded. */
#ifndef FC_STORE_CHANGELOG_LOG_H
#define FC_STORE_CHANGELOG_LOG_H

#include "store/replica/replica.h"

enum fc_activity_kind { FC_ACTIVITY_CREATE = 1, FC_ACTIVITY_UPDATE, FC_ACTIVITY_DELETE };
struct fc_activity {
    uint64_t time_us; /* when it was told, Unix time: no two have the same, and it never falls */
    enum fc_activity_kind kind;
    struct fc_hash participant; /* whose entry it is */
    struct fc_hash key_hash;
    fc_version version; /* of the entry */
    struct fc_span key;
};

enum fc_activity_level { FC_ACTIVITY_VOLUME = 1, FC_ACTIVITY_PART };
/* Activities of from_ms <= time < to_ms. */
struct fc_activity_range {
    uint64_t from_ms;
    uint64_t to_ms; /* UINT64_MAX: it is the last one, and grows */
};

/* Calls back for each range of a level within `within`, or for all with NULL, by time. A non-zero
 * return stops and is returned. */
FC_MUST_USE enum fc_err fc_activity_ranges(
    struct fc_replica *replica, enum fc_activity_level level,
    const struct fc_activity_range *within,
    enum fc_err (*each)(void *ctx, const struct fc_activity_range *range), void *ctx);
/* The range of a level that begins there. FC_E_MISSING: none does, or all that was in it left. */
FC_MUST_USE enum fc_err fc_activity_range_at(struct fc_replica *replica,
                                             enum fc_activity_level level, uint64_t from_ms,
                                             struct fc_activity_range *range);
/* The activities of a range, by time; spans are valid during the callback. */
FC_MUST_USE enum fc_err fc_activities(
    struct fc_replica *replica, const struct fc_activity_range *range,
    enum fc_err (*each)(void *ctx, const struct fc_activity *activity), void *ctx);

/* For how long deletions are told, looking back from `now_us`: a year, or less where there were
 * more than are kept. */
FC_MUST_USE enum fc_err fc_activity_deletions_kept(struct fc_replica *replica, uint64_t now_us,
                                                   uint64_t *seconds);

#endif
