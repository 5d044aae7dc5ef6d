/* Stores, expires and reads the activities. Each kind of row is identified by a letter (internal.h
 * lists them all). This file uses:
 *
 * - 'k': the last activity of an entry's key, stored under the key's hash
 * - 't': the index by time, whose values are such hashes
 * - 's': the index by participant and time, which activity_query.c fills
 * - 'd': the times of the deletions, so that the oldest can be expired
 * - 'p' and 'v': the start times of the parts and of the volumes
 * - 'm': the "mark", a single row with the log's counters and the writer's progress */
#include "store/derived/changelog/activity_log.h"

#include <string.h>

#include "store/derived/changelog/internal.h"
#include "store/kv/core/scan.h"
#include "store/util/field_table.h"

enum {
    PART_ACTIVITIES = 100,
    VOLUME_PARTS = 100,
    STEP_US = 10, /* minimum gap between activities: a hundred per millisecond */
};

#define DELETIONS_KEPT (1024u * 1024)
static constexpr uint64_t DELETION_KEPT_SECONDS = (uint64_t)365 * 24 * 3600;

/* -- rows -------------------------------------------------------------------------------------- */

struct fc_activity_key fc_activity_key(char kind, struct fc_span rest)
{
    struct fc_activity_key key = {.b = {'A', (uint8_t)kind},
                                  .len = FC_ACTIVITY_PREFIX_BYTES + rest.len};
    if (rest.len > 0)
        memcpy(key.b + FC_ACTIVITY_PREFIX_BYTES, rest.data, rest.len);
    return key;
}

struct fc_activity_key fc_activity_time_key(char kind, uint64_t time)
{
    uint8_t bytes[8];
    fc_put_be64(bytes, time);
    return fc_activity_key(kind, fc_span(bytes, sizeof bytes));
}

struct fc_activity_key fc_activity_participant_index_key(const struct fc_hash *participant,
                                                         uint64_t time)
{
    uint8_t bytes[sizeof participant->b + 8];
    memcpy(bytes, participant->b, sizeof participant->b);
    fc_put_be64(bytes + sizeof participant->b, time);
    return fc_activity_key('s', fc_span(bytes, sizeof bytes));
}

struct fc_activity_key fc_activity_pair_key(char kind, const struct fc_hash *first,
                                            const struct fc_hash *second)
{
    const struct fc_hash both[2] = {*first, *second};
    return fc_activity_key(kind, fc_span(both, sizeof both));
}

#define MARK(member, max) FC_MEMBER_OF(FC_MEMBER_UINT, struct fc_activity_mark, member, max)
static const struct fc_member mark_members[] = {MARK(epoch, UINT64_MAX),
                                                MARK(arrival, UINT64_MAX),
                                                MARK(last_us, UINT64_MAX),
                                                MARK(activities_in_part, UINT64_MAX),
                                                MARK(parts_in_volume, UINT64_MAX),
                                                MARK(deletions, UINT64_MAX),
                                                MARK(forgotten_us, UINT64_MAX),
                                                MARK(takedowns, UINT64_MAX),
                                                MARK(reviewed_ms, UINT64_MAX),
                                                MARK(needs_review, 1),
                                                MARK(needs_sweep, 1),
                                                {0}};

#define LAST(kind, member, max) FC_MEMBER_OF(kind, struct fc_activity_last, member, max)

static const struct fc_member last_members[] = {
    LAST(FC_MEMBER_UINT, activity.time_us, UINT64_MAX),
    LAST(FC_MEMBER_UINT, activity.kind, FC_ACTIVITY_DELETE),
    LAST(FC_MEMBER_FIXED, activity.participant, 0),
    LAST(FC_MEMBER_UINT, activity.version, UINT64_MAX),
    LAST(FC_MEMBER_BIN, activity.key, FC_KEY_BYTES_MAX),
    LAST(FC_MEMBER_UINT, shared, 1),
    {0}};

static enum fc_err put_row(struct fc_activity_log *log, struct fc_activity_key key,
                           struct fc_span value)
{
    return fc_kv_put(log->replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), value);
}

static enum fc_err delete_row(struct fc_activity_log *log, struct fc_activity_key key)
{
    enum fc_err err = fc_kv_del(log->replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&key));
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_activity_row_write(struct fc_activity_log *log, struct fc_activity_key key,
                                  const struct fc_member *members, const void *object)
{
    fc_buf_clear(&log->row);
    fc_fields_pack(&log->row, members, object);
    if (log->row.failed)
        return FC_E_NOMEM;
    return put_row(log, key, fc_buf_span(&log->row));
}

enum fc_err fc_activity_mark_read(struct fc_txn *txn, struct fc_activity_mark *mark)
{
    struct fc_activity_key key = fc_activity_key('m', (struct fc_span){});
    struct fc_unpack in;
    struct fc_span row;
    *mark = (struct fc_activity_mark){};
    enum fc_err err = fc_kv_get(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), &row);
    if (err != FC_OK)
        return err;
    fc_unpack_init(&in, row);
    fc_fields_unpack(&in, mark_members, mark);
    return fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
}

