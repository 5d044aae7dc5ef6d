/* Changelog internals: the row formats. Rows are in table LOCAL, which holds this node's private
 * data, and start with a letter that older releases do not use:
 *
 * 'A' 'm' -> progress of the log
 * 'A' 'f' participant -> logged state of a feed
 * 'A' 'k' H(key) -> last activity of a key
 * 'A' 't' time -> its key
 * 'A' 's' participant time -> its key; the index by participant
 * 'A' 'i' -> the time up to which that index is complete
 * 'A' 'd' time -> empty; marks a deletion, which expires
 * 'A' 'w' participant H(key) -> empty; marks an entry whose content is missing
 * 'A' 'r' record hash -> when a decision was received
 * 'A' 'n' -> the last arrival that was examined for that
 * 'A' 'v' time -> empty; start of a volume
 * 'A' 'p' time -> empty; start of a part */
#ifndef FC_STORE_DERIVED_CHANGELOG_INTERNAL_H
#define FC_STORE_DERIVED_CHANGELOG_INTERNAL_H

#include "store/core/replica/priv.h"
#include "store/derived/changelog/log.h"
#include "store/util/field_table.h"

struct fc_activity_key {
    uint8_t b[66];
    size_t len;
};
struct fc_activity_key fc_activity_key(char kind, struct fc_span rest);
struct fc_activity_key fc_activity_time_key(char kind, uint64_t time);
struct fc_activity_key fc_activity_feed_key(const struct fc_hash *participant, uint64_t time);
struct fc_activity_key fc_activity_pair_key(char kind, const struct fc_hash *first,
                                            const struct fc_hash *second);
static inline struct fc_span fc_activity_key_span(const struct fc_activity_key *key)
{
    return fc_span(key->b, key->len);
}
/* Unpacks a row into `object`, whose spans `hold` backs. FC_E_MISSING, FC_E_CORRUPT. */
FC_MUST_USE enum fc_err fc_activity_row_read(struct fc_txn *txn, struct fc_activity_key key,
                                             const struct fc_member *members, struct fc_buf *hold,
                                             void *object);

struct fc_activity_mark {
    uint64_t epoch, arrival; /* how far the arrival log has been read */
    uint64_t last_us;        /* of the last activity */
    uint64_t in_part;        /* activities logged in the last part */
    uint64_t in_volume;      /* parts of the last volume */
    uint64_t deletions;      /* currently retained */
    uint64_t forgotten_us;   /* the last deletion that was dropped early; 0: none */
    uint64_t takedowns;      /* this node's own, as of the last scan for them */
    uint64_t reviewed_ms;    /* time of the last full scan */
    bool review;             /* all feeds must be scanned */
    bool sweep;              /* all keys must be scanned */
};

/* Write access to the log for one transaction. */
struct fc_activity_log {
    struct fc_replica *replica;
    struct fc_activity_mark mark;
    uint64_t now_us;
    struct fc_buf row;
};
FC_MUST_USE enum fc_err fc_activity_row_write(struct fc_activity_log *log,
                                              struct fc_activity_key key,
                                              const struct fc_member *members, const void *object);
FC_MUST_USE enum fc_err fc_activity_mark_read(struct fc_txn *txn, struct fc_activity_mark *mark);
/* Writes nothing if nothing changed. */
FC_MUST_USE enum fc_err fc_activity_mark_write(struct fc_activity_log *log);

/* The last activity logged for a key. */
struct fc_activity_last {
    struct fc_activity activity;
    bool shared; /* other participants have, or had, an entry under it too */
};
/* `hold` backs its key. FC_E_MISSING, FC_E_CORRUPT. */
FC_MUST_USE enum fc_err fc_activity_last(struct fc_txn *txn, const struct fc_hash *key_hash,
                                         struct fc_buf *hold, struct fc_activity_last *last);
/* fc_activities within a transaction. */
FC_MUST_USE enum fc_err fc_activities_in(struct fc_txn *txn, const struct fc_activity_range *range,
                                         enum fc_err (*each)(void *ctx,
                                                             const struct fc_activity *activity),
                                         void *ctx);
/* The timestamp for the next activity. */
uint64_t fc_activity_next_us(const struct fc_activity_log *log);
/* Logs an activity with a unique timestamp, replacing `before` (NULL: none). */
FC_MUST_USE enum fc_err fc_activity_tell(struct fc_activity_log *log,
                                         const struct fc_activity_last *next,
                                         const struct fc_activity_last *before);
FC_MUST_USE enum fc_err fc_activity_share(struct fc_activity_log *log,
                                          struct fc_activity_last *last);
/* Expires at most `max` old deletions. */
FC_MUST_USE enum fc_err fc_activity_expire(struct fc_activity_log *log, uint32_t max);
/* Adds up to `max` activities to the index by participant. Sets *more if others remain, as in a log
 * that an older release wrote. */
FC_MUST_USE enum fc_err fc_activity_index(struct fc_activity_log *log, uint64_t max, bool *more);
/* Makes the next activity start a new part and a new volume. */
void fc_activity_break(struct fc_activity_log *log);
/* Drops empty ranges. */
FC_MUST_USE enum fc_err fc_activity_prune(struct fc_activity_log *log);

/* -- received.c -------------------------------------------------------------------------------- */

/* Notes the time for a batch of the decisions that have arrived. `*caught_up_us` is when none was
 * last left, or 0 if that is unknown. Sets *more if some are left. */
FC_MUST_USE enum fc_err fc_received_note(struct fc_activity_log *log, uint64_t *caught_up_us,
                                         bool *more);

/* -- duplicates.c ------------------------------------------------------------------------------ */

/* Logs the state of a participant's entry under the key of `last`, if it has changed. `shown` is
 * NULL if the entry is not shown; `existed`: log its deletion even if it has no row, as in a
 * log that an older release wrote. */
FC_MUST_USE enum fc_err fc_duplicate_note(struct fc_activity_log *log,
                                          const struct fc_activity *last,
                                          const struct fc_hash *participant,
                                          const struct fc_entry *shown, bool existed);
/* Keeps an activity at its own time, such as a deletion that another participant's entry replaces
 * in the main log. */
FC_MUST_USE enum fc_err fc_duplicate_keep(struct fc_activity_log *log,
                                          const struct fc_activity *activity);
/* Logs the deletion of the entry that represented a key, whose place a duplicate takes. */
FC_MUST_USE enum fc_err fc_duplicate_succeed(struct fc_activity_log *log,
                                             const struct fc_activity *gone,
                                             const struct fc_activity *heir);
/* Moves `*participant` (zero at first) to the next one that has a row for the key. FC_E_MISSING. */
FC_MUST_USE enum fc_err fc_duplicate_next_holder(struct fc_txn *txn, const struct fc_hash *key_hash,
                                                 struct fc_hash *participant);
/* The first activity after a time, with the time UINT64_MAX if there is none. `hold` backs its key.
 */
FC_MUST_USE enum fc_err fc_duplicate_after(struct fc_txn *txn, uint64_t after_us,
                                           struct fc_buf *hold, struct fc_activity *out);
/* Expires at most `max` old activities. */
FC_MUST_USE enum fc_err fc_duplicate_expire(struct fc_activity_log *log, uint32_t max);

#endif
