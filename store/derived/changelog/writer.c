#include "store/derived/changelog/writer.h"

#include <assert.h>
#include <string.h>

#include "store/core/record/part.h"
#include "store/core/record/restricted.h"
#include "store/derived/changelog/internal.h"

enum {
    EXPIRE_MAX = 256,
    AWAITED_MAX = 256,
    REVIEW_MS = 24 * 3600 * 1000,
};

struct following {
    struct fc_activity_log log;
    struct fc_activity_place *place;
    struct fc_buf hold, told; /* buffers for an entry and for its key's last activity */
    uint32_t left;            /* entries left to examine */
};

static struct fc_txn *txn(const struct following *f)
{
    return f->log.replica->txn;
}

/* -- one entry --------------------------------------------------------------------------------- */

enum sight {
    GONE,
    COMING,   /* its content has not arrived yet */
    WITHHELD, /* by a takedown, which may be lifted */
    SHOWN,
};

static enum sight sight(const struct following *f, const struct fc_hash *participant,
                        const struct fc_entry *entry)
{
    if ((entry->status != FC_STATUS_ACTIVE && entry->status != FC_STATUS_DEPRECATED) ||
        fc_replica_hidden(f->log.replica, participant, entry->version) ||
        fc_restricted_is(entry->key))
        return GONE;
    return entry->state == FC_CONTENT_PRESENT   ? SHOWN
           : entry->state == FC_CONTENT_MISSING ? COMING
                                                : WITHHELD;
}

struct heir {
    struct following *f;
    struct fc_hash but; /* whose entry was removed */
    struct fc_activity_last *next;
};

static enum fc_err find_heir(void *ctx, const struct fc_hash *participant,
                             const struct fc_entry *entry)
{
    struct heir *heir = ctx;
    if (fc_hash_eq(participant, &heir->but) || sight(heir->f, participant, entry) != SHOWN)
        return FC_OK;
    heir->next->activity.kind = FC_ACTIVITY_UPDATE;
    heir->next->activity.participant = *participant;
    heir->next->activity.version = entry->version;
    return FC_E_AGAIN;
}

/* The entry that represented a key is gone: another participant's entry under that key replaces it,
 * if there is one. */
static enum fc_err tell_end(struct following *f, const struct fc_activity_last *before)
{
    struct fc_activity_last next = *before;
    struct heir heir = {f, before->activity.participant, &next};
    next.activity.kind = FC_ACTIVITY_DELETE;
    enum fc_err err = FC_OK;
    if (before->shared)
        err = fc_replica_holders(f->log.replica, &before->activity.key_hash, find_heir, &heir);
    next.shared = next.activity.kind != FC_ACTIVITY_DELETE;
    if (next.shared)
        err = fc_duplicate_succeed(&f->log, &before->activity, &next.activity);
    return err == FC_OK || err == FC_E_AGAIN ? fc_activity_tell(&f->log, &next, before) : err;
}

static enum fc_err tell_shown(struct following *f, const struct fc_hash *participant,
                              const struct fc_entry *entry, struct fc_activity_last *before)
{
    struct fc_activity_last next = {.activity = {.kind = FC_ACTIVITY_CREATE,
                                                 .participant = *participant,
                                                 .key_hash = entry->key_hash,
                                                 .version = entry->version,
                                                 .key = entry->key}};
    if (!before || before->activity.kind == FC_ACTIVITY_DELETE)
        return fc_activity_tell(&f->log, &next, before);
    /* The first publisher of a key keeps representing it, so that nobody can hide another's entry.
     */
    if (!fc_hash_eq(&before->activity.participant, participant))
        return before->shared ? FC_OK : fc_activity_share(&f->log, before);
    if (before->activity.version == entry->version)
        return FC_OK;
    next.activity.kind = FC_ACTIVITY_UPDATE;
    next.shared = before->shared;
    return fc_activity_tell(&f->log, &next, before);
}

static enum fc_err await(const struct following *f, const struct fc_hash *participant,
                         const struct fc_hash *key_hash)
{
    struct fc_activity_key key = fc_activity_pair_key('w', participant, key_hash);
    return fc_kv_put(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&key), fc_span("", 0));
}

/* Loads the current entry. FC_E_MISSING, FC_E_CORRUPT. */
static enum fc_err find(struct following *f, const struct fc_hash *participant,
                        const struct fc_hash *key_hash, struct fc_entry *entry)
{
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_seen(f->log.replica, participant, &row);
    fc_buf_clear(&f->hold);
    return err == FC_OK ? fc_entry_get(txn(f), row.feed.generation, key_hash, &f->hold, entry)
                        : err;
}

