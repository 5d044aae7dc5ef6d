/* The log of duplicates. If several participants publish the same key, the main log follows only
 * one of their entries. The changes (activities) of the others are logged here, and only
 * fc_activity_tail shows them. There are two kinds of rows, whose keys start with 'A' like all of
 * the changelog's:
 *
 * - A 'D' row maps a key's hash and a participant to the last activity of that entry. It expires
 *   after a day if the activity is a deletion.
 * - A 'T' row, or time row, maps an activity's time to the key's hash and the participant. It
 *   always expires after a day. */
#include "store/derived/changelog/internal.h"

#include <string.h>

#include "store/kv/core/scan.h"
#include "store/util/field_table.h"

static constexpr uint64_t EXPIRY_US = (uint64_t)24 * 3600 * 1000000;

enum {
    HASH_BYTES = sizeof(struct fc_hash),
    PAIR_BYTES = 2 * HASH_BYTES,
    PARTICIPANT_AT = FC_ACTIVITY_PREFIX_BYTES + HASH_BYTES, /* in the key of a 'D' row */
};

#define FIELD(kind, member, max) FC_MEMBER_OF(kind, struct fc_activity, member, max)
static const struct fc_member fields[] = {FIELD(FC_MEMBER_UINT, time_us, UINT64_MAX),
                                          FIELD(FC_MEMBER_UINT, kind, FC_ACTIVITY_DELETE),
                                          FIELD(FC_MEMBER_UINT, version, UINT64_MAX),
                                          FIELD(FC_MEMBER_BIN, key, FC_KEY_BYTES_MAX),
                                          {0}};

static struct fc_activity_key row_key(const struct fc_activity *activity)
{
    return fc_activity_pair_key('D', &activity->key_hash, &activity->participant);
}

/* Fills in an activity whose participant and key hash are set. Returns FC_E_MISSING if its row is
 * absent or damaged. */
static enum fc_err load_activity(struct fc_txn *txn, struct fc_buf *storage,
                                 struct fc_activity *activity)
{
    enum fc_err err = fc_activity_row_read(txn, row_key(activity), fields, storage, activity);
    return err == FC_E_CORRUPT ? FC_E_MISSING : err;
}

/* Writes the activity's 'D' and 'T' rows. If it replaces an earlier activity, the earlier 'T' row
 * stays until it expires, and readers skip it. */
enum fc_err fc_duplicate_put(struct fc_activity_log *log, const struct fc_activity *activity)
{
    const struct fc_activity_key key = row_key(activity);
    const struct fc_activity_key time = fc_activity_time_key('T', activity->time_us);
    struct fc_txn *txn = log->replica->txn;
    enum fc_err err = fc_activity_row_write(log, key, fields, activity);
    if (err == FC_OK)
        err = fc_kv_put(txn, FC_TABLE_LOCAL, fc_activity_key_span(&time),
                        fc_span(key.b + FC_ACTIVITY_PREFIX_BYTES, PAIR_BYTES));
    return err;
}

/* Compares a participant's entry with its 'D' row, and logs the difference. `shown` is the entry,
 * or NULL if it is not visible. `last` only supplies the key. If `existed` is set, a deletion is
 * logged even if there is no row. */
enum fc_err fc_duplicate_log_change(struct fc_activity_log *log, const struct fc_activity *last,
                                    const struct fc_hash *participant, const struct fc_entry *shown,
                                    bool existed)
{
    struct fc_activity next = {.participant = *participant, .key_hash = last->key_hash};
    enum fc_err err = load_activity(log->replica->txn, &log->row, &next);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;

    const bool was_shown = err == FC_OK && next.kind != FC_ACTIVITY_DELETE;
    if (shown) {
        if (was_shown && next.version == shown->version)
            return FC_OK;
        next.kind = was_shown ? FC_ACTIVITY_UPDATE : FC_ACTIVITY_CREATE;
        next.version = shown->version;
    } else {
        const bool existed_unlogged = existed && err == FC_E_MISSING;
        if (!was_shown && !existed_unlogged)
            return FC_OK;
        next.kind = FC_ACTIVITY_DELETE;
        next.version = 0;
    }
    next.key = last->key;
    /* Both logs draw their timestamps from one sequence, so that they can be merged. */
    next.time_us = log->mark.last_us = fc_activity_next_us(log);
    return fc_duplicate_put(log, &next);
}

enum fc_err fc_duplicate_forget(struct fc_activity_log *log, const struct fc_activity *activity)
{
    const struct fc_activity_key key = row_key(activity);
    const enum fc_err err =
        fc_kv_del(log->replica->txn, FC_TABLE_LOCAL, fc_activity_key_span(&key));
    return err == FC_E_MISSING ? FC_OK : err;
}

