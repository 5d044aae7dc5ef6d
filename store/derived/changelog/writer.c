/* The writer compares each entry with the last activity that is logged for its key, and logs the
 * difference. It finds the entries to compare in three ways, in this order of priority:
 *
 * - It follows the arrivals, the replica's log of accepted records, and reads each changed feed
 *   from the version that it read last.
 * - A review checks all feeds, for changes that had no arrival.
 * - A sweep checks all logged keys, for entries that disappeared without a deletion, and for
 *   duplicates that have gained precedence.
 *
 * The log has one activity per key. If several participants publish a key, the entry with
 * precedence (precedence.h) represents it, the key is marked as shared, and the other entries are
 * duplicates (duplicates.c). When another entry comes to represent the key, clients see an update.
 *
 * A "part" in this file is an entry that holds a piece of a large main entry
 * (store/core/record/part.h). internal.h lists the rows, such as 'w' and 'k'. */
#include "store/derived/changelog/writer.h"

#include <assert.h>
#include <string.h>

#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/derived/changelog/internal.h"
#include "store/derived/changelog/precedence.h"
#include "store/kv/core/scan.h"

enum {
    EXPIRE_MAX = 256,  /* old activities deleted per batch */
    AWAITED_MAX = 256, /* entries with missing content rechecked per batch */
    REVIEW_MS = 24 * 3600 * 1000,
};

/* The state of one batch. */
struct writer {
    /* `log.mark` is the state that is stored between batches, while `position` is only kept in
     * memory. */
    struct fc_activity_log log;
    struct fc_changelog_position *position;
    struct fc_buf entry_buf;    /* backs the current entry */
    struct fc_buf activity_buf; /* backs its key's last activity */
    uint32_t budget;            /* entries left to examine */
};

static void spend_budget(struct writer *writer)
{
    if (writer->budget > 0)
        writer->budget--;
}

static struct fc_txn *txn(const struct writer *writer)
{
    return writer->log.replica->txn;
}

/* -- one entry --------------------------------------------------------------------------------- */

enum visibility {
    GONE,
    CONTENT_PENDING, /* its content has not arrived yet */
    WITHHELD,        /* by a takedown, which may be lifted */
    SHOWN,
};

/* Classifies an entry. One that is restricted, hidden, or neither active nor deprecated counts as
 * gone, because clients of the log must not see it. */
static enum visibility visibility_of(const struct writer *writer, const struct fc_hash *participant,
                                     const struct fc_entry *entry)
{
    if ((entry->status != FC_STATUS_ACTIVE && entry->status != FC_STATUS_DEPRECATED) ||
        fc_replica_hidden(writer->log.replica, participant, entry->version) ||
        fc_restricted_is(entry->key))
        return GONE;
    if (entry->state == FC_CONTENT_PRESENT)
        return SHOWN;
    return entry->state == FC_CONTENT_MISSING ? CONTENT_PENDING : WITHHELD;
}

/* The search for another participant's entry to represent a key. */
struct successor {
    struct writer *writer;
    struct fc_hash removed_from; /* whose entry was removed */
    struct fc_activity_last *next;
};

/* Called for each participant that has an entry with the key, in order of precedence. At the first
 * other participant whose entry is shown, turns `successor->next` into an update to that entry, and
 * stops the iteration with FC_E_AGAIN. */
static enum fc_err find_successor(void *ctx, const struct fc_hash *participant,
                                  const struct fc_entry *entry)
{
    struct successor *successor = ctx;
    if (fc_hash_eq(participant, &successor->removed_from) ||
        visibility_of(successor->writer, participant, entry) != SHOWN)
        return FC_OK;
    successor->next->activity.kind = FC_ACTIVITY_UPDATE;
    successor->next->activity.participant = *participant;
    successor->next->activity.version = entry->version;
    return FC_E_AGAIN;
}

/* Logs that the entry which represented a key is gone. `before` is the key's last activity. If
 * another participant has a visible entry with that key, the log gets an update to that entry.
 * Otherwise it gets a deletion. */
