#include "node/state/restricted/pass.h"

#include "node/os/clock.h"
#include "node/state/restricted/links.h"
#include "store/core/record/restricted.h"
#include "store/derived/views/derived.h"

/* Removals come first, and groups before the offers that need their keys. */
enum phase {
    PHASE_IDLE,
    PHASE_DELETED,
    PHASE_WAITING,
    PHASE_KNOWN_GROUPS,
    PHASE_CHANGED_GROUPS,
    PHASE_KNOWN_OFFERS,
    PHASE_CHANGED_OFFERS,
    PHASE_END,
};

struct progress {
    struct fc_feed_stamp stamp; /* where the pass leads; when idle, where the last one led */
    enum phase phase;
    fc_version since; /* 0: all entries are read */
    bool recheck;     /* entries may have gone or been withheld without a trace in the changes */
    bool retry;       /* there are new group keys */
    struct fc_change_cursor at;
};
enum { PROGRESS_FIELDS = 7 };

static enum fc_err progress_get(struct fc_replica *view, const struct fc_note_key *key,
                                struct progress *out)
{
    struct fc_buf row = {0};
    struct fc_unpack in;
    *out = (struct progress){.phase = PHASE_IDLE};
    enum fc_err err = fc_note_get(view, key, &row);
    if (err == FC_OK) {
        fc_unpack_init(&in, fc_buf_span(&row));
        fc_unpack_array(&in, PROGRESS_FIELDS, PROGRESS_FIELDS);
        fc_feed_stamp_unpack(&in, &out->stamp);
        out->phase = (enum phase)fc_unpack_uint(&in, PHASE_END - 1);
        out->since = fc_unpack_uint(&in, UINT64_MAX);
        out->recheck = fc_unpack_uint(&in, 1) == 1;
        out->retry = fc_unpack_uint(&in, 1) == 1;
        out->at.version = fc_unpack_uint(&in, UINT64_MAX);
        fc_unpack_fixed(&in, out->at.key_hash.b, sizeof out->at.key_hash.b);
        err = fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
    }
    fc_buf_finish(&row);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err progress_put(struct fc_replica *view, const struct fc_note_key *key,
                                const struct progress *progress)
{
    struct fc_buf row = {0};
    if (progress->phase == PHASE_IDLE && progress->stamp.generation == 0)
        return fc_note_delete(view, key);
    fc_pack_array(&row, PROGRESS_FIELDS);
    fc_feed_stamp_pack(&progress->stamp, &row);
    fc_pack_uint(&row, progress->phase);
    fc_pack_uint(&row, progress->since);
    fc_pack_uint(&row, progress->recheck);
    fc_pack_uint(&row, progress->retry);
    fc_pack_uint(&row, progress->at.version);
    fc_pack_bin(&row, fc_span(progress->at.key_hash.b, sizeof progress->at.key_hash.b));
    enum fc_err err = fc_note_put(view, key, &row);
    fc_buf_finish(&row);
    return err;
}

/* Whether a running pass can go on, and leave what came since to the next. */
static bool may_resume(const struct progress *progress, const struct fc_feed_stamp *now)
{
    if (fc_feed_stamp_eq(&progress->stamp, now))
        return true;
    bool deletes_lost = progress->phase == PHASE_DELETED && now->deletes_from > progress->since;
    return !deletes_lost && fc_feed_stamp_continues(&progress->stamp, now) &&
           fc_hash_eq(&progress->stamp.takedowns, &now->takedowns);
}

static void begin_pass(struct progress *progress, const struct fc_feed_stamp *now)
{
    const struct fc_feed_stamp *before = &progress->stamp;
    bool continues = progress->phase == PHASE_IDLE && fc_feed_stamp_continues(before, now);
    *progress =
        (struct progress){.stamp = *now,
                          .phase = PHASE_DELETED,
                          .since = continues ? before->version : 0,
                          .recheck = !continues || !fc_hash_eq(&before->takedowns, &now->takedowns),
                          .retry = progress->retry};
}

static bool is_group(struct fc_span key)
{
    return fc_restricted_kind(key) == FC_RESTRICTED_GROUP;
}

static bool is_offer(struct fc_span key)
{
    return fc_restricted_kind(key) == FC_RESTRICTED_OFFER;
}

static enum fc_err next_change(struct fc_view_slice *slice, struct progress *progress,
                               bool (*wanted)(struct fc_span key))
{
    const struct fc_change_scan scan = {slice->opener.participant, progress->since, wanted};
    return fc_change_scan_next(slice->opener.source, &scan, &progress->at, &slice->rows);
}

static enum fc_err next_note(struct fc_view_slice *slice, struct progress *progress,
                             enum fc_opened_note kind)
{
    struct fc_hash *at = &progress->at.key_hash;
    struct fc_note_key key = fc_note_key((char)kind, &slice->opener.participant, at);
    enum fc_err err = fc_note_next(slice->opener.view, key.len - sizeof *at, &key);
    if (err == FC_OK)
        *at = fc_note_key_last(&key);
    slice->rows += err == FC_OK;
    return err;
}

/* Moves to the phase's next entry. FC_E_AGAIN: none was found yet. FC_E_MISSING: the phase ends. */
static enum fc_err next_entry(struct fc_view_slice *slice, struct progress *progress)
{
    switch (progress->phase) {
    case PHASE_DELETED:
        return progress->since > 0 ? next_change(slice, progress, NULL) : FC_E_MISSING;
    case PHASE_WAITING:
        return next_note(slice, progress, FC_OPENED_WAITING);
    case PHASE_KNOWN_GROUPS:
        return progress->recheck ? next_note(slice, progress, FC_OPENED_GROUP) : FC_E_MISSING;
    case PHASE_CHANGED_GROUPS:
        return next_change(slice, progress, is_group);
    case PHASE_KNOWN_OFFERS:
        return progress->recheck || progress->retry ? next_note(slice, progress, FC_OPENED_OFFER)
                                                    : FC_E_MISSING;
    case PHASE_CHANGED_OFFERS:
        return next_change(slice, progress, is_offer);
    case PHASE_IDLE:
    case PHASE_END:
        break;
    }
    return FC_E_MISSING;
}

static enum fc_err step(struct fc_view_slice *slice, struct progress *progress)
{
    enum fc_err err = next_entry(slice, progress);
    if (err == FC_OK) {
        bool retry = progress->retry && progress->phase == PHASE_KNOWN_OFFERS;
        err = fc_opener_update(&slice->opener, &progress->at.key_hash, retry);
        progress->retry = progress->retry || slice->opener.gained_keys;
        slice->opener.gained_keys = false;
        return err;
    }
    if (err != FC_E_MISSING)
        return err == FC_E_AGAIN ? FC_OK : err;
    progress->retry = progress->retry && progress->phase != PHASE_KNOWN_OFFERS;
    progress->phase = progress->phase + 1 == PHASE_END ? PHASE_IDLE : progress->phase + 1;
    progress->at = (struct fc_change_cursor){0};
    return FC_OK;
}

static bool has_reached(const struct progress *progress, const struct fc_feed_stamp *now)
{
    return progress->phase == PHASE_IDLE && fc_feed_stamp_eq(&progress->stamp, now);
}

enum fc_err fc_view_pass_run(struct fc_view_slice *slice, const struct fc_hash *participant,
                             const struct fc_feed_stamp *now)
{
    struct fc_opener *opener = &slice->opener;
    const struct fc_note_key key = fc_note_key(FC_OPENED_PROGRESS, participant, NULL);
    struct progress progress;
    enum fc_err err = progress_get(opener->view, &key, &progress);
    if (err != FC_OK || has_reached(&progress, now))
        return err;
    if (progress.stamp.contested != now->contested || progress.stamp.visible_to != now->visible_to)
        opener->changed = true;
    if (progress.phase != PHASE_IDLE && !may_resume(&progress, now))
        begin_pass(&progress, now);
    fc_opener_select(opener, participant);
    /* The deadline counts only once a row was read, so that every slice gets somewhere. */
    for (uint64_t rows = slice->rows; err == FC_OK && !has_reached(&progress, now);) {
        if (slice->rows > rows && fc_clock_mono_us() >= slice->deadline_us)
            break;
        if (progress.phase == PHASE_IDLE)
            begin_pass(&progress, now);
        err = step(slice, &progress);
    }
    if (err == FC_OK)
        err = fc_derived_settle(opener->view, opener->source, participant);
    if (err == FC_OK)
        err = progress_put(opener->view, &key, &progress);
    if (err != FC_OK || has_reached(&progress, now))
        return err;
    opener->changed = true;
    return FC_E_AGAIN;
}