/* A part has arrived or is withheld: logs an update of its main entry, if that is logged and shown.
 * The part's spans are invalid afterwards. */
static enum fc_err tell_whole(struct following *f, const struct fc_hash *participant,
                              const struct fc_entry *part)
{
    struct fc_hash whole = fc_key_hash(fc_part_whole(part->key));
    struct fc_activity_last before, next;
    struct fc_entry entry;
    enum fc_err err = find(f, participant, &whole, &entry);
    if (err == FC_OK && sight(f, participant, &entry) != SHOWN)
        return FC_OK;
    if (err == FC_OK)
        err = fc_activity_last(txn(f), &whole, &f->told, &before);
    if (err != FC_OK || before.activity.kind == FC_ACTIVITY_DELETE ||
        !fc_hash_eq(&before.activity.participant, participant))
        return err == FC_E_MISSING || err == FC_E_CORRUPT ? FC_OK : err;
    next = before;
    next.activity.kind = FC_ACTIVITY_UPDATE;
    return fc_activity_tell(&f->log, &next, &before);
}

/* Parts are not logged: the entry that refers to a part changes with it. An awaited part's row has
 * a value once its takedown is logged. */
static enum fc_err look_at_part(struct following *f, const struct fc_hash *participant,
                                const struct fc_entry *part)
{
    enum sight seen = sight(f, participant, part);
    if (seen != WITHHELD)
        return seen == COMING ? await(f, participant, &part->key_hash) : FC_OK;
    struct fc_activity_key key = fc_activity_pair_key('w', participant, &part->key_hash);
    struct fc_span logged;
    enum fc_err err = fc_kv_get(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&key), &logged);
    if (err == FC_OK ? logged.len > 0 : err != FC_E_MISSING)
        return err;
    err = fc_kv_put(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&key), fc_span_str("w"));
    return err == FC_OK ? tell_whole(f, participant, part) : err;
}

/* For the tail: a change of an entry under a key that another participant's entry represents. */
static enum fc_err look_at_duplicate(struct following *f, const struct fc_hash *participant,
                                     const struct fc_entry *entry, enum sight seen,
                                     const struct fc_activity_last *before)
{
    if (seen == COMING || fc_hash_eq(&before->activity.participant, participant))
        return FC_OK;
    if (seen == SHOWN && before->activity.kind == FC_ACTIVITY_DELETE)
        return fc_duplicate_keep(&f->log, &before->activity);
    return fc_duplicate_note(&f->log, &before->activity, participant, seen == SHOWN ? entry : NULL,
                             before->shared && !entry);
}

/* Logs any change to a participant's entry; NULL: the entry does not exist. */
static enum fc_err look(struct following *f, const struct fc_hash *participant,
                        const struct fc_hash *key_hash, const struct fc_entry *entry)
{
    struct fc_activity_last before;
    f->left -= f->left > 0 ? 1 : 0;
    if (entry && fc_part_is(entry->key))
        return look_at_part(f, participant, entry);
    enum fc_err err = fc_activity_last(txn(f), key_hash, &f->told, &before);
    bool told = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING && err != FC_E_CORRUPT)
        return err;
    enum sight seen = entry ? sight(f, participant, entry) : GONE;
    err = told ? look_at_duplicate(f, participant, entry, seen, &before) : FC_OK;
    if (err != FC_OK)
        return err;
    if (seen == SHOWN)
        return tell_shown(f, participant, entry, told ? &before : NULL);
    if (seen == COMING || seen == WITHHELD) {
        err = await(f, participant, key_hash);
        if (err != FC_OK || seen == COMING)
            return err;
    }
    bool speaks = told && before.activity.kind != FC_ACTIVITY_DELETE &&
                  fc_hash_eq(&before.activity.participant, participant);
    return speaks ? tell_end(f, &before) : FC_OK;
}

static enum fc_err look_up(struct following *f, const struct fc_hash *participant,
                           const struct fc_hash *key_hash)
{
    struct fc_entry entry;
    enum fc_err err = find(f, participant, key_hash, &entry);
    if (err != FC_OK && err != FC_E_MISSING)
        return err == FC_E_CORRUPT ? FC_OK : err; /* verification reports it */
    return look(f, participant, key_hash, err == FC_OK ? &entry : NULL);
}

/* -- scheduling full scans --------------------------------------------------------------------- */