static enum fc_err log_removal(struct writer *writer, const struct fc_activity_last *before)
{
    struct fc_activity_last next = *before;
    struct successor successor = {writer, before->activity.participant, &next};
    next.activity.kind = FC_ACTIVITY_DELETE;
    enum fc_err err = FC_OK;
    if (before->shared)
        err = fc_precedence_holders(writer->log.replica, &before->activity.key_hash, find_successor,
                                    &successor);
    /* If there is a successor, find_successor has turned the deletion into an update. */
    next.shared = next.activity.kind != FC_ACTIVITY_DELETE;
    if (next.shared)
        err = fc_duplicate_promote(&writer->log, &before->activity, &next.activity);
    else if (err == FC_OK && before->shared)
        err = fc_duplicate_forget(&writer->log, &before->activity);
    if (err == FC_OK || err == FC_E_AGAIN)
        return fc_activity_append(&writer->log, &next, before);
    return err;
}

/* Whether `participant`'s entry has precedence over the one in the key's last activity. */
static bool precedes(const struct writer *writer, const struct fc_hash *participant,
                     const struct fc_activity *last)
{
    const struct fc_ledger *ledger = fc_replica_ledger(writer->log.replica);
    const struct fc_precedence duplicate = fc_precedence_of(ledger, participant, last->key);
    const struct fc_precedence holder = fc_precedence_of(ledger, &last->participant, last->key);
    return fc_precedence_compare(&duplicate, &holder) < 0;
}

/* Logs a visible entry as created or updated. `before` is the key's last activity, or NULL. */
static enum fc_err log_shown(struct writer *writer, const struct fc_hash *participant,
                             const struct fc_entry *entry, struct fc_activity_last *before)
{
    struct fc_activity_last next = {.activity = {.kind = FC_ACTIVITY_CREATE,
                                                 .participant = *participant,
                                                 .key_hash = entry->key_hash,
                                                 .version = entry->version,
                                                 .key = entry->key}};
    if (!before || before->activity.kind == FC_ACTIVITY_DELETE)
        return fc_activity_append(&writer->log, &next, before);

    next.activity.kind = FC_ACTIVITY_UPDATE;
    if (fc_hash_eq(&before->activity.participant, participant)) {
        if (before->activity.version == entry->version)
            return FC_OK;
        next.shared = before->shared;
        return fc_activity_append(&writer->log, &next, before);
    }
    if (!precedes(writer, participant, &before->activity))
        return before->shared ? FC_OK : fc_activity_set_shared(&writer->log, before);

    /* The entry that is replaced has not changed, so it becomes a duplicate with its old time. The
     * new one keeps its row among the duplicates, which tells subscribers that it was added. */
    next.shared = true;
    const enum fc_err err = fc_duplicate_put(&writer->log, &before->activity);
    if (err != FC_OK)
        return err;
    return fc_activity_append(&writer->log, &next, before);
}

/* Adds the entry to the 'w' rows, which recheck_awaited polls until its content is available. */
static enum fc_err await_content(const struct writer *writer, const struct fc_hash *participant,
                                 const struct fc_hash *key_hash)
{
    struct fc_activity_key key = fc_activity_pair_key('w', participant, key_hash);
    return fc_kv_put(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&key), fc_span("", 0));
}

/* Loads the current entry into `entry_buf`. Returns FC_E_MISSING or FC_E_CORRUPT if it is absent or
 * damaged. */
static enum fc_err load_entry(struct writer *writer, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, struct fc_entry *entry)
{
    struct fc_replica_row row;
    /* Read the row of the participant's feed. A hidden feed counts as missing. */
    enum fc_err err = fc_replica_row_seen(writer->log.replica, participant, &row);
    fc_buf_clear(&writer->entry_buf);
    if (err != FC_OK)
        return err;
    return fc_entry_get(txn(writer), row.feed.generation, key_hash, &writer->entry_buf, entry);
}

/* A part has arrived or is withheld: logs an update of its main entry, if that is logged and shown.
 * The part's spans are invalid afterwards. */
static enum fc_err log_main_entry_update(struct writer *writer, const struct fc_hash *participant,
                                         const struct fc_entry *part)
{
    struct fc_hash main_key_hash = fc_key_hash(fc_part_whole(part->key));
    struct fc_activity_last before, next;
    struct fc_entry entry;
    enum fc_err err = load_entry(writer, participant, &main_key_hash, &entry);
    if (err == FC_OK && visibility_of(writer, participant, &entry) != SHOWN)
        return FC_OK;
    if (err == FC_OK)
        err = fc_activity_last(txn(writer), &main_key_hash, &writer->activity_buf, &before);
    if (err != FC_OK || before.activity.kind == FC_ACTIVITY_DELETE ||
        !fc_hash_eq(&before.activity.participant, participant))
        return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
    next = before;
    next.activity.kind = FC_ACTIVITY_UPDATE;
    return fc_activity_append(&writer->log, &next, &before);
}