/* The duplicate `successor` replaces the entry `gone` in the main log. It therefore loses its row
 * here, and the deletion of `gone` is logged here. */
enum fc_err fc_duplicate_promote(struct fc_activity_log *log, const struct fc_activity *gone,
                                 const struct fc_activity *successor)
{
    struct fc_activity deletion = *gone;
    deletion.kind = FC_ACTIVITY_DELETE;
    deletion.time_us = log->mark.last_us = fc_activity_next_us(log);
    const enum fc_err err = fc_duplicate_forget(log, successor);
    if (err != FC_OK)
        return err;
    return fc_duplicate_put(log, &deletion);
}

/* Advances `*participant` to the next one that has a 'D' row for the key. Returns FC_E_MISSING at
 * the end. */
enum fc_err fc_duplicate_next_holder(struct fc_txn *txn, const struct fc_hash *key_hash,
                                     struct fc_hash *participant)
{
    const struct fc_activity_key key =
        row_key(&(struct fc_activity){.key_hash = *key_hash, .participant = *participant});
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key), PARTICIPANT_AT);
    bool found = fc_kv_scan_next(&scan);
    if (found && fc_span_eq(scan.key, fc_activity_key_span(&key)))
        found = fc_kv_scan_next(&scan);
    found = found && scan.key.len == key.len;
    if (found)
        memcpy(participant->b, scan.key.data + PARTICIPANT_AT, HASH_BYTES);
    enum fc_err err = fc_kv_scan_end(&scan);
    return err == FC_OK && !found ? FC_E_MISSING : err;
}

/* Finds the first 'T' row after `*time_us`, and sets `*time_us` to that row's time, or to
 * UINT64_MAX at the end. Then reads into `activity` the 'D' row that it points to.
 *
 * The 'T' row is outdated if `activity->time_us` differs from `*time_us`. Either a newer activity
 * has replaced the 'D' row, or that row is gone, in which case the activity's time is
 * UINT64_MAX. */
static enum fc_err read_next_time_row(struct fc_txn *txn, uint64_t *time_us, struct fc_buf *storage,
                                      struct fc_activity *activity)
{
    const struct fc_activity_key from = fc_activity_time_key('T', *time_us + 1);
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn, FC_TABLE_LOCAL, fc_activity_key_span(&from), FC_ACTIVITY_PREFIX_BYTES);
    const bool found = fc_kv_scan_next(&scan) && scan.key.len == from.len;
    *activity = (struct fc_activity){.time_us = UINT64_MAX};
    *time_us = found ? fc_get_be64(scan.key.data + FC_ACTIVITY_PREFIX_BYTES) : UINT64_MAX;
    if (found && scan.value.len == PAIR_BYTES) {
        memcpy(activity->key_hash.b, scan.value.data, HASH_BYTES);
        memcpy(activity->participant.b, scan.value.data + HASH_BYTES, HASH_BYTES);
    }
    enum fc_err err = fc_kv_scan_end(&scan);
    if (err == FC_OK && found)
        err = load_activity(txn, storage, activity);
    if (err == FC_E_MISSING)
        activity->time_us = UINT64_MAX;
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_duplicate_after(struct fc_txn *txn, uint64_t after_us, struct fc_buf *storage,
                               struct fc_activity *out)
{
    enum fc_err err;
    /* Skip outdated time rows. At the end both times are UINT64_MAX, which also ends the loop. */
    do {
        err = read_next_time_row(txn, &after_us, storage, out);
    } while (err == FC_OK && out->time_us != after_us);
    return err;
}

enum fc_err fc_duplicate_expire(struct fc_activity_log *log, uint32_t max)
{
    struct fc_txn *txn = log->replica->txn;
    uint64_t time_us = 0;
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < max && err == FC_OK; i++) {
        struct fc_activity activity;
        err = read_next_time_row(txn, &time_us, &log->row, &activity);
        if (err != FC_OK || time_us >= log->now_us || log->now_us - time_us < EXPIRY_US)
            break;
        const struct fc_activity_key key = row_key(&activity);
        const struct fc_activity_key time = fc_activity_time_key('T', time_us);
        err = fc_kv_del(txn, FC_TABLE_LOCAL, fc_activity_key_span(&time));
        /* An entry that still exists keeps its 'D' row, with which its next change is compared. */
        if (err == FC_OK && activity.time_us == time_us && activity.kind == FC_ACTIVITY_DELETE)
            err = fc_kv_del(txn, FC_TABLE_LOCAL, fc_activity_key_span(&key));
    }
    return err;
}
