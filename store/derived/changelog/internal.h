/* Changelog internals. The rows are in table LOCAL, which holds this node's private data. Their
 * keys start with 'A' and a letter for the kind of row:
 *
 * 'm' -> the state of the log (struct fc_activity_mark)
 * 'f' participant -> how far its feed is logged
 * 'k' H(key) -> the key's last activity
 * 't' time -> H(key) of the activity; the index by time
 * 's' participant, time -> H(key) of the activity; the index by participant
 * 'i' -> the time up to which the index by participant is complete
 * 'd' time -> empty; marks a deletion, which expires
 * 'w' participant, H(key) -> marks an entry whose content is awaited
 * 'r' record hash -> when a decision of the governors was received
 * 'n' -> the last arrival that was examined for the 'r' rows
 * 'v' time -> empty; the start of a volume (see activity_log.h)
 * 'p' time -> empty; the start of a part */
#ifndef FC_STORE_DERIVED_CHANGELOG_INTERNAL_H
#define FC_STORE_DERIVED_CHANGELOG_INTERNAL_H

#include "store/core/replica/state.h"
#include "store/derived/changelog/activity_log.h"
#include "store/util/field_table.h"

enum { FC_ACTIVITY_PREFIX_BYTES = 2 }; /* 'A' and the kind of row */

struct fc_activity_key {
    uint8_t b[FC_ACTIVITY_PREFIX_BYTES + (2 * sizeof(struct fc_hash))];
    size_t len;
};

/* These four functions build the key of a row. `kind` is one of the letters listed above, and the
 * other arguments form the rest of the key. fc_activity_participant_index_key builds that of an 's'
 * row. */
struct fc_activity_key fc_activity_key(char kind, struct fc_span rest);
struct fc_activity_key fc_activity_time_key(char kind, uint64_t time);
struct fc_activity_key fc_activity_participant_index_key(const struct fc_hash *participant,
                                                         uint64_t time);
struct fc_activity_key fc_activity_pair_key(char kind, const struct fc_hash *first,
                                            const struct fc_hash *second);

static inline struct fc_span fc_activity_key_span(const struct fc_activity_key *key)
{
    return fc_span(key->b, key->len);
}

/* Copies a row to `storage` and unpacks it into `object`. The table `members` describes the
 * object's layout. Spans in the object point into the copy. Returns FC_E_MISSING if the row is
 * absent, or FC_E_CORRUPT if it is malformed. */
enum fc_err fc_activity_row_read(struct fc_txn *txn, struct fc_activity_key key,
                                 const struct fc_member *members, struct fc_buf *storage,
                                 void *object);

/* The persistent state of the log and its writer. The writer follows the arrival log, the replica's
 * numbered list of the records that it has accepted. That list starts again, with a new epoch,
 * after a restore or a repair. */
struct fc_activity_mark {
    uint64_t epoch, arrival;     /* how far the arrival log has been read */
    uint64_t last_us;            /* the time of the last activity */
    uint64_t activities_in_part; /* activities logged in the last part */
    uint64_t parts_in_volume;    /* parts of the last volume */
    uint64_t deletions;          /* the number of deletions in the log */
    /* If there are too many deletions, the oldest are dropped before their year is over. This is
     * the time of the last one that was dropped in this way, or 0. */
    uint64_t forgotten_us;
    /* How many takedowns this node's operator had made when the writer last checked. */
    uint64_t takedowns;
    /* The writer has two scans for changes that the arrival log does not show. A "review" checks
     * all feeds, and a "sweep" checks all logged keys. Both run daily, and this is when that daily
     * run was last scheduled. */
    uint64_t reviewed_ms;
    bool needs_review; /* a review is due or under way */
    bool needs_sweep;  /* a sweep is due or under way */
};

/* Write access to the log for one transaction. */
struct fc_activity_log {
    struct fc_replica *replica;
    struct fc_activity_mark mark;
    uint64_t now_us;
    struct fc_buf row; /* scratch space */
};

/* Packs `object` as `members` describes it, and stores it under `key`. */
enum fc_err fc_activity_row_write(struct fc_activity_log *log, struct fc_activity_key key,
                                  const struct fc_member *members, const void *object);
/* Reads the log's state. If there is no log yet, zeroes `*mark` and returns FC_E_MISSING. */
enum fc_err fc_activity_mark_read(struct fc_txn *txn, struct fc_activity_mark *mark);

/* Stores the log's state, if it has changed. */
enum fc_err fc_activity_mark_write(struct fc_activity_log *log);

