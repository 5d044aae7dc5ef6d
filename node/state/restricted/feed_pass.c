#include "node/state/restricted/feed_pass.h"

#include "node/os/clock.h"
#include "node/state/restricted/decrypt.h"
#include "node/state/restricted/opened_links.h"
#include "store/core/record/restricted.h"
#include "store/core/replica/state.h"
#include "store/derived/views/derived.h"
#include "store/derived/views/source.h"

/* The phases of a pass, in order. Removals come first, and groups before the offers that need their
 * keys. */
enum phase {
    PHASE_IDLE,           /* no pass is running */
    PHASE_DELETED,        /* entries deleted after version `since` */
    PHASE_WAITING,        /* entries whose content had not arrived */
    PHASE_KNOWN_GROUPS,   /* all groups that the view knows, if `recheck` is set */
    PHASE_CHANGED_GROUPS, /* groups changed after version `since` */
    PHASE_KNOWN_OFFERS,   /* all offers that the view knows, if `recheck` or `retry` is set */
    PHASE_CHANGED_OFFERS, /* offers changed after version `since` */
    PHASE_END,
};

/* The state of the pass over one feed. It is stored as a note, one of the view's bookkeeping
 * rows. */
struct progress {
    struct fc_feed_stamp stamp; /* the pass's target; when idle, that of the last pass */
    enum phase phase;
    fc_version since; /* changes after this version are read; 0 reads all entries */
    bool recheck;     /* entries may have gone or been withheld without a trace in the changes */
    bool retry;       /* there are new group keys, so locked offers are tried again */
    struct fc_change_cursor cursor; /* the position within the phase */
};

enum { PROGRESS_FIELDS = 7 };

static enum fc_err load_progress(struct fc_replica *view, const struct fc_note_key *key,
                                 struct progress *out)
{
    struct fc_buf row = {};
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
        out->cursor.version = fc_unpack_uint(&in, UINT64_MAX);
        fc_unpack_fixed(&in, out->cursor.key_hash.b, sizeof out->cursor.key_hash.b);
        err = fc_unpack_end(&in) == FC_OK ? FC_OK : FC_E_CORRUPT;
    }
    fc_buf_finish(&row);
    return err == FC_E_MISSING ? FC_OK : err;
}

static enum fc_err save_progress(struct fc_replica *view, const struct fc_note_key *key,
                                 const struct progress *progress)
{
    struct fc_buf row = {};
    /* Generation 0 means that the source no longer has the feed. */
    if (progress->phase == PHASE_IDLE && progress->stamp.generation == 0)
        return fc_note_delete(view, key);

    fc_pack_array(&row, PROGRESS_FIELDS);
    fc_feed_stamp_pack(&progress->stamp, &row);
    fc_pack_uint(&row, progress->phase);
    fc_pack_uint(&row, progress->since);
    fc_pack_uint(&row, progress->recheck);
    fc_pack_uint(&row, progress->retry);
    fc_pack_uint(&row, progress->cursor.version);
    fc_pack_bin(&row, fc_span(progress->cursor.key_hash.b, sizeof progress->cursor.key_hash.b));
    enum fc_err err = fc_note_put(view, key, &row);
    fc_buf_finish(&row);
    return err;
}

/* Whether an interrupted pass can continue, leaving any later changes to the next pass. */
static bool may_resume(const struct progress *progress, const struct fc_feed_stamp *current)
{
    if (fc_feed_stamp_eq(&progress->stamp, current))
        return true;
    /* The source lists deletions only from `deletes_from` on, so it may have forgotten some that
     * this pass has yet to read. */
    bool deletes_lost = progress->phase == PHASE_DELETED && current->deletes_from > progress->since;
    return !deletes_lost && fc_feed_stamp_continues(&progress->stamp, current) &&
           fc_hash_eq(&progress->stamp.takedowns, &current->takedowns);
}