static void want_sweep(struct following *f)
{
    f->log.mark.sweep = true;
    f->place->swept = (struct fc_hash){0};
}

static void want_review(struct following *f)
{
    f->log.mark.review = true;
    f->place->reviewed = (struct fc_hash){0};
}

/* -- one feed ---------------------------------------------------------------------------------- */

/* Identifies which of a participant's versions are visible; it changes when the view does. */
static uint64_t standing_of(const struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_participant who;
    if (fc_ledger_participant(replica->ledger, participant, &who) != FC_OK)
        return 1;
    if (!who.revocation)
        return 0;
    const struct fc_revocation *revocation = &who.revocation->revocation;
    return revocation->mode == FC_REVOKE_REMOVE ? 1 : revocation->last_valid + 2;
}

static struct fc_activity_key feed_key(const struct fc_hash *participant)
{
    return fc_activity_key('f', fc_span(participant->b, sizeof participant->b));
}

struct known { /* a feed's state when it was last read */
    uint32_t generation;
    fc_version version;
    uint64_t standing;
};
enum { KNOWN_BYTES = 20 };

static enum fc_err known_get(const struct following *f, const struct fc_hash *participant,
                             struct known *known)
{
    struct fc_activity_key key = feed_key(participant);
    struct fc_span value;
    *known = (struct known){0};
    enum fc_err err = fc_kv_get(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&key), &value);
    if (err != FC_OK || value.len != KNOWN_BYTES)
        return err == FC_OK ? FC_E_MISSING : err;
    known->generation = fc_get_be32(value.data);
    known->version = fc_get_be64(value.data + 4);
    known->standing = fc_get_be64(value.data + 12);
    return FC_OK;
}

static enum fc_err known_put(const struct following *f, const struct fc_activity_place *place)
{
    struct fc_activity_key key = feed_key(&place->participant);
    uint8_t value[KNOWN_BYTES];
    fc_put_be32(value, place->generation);
    fc_put_be64(value + 4, place->version);
    fc_put_be64(value + 12, place->standing);
    return fc_kv_put(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&key),
                     fc_span(value, sizeof value));
}

/* Starts reading a feed if it has changed. */
static enum fc_err enter(struct following *f, const struct fc_hash *participant)
{
    struct fc_activity_place *place = f->place;
    struct fc_replica_row row;
    struct known known;
    enum fc_err err = known_get(f, participant, &known);
    bool followed = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    err = fc_replica_row_seen(f->log.replica, participant, &row);
    if (err == FC_E_MISSING && followed) {
        struct fc_activity_key key = feed_key(participant);
        want_sweep(f);
        return fc_kv_del(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&key));
    }
    if (err != FC_OK ||
        row.feed.damaged) /* a damaged feed is fetched again and gets a new arrival */
        return err == FC_E_MISSING ? FC_OK : err;
    const struct fc_feed *feed = &row.feed;
    uint64_t standing = standing_of(f->log.replica, participant);
    bool same = followed && known.generation == feed->generation && known.standing == standing;
    if (same && known.version == feed->version)
        return FC_OK;
    /* Changes in another incarnation, and deletions older than those retained, left no trace. */
    bool traced = same && known.version >= feed->deletes_from && known.version < feed->version &&
                  fc_version_incarnation(known.version) == fc_version_incarnation(feed->version);
    if (followed && !traced)
        want_sweep(f);
    place->at = traced ? FC_ACTIVITY_PUTS : FC_ACTIVITY_WHOLE;
    place->participant = *participant;
    place->generation = feed->generation;
    place->version = feed->version;
    place->standing = standing;
    place->since = place->entry_version = traced ? known.version : 0;
    memset(place->key_hash.b, traced ? 0xff : 0, sizeof place->key_hash.b);
    return FC_OK;
}

/* Continues through a feed's entries in key order. */
static enum fc_err read_whole(struct following *f, bool *through)
{
    struct fc_activity_place *place = f->place;
    struct fc_entry_key key = fc_entry_key(place->generation, &place->key_hash);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(txn(f), FC_TABLE_ENTRY, from, 4);
    while (f->left > 0 && fc_kv_scan_next(&scan)) {
        struct fc_entry entry;
        if (fc_span_eq(scan.key, from))
            continue;
        memcpy(place->key_hash.b, scan.key.data + 4, sizeof place->key_hash.b);
        fc_buf_clear(&f->hold);
        fc_buf_append(&f->hold, scan.value.data, scan.value.len);
        scan.err = fc_buf_check(&f->hold);
        if (scan.err == FC_OK &&
            fc_entry_parse(&place->key_hash, fc_buf_span(&f->hold), &entry) == FC_OK)
            scan.err = look(f, &place->participant, &place->key_hash, &entry);
    }
    *through = scan.through && scan.err == FC_OK;
    return fc_kv_scan_end(&scan);
}