/* The last activity logged for a key. */
struct fc_activity_last {
    struct fc_activity activity;
    bool shared; /* other participants have, or had, an entry with this key */
};

/* Reads a key's last activity, whose `key` points into `storage`. Fails like
 * fc_activity_row_read. */
enum fc_err fc_activity_last(struct fc_txn *txn, const struct fc_hash *key_hash,
                             struct fc_buf *storage, struct fc_activity_last *last);

/* Like fc_activity_each, but within the caller's transaction. */
enum fc_err fc_activity_each_in_txn(struct fc_txn *txn, const struct fc_activity_range *range,
                                    enum fc_err (*each)(void *ctx,
                                                        const struct fc_activity *activity),
                                    void *ctx);

/* The timestamp for the next activity. */
uint64_t fc_activity_next_us(const struct fc_activity_log *log);

/* Logs `next` with a unique timestamp. It replaces `before`, the key's last activity, unless that
 * is NULL. */
enum fc_err fc_activity_append(struct fc_activity_log *log, const struct fc_activity_last *next,
                               const struct fc_activity_last *before);

/* Sets `last->shared` and stores it, without logging a new activity. */
enum fc_err fc_activity_set_shared(struct fc_activity_log *log, struct fc_activity_last *last);

/* Expires at most `max` old deletions. */
enum fc_err fc_activity_expire(struct fc_activity_log *log, uint32_t max);

/* Adds up to `max` activities to the index by participant. Sets *more if others remain, as in a log
 * that an older release wrote. */
enum fc_err fc_activity_index_by_participant(struct fc_activity_log *log, uint64_t max, bool *more);

/* Makes the next activity start a new part and a new volume. */
void fc_activity_end_volume(struct fc_activity_log *log);

/* Deletes the parts and volumes that no longer contain any activity. */
enum fc_err fc_activity_prune(struct fc_activity_log *log);

/* -- received.c -------------------------------------------------------------------------------- */

/* Records the time of receipt for a batch of the governors' newly arrived records, and sets `*more`
 * if some remain. The caller keeps `*caught_up_us` between calls, and starts it at 0. The function
 * sets it to the current time whenever no record remains. */
enum fc_err fc_received_record_batch(struct fc_activity_log *log, uint64_t *caught_up_us,
                                     bool *more);

/* -- duplicates.c ------------------------------------------------------------------------------ */

/* If several participants publish the same key, the main log follows only one of their entries,
 * which "represents" the key. The other entries are duplicates, and have a separate log.
 *
 * This function logs a change of the duplicate that belongs to `participant`, if there was one.
 * `last` is the key's last activity in the main log, and only supplies the key. `shown` is the
 * participant's entry, or NULL if it is not visible. `existed` makes the function log a deletion
 * even if the duplicate was never logged, which is the case in a log that an older release
 * wrote. */
enum fc_err fc_duplicate_log_change(struct fc_activity_log *log, const struct fc_activity *last,
                                    const struct fc_hash *participant, const struct fc_entry *shown,
                                    bool existed);

/* Stores an activity in the log of duplicates, without changing its timestamp. For example, this
 * preserves a deletion that another participant's entry is about to replace in the main log. */
enum fc_err fc_duplicate_put(struct fc_activity_log *log, const struct fc_activity *activity);

/* Removes an entry from the log of duplicates, if it is there. */
enum fc_err fc_duplicate_forget(struct fc_activity_log *log, const struct fc_activity *activity);

/* Records that the duplicate `successor` now represents a key instead of the entry `gone`. Adds the
 * deletion of `gone` to the log of duplicates, and removes `successor` from that log. */
enum fc_err fc_duplicate_promote(struct fc_activity_log *log, const struct fc_activity *gone,
                                 const struct fc_activity *successor);

/* Advances `*participant`, which starts as zero, to the next one that has a row for the key.
 * Returns FC_E_MISSING at the end. */
enum fc_err fc_duplicate_next_holder(struct fc_txn *txn, const struct fc_hash *key_hash,
                                     struct fc_hash *participant);

/* Reads the first activity after `after_us` from the log of duplicates. Its time is UINT64_MAX if
 * there is none, and its key points into `storage`. */
enum fc_err fc_duplicate_after(struct fc_txn *txn, uint64_t after_us, struct fc_buf *storage,
                               struct fc_activity *out);

/* Expires at most `max` activities of the log of duplicates that are more than a day old. */
enum fc_err fc_duplicate_expire(struct fc_activity_log *log, uint32_t max);

#endif