enum fc_err fc_activity_mark_write(struct fc_activity_log *log)
{
    struct fc_activity_key key = fc_activity_key('m', (struct fc_span){});
    struct fc_span stored;
    fc_buf_clear(&log->row);
    fc_fields_pack(&log->row, mark_members, &log->mark);
    if (log->row.failed)
        return FC_E_NOMEM;
    enum fc_err err =
        fc_kv_get(log->replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), &stored);
    if (err == FC_OK && fc_span_eq(stored, fc_buf_span(&log->row)))
        return FC_OK;
    if (err == FC_OK || err == FC_E_MISSING)
        return put_row(log, key, fc_buf_span(&log->row));
    return err;
}

enum fc_err fc_activity_row_read(struct fc_txn *txn, struct fc_activity_key key,
                                 const struct fc_member *members, struct fc_buf *storage,
                                 void *object)
{
    struct fc_span row;
    struct fc_unpack in;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), &row);
    if (err != FC_OK)
        return err;
    fc_buf_clear(storage);
    fc_buf_append(storage, row.data, row.len);
    if (storage->failed)
        return FC_E_NOMEM;
    fc_unpack_init(&in, fc_buf_span(storage));
    fc_fields_unpack(&in, members, object);
    return fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
}

enum fc_err fc_activity_last(struct fc_txn *txn, const struct fc_hash *key_hash,
                             struct fc_buf *storage, struct fc_activity_last *last)
{
    struct fc_activity_key key = fc_activity_key('k', fc_span(key_hash->b, sizeof key_hash->b));
    *last = (struct fc_activity_last){.activity.key_hash = *key_hash};
    return fc_activity_row_read(txn, key, last_members, storage, last);
}

static enum fc_err save_last_activity(struct fc_activity_log *log,
                                      const struct fc_activity_last *last)
{
    const struct fc_hash *key_hash = &last->activity.key_hash;
    return fc_activity_row_write(
        log, fc_activity_key('k', fc_span(key_hash->b, sizeof key_hash->b)), last_members, last);
}

/* -- appending --------------------------------------------------------------------------------- */

/* Marks the last part and the last volume as full, so that start_part_if_full starts new ones. */
void fc_activity_end_volume(struct fc_activity_log *log)
{
    log->mark.activities_in_part = PART_ACTIVITIES;
    log->mark.parts_in_volume = VOLUME_PARTS;
}

/* Starts a new part if there is none or the last one is full, and a new volume by the same rule.
 * Parts start on a millisecond boundary, for clients with no finer resolution, so a full part
 * continues until the next boundary. */
static enum fc_err start_part_if_full(struct fc_activity_log *log, uint64_t time_us)
{
    struct fc_activity_mark *mark = &log->mark;
    bool first = mark->last_us == 0;
    uint64_t from_ms = time_us / 1000;
    if (!first && (mark->activities_in_part < PART_ACTIVITIES || from_ms == mark->last_us / 1000))
        return FC_OK;

    enum fc_err err = FC_OK;
    if (first || mark->parts_in_volume >= VOLUME_PARTS) {
        err = put_row(log, fc_activity_time_key('v', from_ms), fc_span("", 0));
        mark->parts_in_volume = 0;
    }
    mark->parts_in_volume++;
    mark->activities_in_part = 0;
    if (err != FC_OK)
        return err;
    return put_row(log, fc_activity_time_key('p', from_ms), fc_span("", 0));
}

/* Removes an activity from the indexes by time, by participant and of deletions. */
static enum fc_err unindex_activity(struct fc_activity_log *log, const struct fc_activity *activity)
{
    enum fc_err err = delete_row(log, fc_activity_time_key('t', activity->time_us));
    if (err == FC_OK)
        err = delete_row(
            log, fc_activity_participant_index_key(&activity->participant, activity->time_us));
    if (err != FC_OK || activity->kind != FC_ACTIVITY_DELETE)
        return err;
    if (log->mark.deletions > 0)
        log->mark.deletions--;
    return delete_row(log, fc_activity_time_key('d', activity->time_us));
}

uint64_t fc_activity_next_us(const struct fc_activity_log *log)
{
    uint64_t earliest_us = log->mark.last_us + STEP_US;
    return log->now_us > earliest_us ? log->now_us : earliest_us;
}

enum fc_err fc_activity_append(struct fc_activity_log *log, const struct fc_activity_last *next,
                               const struct fc_activity_last *before)
{
    struct fc_activity_last last = *next;
    last.activity.time_us = fc_activity_next_us(log);
    enum fc_err err = before ? unindex_activity(log, &before->activity) : FC_OK;
    if (err == FC_OK)
        err = start_part_if_full(log, last.activity.time_us);

    log->mark.last_us = last.activity.time_us;
    log->mark.activities_in_part++;
    if (err == FC_OK)
        err = put_row(log, fc_activity_time_key('t', last.activity.time_us),
                      fc_span(last.activity.key_hash.b, sizeof last.activity.key_hash.b));
    if (err == FC_OK && last.activity.kind == FC_ACTIVITY_DELETE) {
        log->mark.deletions++;
        err = put_row(log, fc_activity_time_key('d', last.activity.time_us), fc_span("", 0));
    }
    if (err != FC_OK)
        return err;
    return save_last_activity(log, &last);
}