/* Logs a change of a part. Parts have no activities of their own, so the change appears as an
 * update of their main entry.
 *
 * A part whose content is pending gets an empty 'w' row, and recheck_awaited logs the update when
 * the content arrives. For a part that is taken down, the update is logged here. Its 'w' row then
 * gets the value "w", so that later sweeps do not log the same takedown again. */
static enum fc_err log_part_change(struct writer *writer, const struct fc_hash *participant,
                                   const struct fc_entry *part)
{
    enum visibility visibility = visibility_of(writer, participant, part);
    if (visibility == CONTENT_PENDING)
        return await_content(writer, participant, &part->key_hash);
    if (visibility != WITHHELD)
        return FC_OK;

    struct fc_activity_key key = fc_activity_pair_key('w', participant, &part->key_hash);
    struct fc_span logged;
    enum fc_err err = fc_kv_get(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&key), &logged);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    if (err == FC_OK && logged.len > 0)
        return FC_OK;
    err = fc_kv_put(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&key), fc_span_str("w"));
    if (err != FC_OK)
        return err;
    return log_main_entry_update(writer, participant, part);
}

/* Updates the log of duplicates, if the key's last activity (`before`) is another participant's. */
static enum fc_err log_duplicate_change(struct writer *writer, const struct fc_hash *participant,
                                        const struct fc_entry *entry, enum visibility visibility,
                                        const struct fc_activity_last *before)
{
    if (visibility == CONTENT_PENDING || fc_hash_eq(&before->activity.participant, participant))
        return FC_OK;
    /* This entry is about to replace the other participant's deletion in the main log. Keep that
     * deletion among the duplicates. */
    if (visibility == SHOWN && before->activity.kind == FC_ACTIVITY_DELETE)
        return fc_duplicate_put(&writer->log, &before->activity);
    /* If the key was shared and the entry no longer exists, log its deletion even if an older
     * release never logged the duplicate. */
    return fc_duplicate_log_change(&writer->log, &before->activity, participant,
                                   visibility == SHOWN ? entry : nullptr, before->shared && !entry);
}

/* Compares a participant's entry with the last activity logged for its key, and logs the
 * difference. `entry` is NULL if it does not exist. */
static enum fc_err log_change(struct writer *writer, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, const struct fc_entry *entry)
{
    struct fc_activity_last before;
    spend_budget(writer);
    if (entry && fc_part_is(entry->key))
        return log_part_change(writer, participant, entry);

    enum fc_err err = fc_activity_last(txn(writer), key_hash, &writer->activity_buf, &before);
    bool logged = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_CORRUPT)
        return err;

    enum visibility visibility = entry ? visibility_of(writer, participant, entry) : GONE;
    err = logged ? log_duplicate_change(writer, participant, entry, visibility, &before) : FC_OK;
    if (err != FC_OK)
        return err;
    if (visibility == SHOWN)
        return log_shown(writer, participant, entry, logged ? &before : nullptr);
    /* Content that is pending or withheld may become available, so the entry is checked again
     * later. Until then, a pending entry keeps its last activity, and a withheld one counts as
     * removed. */
    if (visibility == CONTENT_PENDING || visibility == WITHHELD) {
        err = await_content(writer, participant, key_hash);
        if (err != FC_OK || visibility == CONTENT_PENDING)
            return err;
    }
    bool represents_key = logged && before.activity.kind != FC_ACTIVITY_DELETE &&
                          fc_hash_eq(&before.activity.participant, participant);
    if (!represents_key)
        return FC_OK;
    return log_removal(writer, &before);
}

static enum fc_err load_and_log_change(struct writer *writer, const struct fc_hash *participant,
                                       const struct fc_hash *key_hash)
{
    struct fc_entry entry;
    enum fc_err err = load_entry(writer, participant, key_hash, &entry);
    if (err != FC_OK && err != FC_E_MISSING)
        return err == FC_E_CORRUPT ? FC_OK : err; /* verification reports it */
    return log_change(writer, participant, key_hash, err == FC_OK ? &entry : nullptr);
}