/* Starts a pass towards the stamp `current`, abandoning any pass that is under way. */
static void begin_pass(struct progress *progress, const struct fc_feed_stamp *current)
{
    const struct fc_feed_stamp *before = &progress->stamp;
    /* After an abandoned pass, the view matches no stamp, so everything is read again. */
    bool continues = progress->phase == PHASE_IDLE && fc_feed_stamp_continues(before, current);
    *progress = (struct progress){.stamp = *current,
                                  .phase = PHASE_DELETED,
                                  .since = continues ? before->version : 0,
                                  .recheck = !continues ||
                                             !fc_hash_eq(&before->takedowns, &current->takedowns),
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

/* Moves the cursor to the next changed entry whose key `wanted` accepts. If `wanted` is NULL, moves
 * it to the next deleted entry instead. */
static enum fc_err next_change(struct fc_view_slice *slice, struct progress *progress,
                               bool (*wanted)(struct fc_span key))
{
    const struct fc_change_scan scan = {slice->decryptor.participant, progress->since, wanted};
    return fc_change_scan_next(slice->decryptor.source, &scan, &progress->cursor, &slice->rows);
}

/* Advances to the feed's next entry that has a note of this kind in the view. */
static enum fc_err next_note(struct fc_view_slice *slice, struct progress *progress,
                             enum fc_opened_note kind)
{
    struct fc_hash *key_hash = &progress->cursor.key_hash;
    struct fc_note_key key = fc_note_key((char)kind, &slice->decryptor.participant, key_hash);
    /* A note's key is its kind, the participant and the entry's key hash. Find the next note that
     * has the same first two parts. */
    enum fc_err err = fc_note_next(slice->decryptor.view, key.len - sizeof *key_hash, &key);
    if (err == FC_OK)
        *key_hash = fc_note_key_last(&key);
    if (err == FC_OK)
        slice->rows++;
    return err;
}

/* Advances to the phase's next entry. Returns FC_E_AGAIN if none has been found yet, and
 * FC_E_MISSING at the end of the phase. */
static enum fc_err next_entry(struct fc_view_slice *slice, struct progress *progress)
{
    switch (progress->phase) {
    case PHASE_DELETED:
        if (progress->since == 0)
            return FC_E_MISSING; /* in a full pass, `recheck` finds what was deleted */
        return next_change(slice, progress, nullptr);
    case PHASE_WAITING:
        return next_note(slice, progress, FC_OPENED_WAITING);
    case PHASE_KNOWN_GROUPS:
        if (!progress->recheck)
            return FC_E_MISSING;
        return next_note(slice, progress, FC_OPENED_GROUP);
    case PHASE_CHANGED_GROUPS:
        return next_change(slice, progress, is_group);
    case PHASE_KNOWN_OFFERS:
        if (!progress->recheck && !progress->retry)
            return FC_E_MISSING;
        return next_note(slice, progress, FC_OPENED_OFFER);
    case PHASE_CHANGED_OFFERS:
        return next_change(slice, progress, is_offer);
    case PHASE_IDLE:
    case PHASE_END:
        break;
    }
    return FC_E_MISSING;
}

/* Updates the next entry, or moves on to the next phase. */
static enum fc_err step_pass(struct fc_view_slice *slice, struct progress *progress)
{
    enum fc_err err = next_entry(slice, progress);
    if (err == FC_OK) {
        bool retry = progress->retry && progress->phase == PHASE_KNOWN_OFFERS;
        err = fc_decryptor_update(&slice->decryptor, &progress->cursor.key_hash, retry);
        if (slice->decryptor.gained_keys)
            progress->retry = true;
        slice->decryptor.gained_keys = false;
        return err;
    }
    /* FC_E_AGAIN leaves the search to the next step. FC_E_MISSING ends the phase. */
    if (err != FC_E_MISSING)
        return err == FC_E_AGAIN ? FC_OK : err;

    if (progress->phase == PHASE_KNOWN_OFFERS)
        progress->retry = false;
    progress->phase++;
    if (progress->phase == PHASE_END)
        progress->phase = PHASE_IDLE;
    progress->cursor = (struct fc_change_cursor){};
    return FC_OK;
}

static bool has_reached(const struct progress *progress, const struct fc_feed_stamp *current)
{
    return progress->phase == PHASE_IDLE && fc_feed_stamp_eq(&progress->stamp, current);
}

enum fc_err fc_feed_pass_run(struct fc_view_slice *slice, const struct fc_hash *participant,
                             const struct fc_feed_stamp *current)
{
    struct fc_decryptor *opener = &slice->decryptor;
    const struct fc_note_key key = fc_note_key(FC_OPENED_PROGRESS, participant, nullptr);
    struct progress progress;
    enum fc_err err = load_progress(opener->view, &key, &progress);
    if (err != FC_OK || has_reached(&progress, current))
        return err;

    /* The caller commits only if `changed` is set. A change in which of the feed's versions are
     * visible must be committed even if no entry changes. */
    if (progress.stamp.contested != current->contested ||
        progress.stamp.visible_to != current->visible_to)
        opener->changed = true;
    if (progress.phase != PHASE_IDLE && !may_resume(&progress, current))
        begin_pass(&progress, current);
    fc_decryptor_select(opener, participant);

    /* The deadline counts only once a row was read, so that every slice gets somewhere. */
    const uint64_t rows_before = slice->rows;
    while (err == FC_OK && !has_reached(&progress, current)) {
        if (slice->rows > rows_before && fc_clock_mono_us() >= slice->deadline_us)
            break;
        if (progress.phase == PHASE_IDLE)
            begin_pass(&progress, current);
        err = step_pass(slice, &progress);
    }

    /* Hide or show the feed's entries as the source does. */
    if (err == FC_OK)
        err = fc_derived_sync_visibility(opener->view, opener->source, participant);
    if (err == FC_OK)
        err = save_progress(opener->view, &key, &progress);
    if (err != FC_OK || has_reached(&progress, current))
        return err;
    opener->changed = true; /* so that the progress is committed */
    return FC_E_AGAIN;
}