/* Continues through the entries added or deleted after a version. */
static enum fc_err read_since(struct following *f, enum fc_table table, bool *through)
{
    struct fc_activity_place *place = f->place;
    struct fc_version_key key =
        fc_version_key(place->generation, place->entry_version, &place->key_hash);
    struct fc_span from = fc_span(key.b, sizeof key.b);
    struct fc_kv_scan scan = fc_kv_scan_from(txn(f), table, from, 4);
    while (f->left > 0 && fc_kv_scan_next(&scan)) {
        if (fc_span_eq(scan.key, from))
            continue;
        place->entry_version = fc_get_be64(scan.key.data + 4);
        memcpy(place->key_hash.b, scan.key.data + 12, sizeof place->key_hash.b);
        scan.err = look_up(f, &place->participant, &place->key_hash);
    }
    *through = scan.through && scan.err == FC_OK;
    return fc_kv_scan_end(&scan);
}

static enum fc_err go_on_with_feed(struct following *f)
{
    struct fc_activity_place *place = f->place;
    struct fc_replica_row row;
    bool through = false;
    enum fc_err err = fc_replica_row_seen(f->log.replica, &place->participant, &row);
    if (err == FC_E_MISSING || (err == FC_OK && row.feed.generation != place->generation)) {
        place->at = FC_ACTIVITY_IDLE; /* it has changed meanwhile, so it is not marked as read */
        return enter(f, &place->participant);
    }
    if (err == FC_OK && place->at == FC_ACTIVITY_WHOLE)
        err = read_whole(f, &through);
    else if (err == FC_OK)
        err = read_since(f, place->at == FC_ACTIVITY_PUTS ? FC_TABLE_BYVER : FC_TABLE_DELETED,
                         &through);
    if (err != FC_OK || !through)
        return err;
    if (place->at == FC_ACTIVITY_PUTS) {
        place->at = FC_ACTIVITY_DELETES;
        place->entry_version = place->since;
        memset(place->key_hash.b, 0xff, sizeof place->key_hash.b);
        return FC_OK;
    }
    place->at = FC_ACTIVITY_IDLE;
    return known_put(f, place);
}

/* -- finding work ------------------------------------------------------------------------------ */

static enum fc_err take_record(struct following *f, const struct fc_arrival *arrival)
{
    struct fc_record record;
    struct fc_takedown takedown;
    struct fc_certificate certificate;
    switch (arrival->type) {
    case FC_RECORD_HEAD:
        return enter(f, &arrival->subject);
    case FC_RECORD_TAKEDOWN:
        if (fc_record_parse(arrival->record, &record) == FC_OK &&
            fc_takedown_parse(&record, &takedown) == FC_OK)
            return look_up(f, &takedown.participant, &takedown.key);
        return FC_OK;
    case FC_RECORD_CHECKPOINT:
    case FC_RECORD_DESCRIPTOR:
    case FC_RECORD_APPLICATION:
        return FC_OK;
    case FC_RECORD_CERTIFICATE:
        if (fc_record_parse(arrival->record, &record) == FC_OK &&
            fc_certificate_parse(&record, &certificate) == FC_OK)
            return enter(f, &certificate.participant);
        return FC_OK;
    case FC_RECORD_CHARTER:
    case FC_RECORD_CARRY:
    case FC_RECORD_REVOCATION:
    case FC_RECORD_EVIDENCE: /* other entries may now represent a key, and whole feeds may be gone
                              */
        want_review(f);
        want_sweep(f);
        return FC_OK;
    }
    return FC_OK;
}

struct next_arrival {
    struct fc_arrival arrival;
    struct fc_buf record;
    bool some;
};

static enum fc_err keep_arrival(void *ctx, const struct fc_arrival *arrival)
{
    struct next_arrival *next = ctx;
    next->arrival = *arrival;
    next->some = true;
    fc_buf_append(&next->record, arrival->record.data, arrival->record.len);
    next->arrival.record = fc_buf_span(&next->record);
    return next->record.failed ? FC_E_NOMEM : FC_E_AGAIN;
}