/* -- scheduling full scans --------------------------------------------------------------------- */

static void schedule_sweep(struct writer *writer)
{
    writer->log.mark.needs_sweep = true;
    writer->position->swept = (struct fc_hash){};
}

static void schedule_review(struct writer *writer)
{
    writer->log.mark.needs_review = true;
    writer->position->reviewed = (struct fc_hash){};
}

/* -- one feed ---------------------------------------------------------------------------------- */

/* Returns a number that changes whenever the participant's visible versions do: 0 if all are
 * visible, 1 if none is, and otherwise 2 plus the last valid version. */
static uint64_t standing_of(const struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_participant member;
    if (fc_ledger_participant(replica->ledger, participant, &member) != FC_OK)
        return 1;
    if (!member.revocation)
        return 0;
    const struct fc_revocation *revocation = &member.revocation->revocation;
    return revocation->mode == FC_REVOKE_REMOVE ? 1 : revocation->last_valid + 2;
}

static struct fc_activity_key feed_key(const struct fc_hash *participant)
{
    return fc_activity_key('f', fc_span(participant->b, sizeof participant->b));
}

struct feed_progress { /* a feed's state when it was last read */
    uint32_t generation;
    fc_version version;
    uint64_t standing;
};

enum { PROGRESS_BYTES = 20 }; /* the three members, big-endian: 4 + 8 + 8 bytes */

static enum fc_err load_progress(const struct writer *writer, const struct fc_hash *participant,
                                 struct feed_progress *feed_progress)
{
    struct fc_activity_key key = feed_key(participant);
    struct fc_span value;
    *feed_progress = (struct feed_progress){};
    enum fc_err err = fc_kv_get(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&key), &value);
    if (err != FC_OK || value.len != PROGRESS_BYTES)
        return err == FC_OK ? FC_E_MISSING : err;
    feed_progress->generation = fc_get_be32(value.data);
    feed_progress->version = fc_get_be64(value.data + 4);
    feed_progress->standing = fc_get_be64(value.data + 12);
    return FC_OK;
}

static enum fc_err save_progress(const struct writer *writer,
                                 const struct fc_changelog_position *position)
{
    struct fc_activity_key key = feed_key(&position->participant);
    uint8_t value[PROGRESS_BYTES];
    fc_put_be32(value, position->generation);
    fc_put_be64(value + 4, position->version);
    fc_put_be64(value + 12, position->standing);
    return fc_kv_put(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&key),
                     fc_span(value, sizeof value));
}

/* Compares a feed with its state at the last read. If it has changed, sets up `writer->position` so
 * that continue_feed reads it. Otherwise the phase stays idle. */
static enum fc_err start_feed(struct writer *writer, const struct fc_hash *participant)
{
    struct fc_changelog_position *position = writer->position;
    struct fc_replica_row row;
    struct feed_progress feed_progress;
    enum fc_err err = load_progress(writer, participant, &feed_progress);
    bool read_before = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    err = fc_replica_row_seen(writer->log.replica, participant, &row);
    /* The feed is gone or hidden. A sweep logs the deletion of its entries. */
    if (err == FC_E_MISSING && read_before) {
        struct fc_activity_key key = feed_key(participant);
        schedule_sweep(writer);
        return fc_kv_del(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&key));
    }
    /* A damaged feed is fetched again, which causes a new arrival. */
    if (err != FC_OK || row.feed.damaged)
        return err == FC_E_MISSING ? FC_OK : err;

    const struct fc_feed *feed = &row.feed;
    uint64_t standing = standing_of(writer->log.replica, participant);
    bool same_generation = read_before && feed_progress.generation == feed->generation &&
                           feed_progress.standing == standing;
    if (same_generation && feed_progress.version == feed->version)
        return FC_OK;
    /* Reading only the changes requires that the feed has advanced within one incarnation, and
     * still has all deletions since the last read (it keeps those after `deletes_from`). Otherwise
     * read all its entries, and let a sweep find the deleted ones. */
    bool incremental =
        same_generation && feed_progress.version >= feed->deletes_from &&
        feed_progress.version < feed->version &&
        fc_version_incarnation(feed_progress.version) == fc_version_incarnation(feed->version);
    if (read_before && !incremental)
        schedule_sweep(writer);

    position->phase = incremental ? FC_CHANGELOG_PUTS : FC_CHANGELOG_ALL_ENTRIES;
    position->participant = *participant;
    position->generation = feed->generation;
    position->version = feed->version;
    position->standing = standing;
    position->since = position->entry_version = incremental ? feed_progress.version : 0;
    /* Reading resumes after this position, so the highest hash skips all of version `since`. */
    memset(position->key_hash.b, incremental ? 0xff : 0, sizeof position->key_hash.b);
    return FC_OK;
}

