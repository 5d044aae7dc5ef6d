/* The queries read one of two indexes: the index by time (rows of kind 't'), or the index by
 * participant and time. The keys of both end in the activity's time, as 8 bytes. Their values are
 * the key hash under which the activity is stored.
 *
 * This file also builds the index by participant, from the index by time. The single row of kind
 * 'i' says how far it has got. The log's "mark" holds its counters and the time of its newest
 * activity (`last_us`). */
#include "store/derived/changelog/activity_query.h"

#include "store/derived/changelog/internal.h"
#include "store/kv/core/scan.h"

/* The time up to which the index by participant is complete. */
static enum fc_err read_indexed_time(struct fc_txn *txn, uint64_t *time_us)
{
    struct fc_activity_key key = fc_activity_key('i', (struct fc_span){});
    struct fc_span value;
    enum fc_err err = fc_kv_get(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), &value);
    *time_us = err == FC_OK && value.len == 8 ? fc_get_be64(value.data) : 0;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Reads the activity that a row of the index by time or by participant points to. Returns
 * FC_E_MISSING if the row is damaged, or an older release has replaced the activity without
 * updating the index. */
static enum fc_err resolve_index_row(struct fc_txn *txn, struct fc_span value, uint64_t time_us,
                                     struct fc_buf *storage, struct fc_activity_last *last)
{
    struct fc_hash key_hash;
    if (value.len != sizeof key_hash.b)
        return FC_E_MISSING;
    memcpy(key_hash.b, value.data, value.len);
    enum fc_err err = fc_activity_last(txn, &key_hash, storage, last);
    bool stale = err == FC_OK && last->activity.time_us != time_us;
    return stale || err == FC_E_CORRUPT ? FC_E_MISSING : err;
}

/* The keys of both indexes end in the activity's time. */
static uint64_t time_of(const struct fc_kv_scan *scan)
{
    return fc_get_be64(scan->key.data + scan->key.len - 8);
}

enum fc_err fc_activity_index_by_participant(struct fc_activity_log *log, uint64_t max, bool *more)
{
    struct fc_txn *txn = log->replica->txn;
    uint64_t time_us;
    enum fc_err err = read_indexed_time(txn, &time_us);
    if (err != FC_OK || time_us >= log->mark.last_us)
        return err;

    struct fc_activity_key from = fc_activity_time_key('t', time_us + 1);
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_LOCAL, fc_activity_key_span(&from), FC_ACTIVITY_PREFIX_BYTES);
    for (uint64_t i = 0; i < max && fc_kv_scan_next(&scan); i++) {
        struct fc_activity_last last;
        time_us = time_of(&scan);
        err = resolve_index_row(txn, scan.value, time_us, &log->row, &last);
        if (err == FC_OK) {
            const struct fc_hash *key_hash = &last.activity.key_hash;
            struct fc_activity_key key =
                fc_activity_participant_index_key(&last.activity.participant, time_us);
            err = fc_kv_put(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key),
                            fc_span(key_hash->b, sizeof key_hash->b));
        }
        scan.err = err == FC_E_MISSING ? FC_OK : err;
    }
    if (scan.through) /* the scan reached the end */
        time_us = log->mark.last_us;
    if (time_us < log->mark.last_us)
        *more = true;
    err = fc_kv_scan_end(&scan);

    struct fc_activity_key key = fc_activity_key('i', (struct fc_span){});
    uint8_t value[8];
    fc_put_be64(value, time_us);
    if (err != FC_OK)
        return err;
    return fc_kv_put(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), fc_span(value, sizeof value));
}

static enum fc_err check_index_complete(struct fc_txn *txn)
{
    struct fc_activity_mark mark;
    uint64_t indexed_us;
    enum fc_err err = fc_activity_mark_read(txn, &mark);
    if (err == FC_OK || err == FC_E_MISSING)
        err = read_indexed_time(txn, &indexed_us);
    return err == FC_OK && indexed_us < mark.last_us ? FC_E_GAP : err;
}

/* Visits up to `*left` rows, and subtracts their number. If `each` is NULL, it only counts them. */
static enum fc_err scan_selection(
    struct fc_replica *replica, const struct fc_activity_selection *selection,
    enum fc_err (*each)(void *ctx, const struct fc_activity *activity), void *ctx, uint64_t *left)
{
    struct fc_replica_read read;
    struct fc_buf storage = {};
    struct fc_activity_key from =
        selection->participant
            ? fc_activity_participant_index_key(selection->participant, selection->from_us)
            : fc_activity_time_key('t', selection->from_us);
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;

    /* The scan covers the keys that differ from `from` only in the time. Setting `scan.err` stops
     * it, and fc_kv_scan_end returns that error. */
    struct fc_kv_scan scan =
        fc_kv_scan_from(read.txn, FC_TABLE_LOCAL, fc_activity_key_span(&from), from.len - 8);
    scan.err = selection->participant ? check_index_complete(read.txn) : FC_OK;
    for (; *left > 0 && fc_kv_scan_next(&scan) && time_of(&scan) < selection->to_us; --*left) {
        struct fc_activity_last last;
        if (!each)
            continue;
        err = resolve_index_row(read.txn, scan.value, time_of(&scan), &storage, &last);
        if (err == FC_OK)
            scan.err = each(ctx, &last.activity);
        else if (err != FC_E_MISSING)
            scan.err = err;
    }
    err = fc_kv_scan_end(&scan);
    fc_buf_finish(&storage);
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_activity_select(struct fc_replica *replica,
                               const struct fc_activity_selection *selection,
                               enum fc_err (*each)(void *ctx, const struct fc_activity *activity),
                               void *ctx)
{
    uint64_t left = UINT64_MAX;
    return scan_selection(replica, selection, each, ctx, &left);
}

enum fc_err fc_activity_count(struct fc_replica *replica,
                              const struct fc_activity_selection *selection, uint64_t limit,
                              uint64_t *count)
{
    uint64_t left = limit;
    enum fc_err err = scan_selection(replica, selection, nullptr, nullptr, &left);
    *count = limit - left;
    return err;
}

enum fc_err fc_activity_find(struct fc_replica *replica, const struct fc_hash *key_hash,
                             struct fc_buf *storage, struct fc_activity *activity)
{
    struct fc_replica_read read;
    struct fc_activity_last last;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_activity_last(read.txn, key_hash, storage, &last);
    if (err == FC_OK)
        *activity = last.activity;
    fc_replica_read_end(&read);
    return err;
}

enum fc_err fc_activity_summarise(struct fc_replica *replica, struct fc_activity_summary *summary)
{
    struct fc_replica_read read;
    struct fc_activity_mark mark;
    struct fc_activity_key from = fc_activity_time_key('t', 0);
    *summary = (struct fc_activity_summary){};
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;
    err = fc_activity_mark_read(read.txn, &mark);
    if (err == FC_OK) {
        struct fc_kv_scan scan = fc_kv_scan_from(
            read.txn, FC_TABLE_LOCAL, fc_activity_key_span(&from), FC_ACTIVITY_PREFIX_BYTES);
        summary->first_us = fc_kv_scan_next(&scan) ? time_of(&scan) : mark.last_us;
        summary->last_us = mark.last_us;
        summary->deletions = mark.deletions;
        err = fc_kv_scan_end(&scan);
    }
    fc_replica_read_end(&read);
    return err == FC_E_MISSING ? FC_OK : err;
}