enum fc_err fc_activity_set_shared(struct fc_activity_log *log, struct fc_activity_last *last)
{
    last->shared = true;
    return save_last_activity(log, last);
}

/* -- expiry ------------------------------------------------------------------------------------ */

/* Removes all rows of the deletion that was logged at `time_us`. The index by time gives its key
 * hash, and the key's row gives its participant. If one of these rows is missing or damaged, the
 * rows that can still be found are removed. */
static enum fc_err expire_deletion(struct fc_activity_log *log, uint64_t time_us)
{
    struct fc_activity_key key = fc_activity_time_key('t', time_us);
    struct fc_activity activity = {.time_us = time_us, .kind = FC_ACTIVITY_DELETE};
    struct fc_span value;
    enum fc_err err =
        fc_kv_get(log->replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), &value);
    if (err == FC_OK && value.len == sizeof activity.key_hash.b) {
        struct fc_activity_last last;
        memcpy(activity.key_hash.b, value.data, value.len);
        if (fc_activity_last(log->replica->txn, &activity.key_hash, &log->row, &last) == FC_OK)
            activity.participant = last.activity.participant;
        err = delete_row(log, fc_activity_key('k', fc_span(activity.key_hash.b, value.len)));
    }
    if (err == FC_OK || err == FC_E_MISSING)
        return unindex_activity(log, &activity);
    return err;
}

/* Drops the oldest deletions while they are too old, or there are too many. */
enum fc_err fc_activity_expire(struct fc_activity_log *log, uint32_t max)
{
    struct fc_activity_key prefix = fc_activity_key('d', (struct fc_span){});
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < max && err == FC_OK; i++) {
        struct fc_kv_scan scan =
            fc_kv_scan(log->replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&prefix));
        bool found =
            fc_kv_scan_next(&scan) && scan.key.len == FC_ACTIVITY_PREFIX_BYTES + sizeof(uint64_t);
        uint64_t time_us = found ? fc_get_be64(scan.key.data + FC_ACTIVITY_PREFIX_BYTES) : 0;
        err = fc_kv_scan_end(&scan);

        bool expired = time_us + DELETION_KEPT_SECONDS * 1000000 < log->now_us;
        if (err != FC_OK || !found || (!expired && log->mark.deletions <= DELETIONS_KEPT))
            break;
        if (!expired)
            log->mark.forgotten_us = time_us;
        err = expire_deletion(log, time_us);
    }
    return err;
}

enum fc_err fc_activity_deletions_kept(struct fc_replica *replica, uint64_t now_us,
                                       uint64_t *seconds)
{
    struct fc_activity_mark mark;
    struct fc_replica_read read;
    *seconds = DELETION_KEPT_SECONDS;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_activity_mark_read(read.txn, &mark);
    fc_replica_read_end(&read);

    /* All deletions since the last one that was dropped early are still there. */
    uint64_t since_us = now_us > mark.forgotten_us ? now_us - mark.forgotten_us : 0;
    if (err == FC_OK && since_us / 1000000 < *seconds)
        *seconds = since_us / 1000000;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* -- reading ----------------------------------------------------------------------------------- */

enum fc_err fc_activity_each_in_txn(struct fc_txn *txn, const struct fc_activity_range *range,
                                    enum fc_err (*each)(void *ctx,
                                                        const struct fc_activity *activity),
                                    void *ctx)
{
    struct fc_activity_key from = fc_activity_time_key('t', range->from_ms * 1000);
    struct fc_activity_last last;
    struct fc_buf storage = {};
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_LOCAL, fc_activity_key_span(&from), FC_ACTIVITY_PREFIX_BYTES);
    while (fc_kv_scan_next(&scan) &&
           fc_get_be64(scan.key.data + FC_ACTIVITY_PREFIX_BYTES) / 1000 < range->to_ms) {
        struct fc_hash key_hash;
        if (scan.value.len != sizeof key_hash.b)
            continue;
        memcpy(key_hash.b, scan.value.data, sizeof key_hash.b);
        scan.err = fc_activity_last(txn, &key_hash, &storage, &last);
        if (scan.err == FC_OK)
            scan.err = each(ctx, &last.activity);
        else if (scan.err == FC_E_MISSING || scan.err == FC_E_CORRUPT)
            scan.err = FC_OK; /* a damaged row must not hide the others */
    }
    fc_buf_finish(&storage);
    return fc_kv_scan_end(&scan);
}

enum fc_err fc_activity_each(struct fc_replica *replica, const struct fc_activity_range *range,
                             enum fc_err (*each)(void *ctx, const struct fc_activity *activity),
                             void *ctx)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_activity_each_in_txn(read.txn, range, each, ctx);
    fc_replica_read_end(&read);
    return err;
}