/* Continues through a feed's entries in key order. A row's key is the generation (4 bytes) and the
 * key hash. `scan.through` means that the scan reached the end. */
static enum fc_err read_all_entries(struct writer *writer, bool *finished)
{
    struct fc_changelog_position *position = writer->position;
    struct fc_entry_key key = fc_entry_key(position->generation, &position->key_hash);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(txn(writer), FC_TABLE_ENTRY, from, 4);
    while (writer->budget > 0 && fc_kv_scan_next(&scan)) {
        struct fc_entry entry;
        if (fc_span_eq(scan.key, from))
            continue;
        memcpy(position->key_hash.b, scan.key.data + 4, sizeof position->key_hash.b);
        fc_buf_clear(&writer->entry_buf);
        fc_buf_append(&writer->entry_buf, scan.value.data, scan.value.len);
        scan.err = fc_buf_check(&writer->entry_buf);
        if (scan.err == FC_OK &&
            fc_entry_parse(&position->key_hash, fc_buf_span(&writer->entry_buf), &entry) == FC_OK)
            scan.err = log_change(writer, &position->participant, &position->key_hash, &entry);
    }
    *finished = scan.through && scan.err == FC_OK;
    return fc_kv_scan_end(&scan);
}

/* Continues through the entries added or deleted after a version. A row's key is the generation (4
 * bytes), the version (8) and the key hash. */
static enum fc_err read_since(struct writer *writer, enum fc_table table, bool *finished)
{
    struct fc_changelog_position *position = writer->position;
    struct fc_version_key key =
        fc_version_key(position->generation, position->entry_version, &position->key_hash);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(txn(writer), table, from, 4);
    while (writer->budget > 0 && fc_kv_scan_next(&scan)) {
        if (fc_span_eq(scan.key, from))
            continue;
        position->entry_version = fc_get_be64(scan.key.data + 4);
        memcpy(position->key_hash.b, scan.key.data + 12, sizeof position->key_hash.b);
        scan.err = load_and_log_change(writer, &position->participant, &position->key_hash);
    }
    *finished = scan.through && scan.err == FC_OK;
    return fc_kv_scan_end(&scan);
}

/* Reads more of the current feed, and moves to the next phase when one is finished. Table BYVER
 * lists a feed's entries by version, and table DELETED lists its deletions by version. */
static enum fc_err continue_feed(struct writer *writer)
{
    struct fc_changelog_position *position = writer->position;
    struct fc_replica_row row;
    bool finished = false;
    enum fc_err err = fc_replica_row_seen(writer->log.replica, &position->participant, &row);
    if (err == FC_E_MISSING || (err == FC_OK && row.feed.generation != position->generation)) {
        position->phase =
            FC_CHANGELOG_IDLE; /* it has changed meanwhile, so it is not marked as read */
        return start_feed(writer, &position->participant);
    }
    if (err == FC_OK && position->phase == FC_CHANGELOG_ALL_ENTRIES)
        err = read_all_entries(writer, &finished);
    else if (err == FC_OK)
        err = read_since(writer,
                         position->phase == FC_CHANGELOG_PUTS ? FC_TABLE_BYVER : FC_TABLE_DELETED,
                         &finished);
    if (err != FC_OK || !finished)
        return err;
    if (position->phase == FC_CHANGELOG_PUTS) {
        position->phase = FC_CHANGELOG_DELETES;
        position->entry_version = position->since;
        memset(position->key_hash.b, 0xff, sizeof position->key_hash.b);
        return FC_OK;
    }
    position->phase = FC_CHANGELOG_IDLE;
    return save_progress(writer, position);
}

/* -- finding work ------------------------------------------------------------------------------ */

/* A new certificate can change the precedence of the participant's entries. If any are logged, a
 * sweep compares all duplicates again. */