/* *idle: there are no unprocessed arrivals. */
static enum fc_err take_arrival(struct following *f, bool *idle)
{
    struct fc_activity_mark *mark = &f->log.mark;
    struct next_arrival next = {0};
    enum fc_err err = fc_replica_arrivals(f->log.replica, mark->arrival, keep_arrival, &next);
    if (err == FC_E_AGAIN)
        err = take_record(f, &next.arrival);
    *idle = !next.some;
    /* If the process exits before a feed is finished, its arrival is processed again. */
    if (err == FC_OK && next.some && f->place->at == FC_ACTIVITY_IDLE)
        mark->arrival = next.arrival.index;
    else if (err == FC_OK && next.some)
        f->place->arrival = next.arrival.index;
    f->left -= f->left > 0 ? 1 : 0;
    fc_buf_finish(&next.record);
    return err;
}

/* Starts on the next feed of a full scan. */
static enum fc_err review(struct following *f)
{
    uint8_t above[33] = {0}; /* one byte longer than a key: sorts just after it */
    struct fc_kv_cursor *cursor = NULL;
    struct fc_replica_row row;
    memcpy(above, f->place->reviewed.b, 32);
    f->left -= f->left > 0 ? 1 : 0;
    enum fc_err err = fc_kv_cursor_open(txn(f), FC_TABLE_FEED, &cursor);
    if (err != FC_OK)
        return err;
    err = fc_replica_row_next(cursor, fc_span(above, sizeof above), &row);
    fc_kv_cursor_close(cursor);
    if (err == FC_OK) {
        f->place->reviewed = row.feed.participant;
        return enter(f, &row.feed.participant);
    }
    f->log.mark.review = false;
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Copies the key of the next row of one kind after a position. *some: there is one. */
static enum fc_err next_row(const struct following *f, const struct fc_activity_key *after,
                            struct fc_activity_key *next, bool *some)
{
    struct fc_kv_scan scan =
        fc_kv_scan_from(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(after), 2);
    *some = fc_kv_scan_next(&scan);
    if (*some && fc_span_eq(scan.key, fc_activity_key_span(after)))
        *some = fc_kv_scan_next(&scan);
    if (*some) {
        next->len = scan.key.len;
        memcpy(next->b, scan.key.data, scan.key.len);
    }
    return fc_kv_scan_end(&scan);
}

static enum fc_err sweep_duplicates(struct following *f, const struct fc_hash *key_hash)
{
    struct fc_hash participant = {0};
    enum fc_err err = FC_OK;
    while (err == FC_OK) {
        err = fc_duplicate_next_holder(txn(f), key_hash, &participant);
        if (err == FC_OK)
            err = look_up(f, &participant, key_hash);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err sweep_part(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    return fc_part_is(entry->key) ? look_at_part(ctx, participant, entry) : FC_OK;
}

/* Scans all logged keys for entries that no longer exist. Parts have no logged keys, so the
 * withheld ones come first. */
static enum fc_err sweep(struct following *f)
{
    struct fc_hash *at = &f->place->swept;
    enum fc_err err =
        fc_hash_is_zero(at) ? fc_replica_taken_down(f->log.replica, sweep_part, f) : FC_OK;
    while (err == FC_OK && f->left > 0) {
        struct fc_activity_key after = fc_activity_key('k', fc_span(at->b, sizeof at->b)), next;
        struct fc_activity_last last;
        bool some;
        err = next_row(f, &after, &next, &some);
        if (err != FC_OK)
            return err;
        if (!some) {
            *at = (struct fc_hash){0};
            f->log.mark.sweep = false;
            return FC_OK;
        }
        memcpy(at->b, next.b + 2, sizeof at->b);
        err = fc_activity_last(txn(f), at, &f->told, &last);
        if (err == FC_OK && last.activity.kind != FC_ACTIVITY_DELETE) {
            struct fc_hash participant = last.activity.participant;
            err = look_up(f, &participant, at);
        }
        if (err == FC_OK)
            err = sweep_duplicates(f, at);
        f->left -= f->left > 0 ? 1 : 0;
    }
    return err;
}

/* Rechecks entries whose content was missing, a few at a time, round-robin. */
static enum fc_err look_for_awaited(struct following *f)
{
    struct fc_hash *at = f->place->awaited;
    for (uint32_t i = 0; i < AWAITED_MAX; i++) {
        struct fc_activity_key after = fc_activity_pair_key('w', &at[0], &at[1]), next;
        struct fc_entry entry;
        bool some;
        enum fc_err err = next_row(f, &after, &next, &some);
        if (err != FC_OK || !some) {
            at[0] = at[1] = (struct fc_hash){0};
            return err;
        }
        memcpy(at[0].b, next.b + 2, 32);
        memcpy(at[1].b, next.b + 34, 32);
        err = find(f, &at[0], &at[1], &entry);
        enum sight seen = err == FC_OK ? sight(f, &at[0], &entry) : GONE;
        if (seen == COMING || seen == WITHHELD)
            continue;
        if (err == FC_OK || err == FC_E_MISSING || err == FC_E_CORRUPT)
            err = fc_kv_del(txn(f), FC_TABLE_LOCAL, fc_activity_key_span(&next));
        if (err == FC_OK && seen == SHOWN && fc_part_is(entry.key))
            err = tell_whole(f, &at[0], &entry);
        else if (err == FC_OK)
            err = look_up(f, &at[0], &at[1]);
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

/* -- entry points ------------------------------------------------------------------------------ */

/* After a restore or a repair, anything may have changed, and later activities are lost: clients
 * that have read a part to its end would not read it again. A full scan also runs once a day, to
 * find changes that have no arrival. */
static void notice_changes(struct following *f)
{
    struct fc_activity_mark *mark = &f->log.mark;
    const struct fc_replica *replica = f->log.replica;
    if (mark->epoch != replica->state.epoch) {
        bool restored = mark->epoch != 0;
        mark->epoch = replica->state.epoch;
        mark->arrival = 0;
        mark->reviewed_ms = f->log.now_us / 1000;
        *f->place = (struct fc_activity_place){0};
        if (restored) {
            mark->reviewed_ms = 0;
            fc_activity_break(&f->log);
        }
    }
    if (mark->takedowns != replica->takedowns_local) {
        mark->takedowns = replica->takedowns_local;
        want_sweep(f);
    }
    if (f->log.now_us / 1000 >= mark->reviewed_ms + REVIEW_MS) {
        mark->reviewed_ms = f->log.now_us / 1000;
        want_review(f);
        want_sweep(f);
    }
}

static enum fc_err work(struct following *f, bool *more)
{
    struct fc_activity_place *place = f->place;
    struct fc_activity_mark *mark = &f->log.mark;
    enum fc_err err = FC_OK;
    bool idle = false;
    while (err == FC_OK && f->left > 0 && !idle) {
        if (place->at != FC_ACTIVITY_IDLE) {
            err = go_on_with_feed(f);
            if (err == FC_OK && place->at == FC_ACTIVITY_IDLE && place->arrival) {
                mark->arrival = place->arrival;
                place->arrival = 0;
            }
            continue;
        }
        err = take_arrival(f, &idle);
        if (err == FC_OK && idle && mark->review) {
            idle = false;
            err = review(f);
        } else if (err == FC_OK && idle && mark->sweep) {
            idle = false;
            err = sweep(f);
        }
    }
    *more = !idle;
    return err;
}

enum fc_err fc_activity_follow(struct fc_replica *replica, struct fc_activity_place *place,
                               uint64_t now_us, uint32_t entries_max, bool *more)
{
    struct following f = {
        .log = {.replica = replica, .now_us = now_us}, .place = place, .left = entries_max};
    assert(replica->txn);
    *more = false;
    enum fc_err err = fc_activity_mark_read(replica->txn, &f.log.mark);
    err = err == FC_E_MISSING ? FC_OK : err;
    bool swept = false;
    if (err == FC_OK) {
        notice_changes(&f);
        swept = f.log.mark.sweep;
        err = work(&f, more);
        swept = swept && !f.log.mark.sweep;
    }
    if (err == FC_OK && !*more)
        err = look_for_awaited(&f);
    if (err == FC_OK)
        err = fc_received_note(&f.log, &place->received_us, more);
    if (err == FC_OK) /* at least as many as this batch has logged */
        err = fc_activity_index(&f.log, (uint64_t)entries_max + AWAITED_MAX, more);
    if (err == FC_OK)
        err = fc_activity_expire(&f.log, EXPIRE_MAX);
    if (err == FC_OK)
        err = fc_duplicate_expire(&f.log, EXPIRE_MAX);
    if (err == FC_OK && swept)
        err = fc_activity_prune(&f.log);
    if (err == FC_OK)
        err = fc_activity_mark_write(&f.log);
    fc_buf_finish(&f.hold);
    fc_buf_finish(&f.told);
    fc_buf_finish(&f.log.row);
    return err;
}