static enum fc_err process_certificate(struct writer *writer, const struct fc_hash *participant)
{
    struct feed_progress feed_progress;
    const enum fc_err err = load_progress(writer, participant, &feed_progress);
    if (err == FC_OK)
        schedule_sweep(writer);
    else if (err != FC_E_MISSING)
        return err;
    return start_feed(writer, participant);
}

/* Starts the work that a newly arrived record calls for. */
static enum fc_err process_record(struct writer *writer, const struct fc_arrival *arrival)
{
    struct fc_record record;
    struct fc_takedown takedown;
    struct fc_certificate certificate;
    switch (arrival->type) {
    case FC_RECORD_HEAD:
        return start_feed(writer, &arrival->subject);
    case FC_RECORD_TAKEDOWN:
        if (fc_record_parse(arrival->record, &record) == FC_OK &&
            fc_takedown_parse(&record, &takedown) == FC_OK)
            return load_and_log_change(writer, &takedown.participant, &takedown.key);
        return FC_OK;
    case FC_RECORD_CHECKPOINT:
    case FC_RECORD_DESCRIPTOR:
    case FC_RECORD_APPLICATION:
        return FC_OK;
    case FC_RECORD_CERTIFICATE:
        if (fc_record_parse(arrival->record, &record) == FC_OK &&
            fc_certificate_parse(&record, &certificate) == FC_OK)
            return process_certificate(writer, &certificate.participant);
        return FC_OK;
    case FC_RECORD_CHARTER:
    case FC_RECORD_CARRY:
    case FC_RECORD_REVOCATION:
    case FC_RECORD_EVIDENCE:
        /* Other entries may now represent a key, and whole feeds may be gone. */
        schedule_review(writer);
        schedule_sweep(writer);
        return FC_OK;
    }
    return FC_OK;
}

struct next_arrival {
    struct fc_arrival arrival;
    struct fc_buf record;
    bool found;
};

static enum fc_err copy_first_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct next_arrival *next = ctx;
    next->arrival = *arrival;
    next->found = true;
    fc_buf_append(&next->record, arrival->record.data, arrival->record.len);
    next->arrival.record = fc_buf_span(&next->record);
    return next->record.failed ? FC_E_NOMEM : FC_E_AGAIN;
}

/* Sets `*idle` if there is no unprocessed arrival. */
static enum fc_err process_next_arrival(struct writer *writer, bool *idle)
{
    struct fc_activity_mark *mark = &writer->log.mark;
    struct next_arrival next = {};
    enum fc_err err =
        fc_replica_arrivals(writer->log.replica, mark->arrival, copy_first_arrival, &next);
    if (err == FC_E_AGAIN)
        err = process_record(writer, &next.arrival);
    *idle = !next.found;
    /* If the process exits before a feed is finished, its arrival is processed again. */
    if (err == FC_OK && next.found && writer->position->phase == FC_CHANGELOG_IDLE)
        mark->arrival = next.arrival.index;
    else if (err == FC_OK && next.found)
        writer->position->arrival = next.arrival.index;
    spend_budget(writer);
    fc_buf_finish(&next.record);
    return err;
}

/* Advances the review by one feed, or ends the review after the last feed. */
static enum fc_err review_next_feed(struct writer *writer)
{
    uint8_t above[33] = {}; /* one byte longer than a key: sorts just after it */
    struct fc_kv_cursor *cursor = nullptr;
    struct fc_replica_row row;
    memcpy(above, writer->position->reviewed.b, 32);
    spend_budget(writer);
    enum fc_err err = fc_kv_cursor_open(txn(writer), FC_TABLE_FEED, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_replica_row_next(cursor, fc_span(above, sizeof above), &row);
    fc_kv_cursor_close(cursor);
    if (err == FC_OK) {
        writer->position->reviewed = row.feed.participant;
        return start_feed(writer, &row.feed.participant);
    }
    writer->log.mark.needs_review = false;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Copies the key of the row of the same kind that follows `after`. Sets `*found` if there is
 * one. */
static enum fc_err next_row(const struct writer *writer, const struct fc_activity_key *after,
                            struct fc_activity_key *next, bool *found)
{
    struct fc_kv_scan scan = fc_kv_scan_from(txn(writer), FC_TABLE_LOCAL,
                                             fc_activity_key_span(after), FC_ACTIVITY_PREFIX_BYTES);
    *found = fc_kv_scan_next(&scan);
    if (*found && fc_span_eq(scan.key, fc_activity_key_span(after)))
        *found = fc_kv_scan_next(&scan);
    if (*found) {
        next->len = scan.key.len;
        memcpy(next->b, scan.key.data, scan.key.len);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err sweep_duplicates(struct writer *writer, const struct fc_hash *key_hash)
{
    struct fc_hash participant = {};
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        err = fc_duplicate_next_holder(txn(writer), key_hash, &participant);
        if (err == FC_OK)
            err = load_and_log_change(writer, &participant, key_hash);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err sweep_part(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    if (!fc_part_is(entry->key))
        return FC_OK;
    return log_part_change(ctx, participant, entry);
}

/* Scans all logged keys for entries that no longer exist. That would miss parts, which have no
 * logged keys, so a sweep begins by checking the parts that are taken down. */
static enum fc_err sweep(struct writer *writer)
{
    struct fc_hash *key_hash = &writer->position->swept;
    enum fc_err err = FC_OK;
    if (fc_hash_is_zero(key_hash))
        err = fc_replica_taken_down(writer->log.replica, sweep_part, writer);
    while (err == FC_OK && writer->budget > 0) {
        struct fc_activity_key after =
                                   fc_activity_key('k', fc_span(key_hash->b, sizeof key_hash->b)),
                               next;
        struct fc_activity_last last;
        bool found;
        err = next_row(writer, &after, &next, &found);
        if (err != FC_OK)
            return err;
        if (!found) {
            *key_hash = (struct fc_hash){};
            writer->log.mark.needs_sweep = false;
            return FC_OK;
        }
        memcpy(key_hash->b, next.b + FC_ACTIVITY_PREFIX_BYTES, sizeof key_hash->b);
        err = fc_activity_last(txn(writer), key_hash, &writer->activity_buf, &last);
        if (err == FC_OK && last.activity.kind != FC_ACTIVITY_DELETE) {
            struct fc_hash participant = last.activity.participant;
            err = load_and_log_change(writer, &participant, key_hash);
        }
        if (err == FC_OK)
            err = sweep_duplicates(writer, key_hash);
        spend_budget(writer);
    }
    return err;
}

/* Rechecks some of the entries in the 'w' rows, whose content was pending or withheld. If an entry
 * is now shown or gone, deletes its row and logs the change. Each call resumes where the last one
 * stopped, and the call after the last row starts over. */
static enum fc_err recheck_awaited(struct writer *writer)
{
    struct fc_hash *participant = &writer->position->awaited[0];
    struct fc_hash *key_hash = &writer->position->awaited[1];
    for (uint32_t i = 0; i < AWAITED_MAX; i++) {
        struct fc_activity_key after = fc_activity_pair_key('w', participant, key_hash), next;
        struct fc_entry entry;
        bool found;
        enum fc_err err = next_row(writer, &after, &next, &found);
        if (err != FC_OK || !found) {
            *participant = *key_hash = (struct fc_hash){};
            return err;
        }

        const uint8_t *hashes = next.b + FC_ACTIVITY_PREFIX_BYTES;
        memcpy(participant->b, hashes, sizeof participant->b);
        memcpy(key_hash->b, hashes + sizeof participant->b, sizeof key_hash->b);
        err = load_entry(writer, participant, key_hash, &entry);
        enum visibility visibility =
            err == FC_OK ? visibility_of(writer, participant, &entry) : GONE;
        if (visibility == CONTENT_PENDING || visibility == WITHHELD)
            continue;

        if (err == FC_OK || err == FC_E_MISSING || err == FC_E_CORRUPT)
            err = fc_kv_del(txn(writer), FC_TABLE_LOCAL, fc_activity_key_span(&next));
        if (err == FC_OK && visibility == SHOWN && fc_part_is(entry.key))
            err = log_main_entry_update(writer, participant, &entry);
        else if (err == FC_OK)
            err = load_and_log_change(writer, participant, key_hash);
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

/* -- entry points ------------------------------------------------------------------------------ */

/* Schedules the scans for changes that have no arrival: a sweep after a local takedown, and both a
 * review and a sweep once a day.
 *
 * A new epoch means a restore or a repair. Anything may have changed, so both scans run at once.
 * The log also starts a new volume, because clients that have already read its last range to the
 * end would miss activities that were added to it. */
static void schedule_full_scans(struct writer *writer)
{
    struct fc_activity_mark *mark = &writer->log.mark;
    const struct fc_replica *replica = writer->log.replica;
    if (mark->epoch != replica->state.epoch) {
        bool restored = mark->epoch != 0;
        mark->epoch = replica->state.epoch;
        mark->arrival = 0;
        mark->reviewed_ms = writer->log.now_us / 1000;
        *writer->position = (struct fc_changelog_position){};
        if (restored) {
            mark->reviewed_ms = 0; /* makes the daily scans below due now */
            fc_activity_end_volume(&writer->log);
        }
    }
    if (mark->takedowns != replica->takedowns_local) {
        mark->takedowns = replica->takedowns_local;
        schedule_sweep(writer);
    }
    if (writer->log.now_us / 1000 >= mark->reviewed_ms + REVIEW_MS) {
        mark->reviewed_ms = writer->log.now_us / 1000;
        schedule_review(writer);
        schedule_sweep(writer);
    }
}

/* A new tag (store/core/replica/arrival_tags.h) means that the store may have been rolled back.
 * Clients may then have read the last range to an end that was lost, as after a restore. */
static void end_volume_if_tag_is_new(struct writer *writer)
{
    const uint32_t tag = writer->log.replica->state.tag;
    if (writer->position->tag != tag)
        fc_activity_end_volume(&writer->log);
    writer->position->tag = tag;
}

/* Works until the budget is spent or nothing is left to do. A feed that is being read comes first,
 * then the next arrival, then the review, and then the sweep. */
static enum fc_err process_batch(struct writer *writer, bool *more)
{
    struct fc_changelog_position *position = writer->position;
    struct fc_activity_mark *mark = &writer->log.mark;
    enum fc_err err = FC_OK;
    bool idle = false;
    while (err == FC_OK && writer->budget > 0 && !idle) {
        if (position->phase != FC_CHANGELOG_IDLE) {
            err = continue_feed(writer);
            /* The arrival that caused this read counts as processed once the feed is finished. */
            if (err == FC_OK && position->phase == FC_CHANGELOG_IDLE && position->arrival) {
                mark->arrival = position->arrival;
                position->arrival = 0;
            }
            continue;
        }
        err = process_next_arrival(writer, &idle);
        if (err == FC_OK && idle && mark->needs_review) {
            idle = false;
            err = review_next_feed(writer);
        } else if (err == FC_OK && idle && mark->needs_sweep) {
            idle = false;
            err = sweep(writer);
        }
    }
    *more = !idle;
    return err;
}

enum fc_err fc_changelog_write_batch(struct fc_replica *replica,
                                     struct fc_changelog_position *position, uint64_t now_us,
                                     uint32_t entries_max, bool *more)
{
    struct writer writer = {
        .log = {.replica = replica, .now_us = now_us}, .position = position, .budget = entries_max};
    assert(replica->txn);
    *more = false;
    enum fc_err err = fc_activity_mark_read(replica->txn, &writer.log.mark);
    if (err == FC_E_MISSING)
        err = FC_OK;

    /* Empty ranges of the log are pruned only by a batch that completes a sweep. */
    bool swept = false;
    if (err == FC_OK) {
        schedule_full_scans(&writer);
        end_volume_if_tag_is_new(&writer);
        swept = writer.log.mark.needs_sweep;
        err = process_batch(&writer, more);
        swept = swept && !writer.log.mark.needs_sweep;
    }
    if (err == FC_OK && !*more)
        err = recheck_awaited(&writer);
    if (err == FC_OK)
        err = fc_received_record_batch(&writer.log, &position->received_us, more);
    if (err == FC_OK) /* at least as many as this batch has logged */
        err = fc_activity_index_by_participant(&writer.log, (uint64_t)entries_max + AWAITED_MAX,
                                               more);
    if (err == FC_OK && !position->keeps_expired)
        err = fc_activity_expire(&writer.log, EXPIRE_MAX);
    if (err == FC_OK && !position->keeps_expired)
        err = fc_duplicate_expire(&writer.log, EXPIRE_MAX);
    if (err == FC_OK && swept)
        err = fc_activity_prune(&writer.log);
    if (err == FC_OK)
        err = fc_activity_mark_write(&writer.log);

    fc_buf_finish(&writer.entry_buf);
    fc_buf_finish(&writer.activity_buf);
    fc_buf_finish(&writer.log.row);
    return err;
}
