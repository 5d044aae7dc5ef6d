/* A view catches up in cycles. A cycle visits, in order of id, the feeds that the watch has seen
 * change since the view's last complete cycle, and runs a pass (feed_pass.h) on each. A cycle may
 * take several time slices, each of which is one transaction. After each slice come the search
 * index and the data derived from the offers. */
#include "node/state/restricted/update.h"

#include "node/formats/vc_proofs/issuer_checks.h"
#include "node/os/clock.h"
#include "node/state/restricted/decrypt.h"
#include "node/state/restricted/links.h"
#include "store/core/record/restricted.h"
#include "store/derived/offers/batch.h"
#include "store/derived/views/derived.h"
#include "store/derived/views/source.h"
#include "store/index/postings/rebuild.h"
#include "store/search/read/joint_search.h"
#include "store/search/views/arrival.h"

enum {
    RESERVE_BYTES = 16 * 1024 * 1024,
    PURGE_ROWS_PER_SLICE = 2000,
    INDEX_ENTRIES_PER_SLICE = 512,
    /* A slice that changes nothing commits its progress only after this many rows. Fewer are
     * cheaper to read again. */
    ROWS_WORTH_A_COMMIT = 512,
    RETRY_US = 5 * 1000 * 1000,
};

bool fc_view_is_damage(enum fc_err err)
{
    return err == FC_E_CORRUPT || err == FC_E_VERSION || err == FC_E_FEDERATION ||
           err == FC_E_MISSING;
}

static bool is_behind(const struct fc_private_views *views, const struct fc_private_view *view)
{
    return view->followed < views->watch.round;
}

static bool may_have_offer_jobs(const struct fc_private_views *views,
                                const struct fc_private_view *view)
{
    return view->has_offer_jobs ||
           (view->entries > 0 &&
            view->public_changes != fc_offer_public_changes(views->watch.source));
}

bool fc_view_needs_update(const struct fc_private_views *views, const struct fc_private_view *view)
{
    return !view->gone &&
           (view->damaged || is_behind(views, view) || view->untidy || view->unindexed ||
            view->reindex || !view->ready || may_have_offer_jobs(views, view));
}

enum fc_err fc_view_read_counts(struct fc_private_view *view)
{
    struct fc_digest digest;
    enum fc_err err = fc_replica_digest(view->replica, &digest);
    view->entries = digest.entries;
    return err == FC_OK ? fc_opened_totals_get(view->replica, &view->totals) : err;
}

/* Adds the feeds that the view has followed before to the watch. The view may hold offers of feeds
 * that lost their last encrypted entry while it was not being updated. */
static enum fc_err watch_own_feeds(struct fc_private_views *views, struct fc_private_view *view)
{
    struct fc_note_key key = fc_note_key(FC_OPENED_PROGRESS, NULL, NULL);
    /* Walk the notes that share the key's first byte, their kind. */
    enum fc_err err = fc_note_next(view->replica, 1, &key);
    while (err == FC_OK) {
        struct fc_hash participant = fc_note_key_last(&key);
        err = fc_feed_watch_add(&views->watch, &participant);
        if (err == FC_OK)
            err = fc_note_next(view->replica, 1, &key);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* One time slice of work on a view, which the passes over several feeds share. */
struct fc_view_slice {
    struct fc_opener opener;
    uint64_t deadline_us; /* on the monotonic clock */
    uint64_t rows;        /* read so far */
};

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

/* The state of the pass over one feed, stored as an FC_OPENED_PROGRESS note. */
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
    struct fc_buf row = {0};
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
    bool deletes_lost = progress->phase == PHASE_DELETED && current->deletes_from > progress->since;
    return !deletes_lost && fc_feed_stamp_continues(&progress->stamp, current) &&
           fc_hash_eq(&progress->stamp.takedowns, &current->takedowns);
}

static void begin_pass(struct progress *progress, const struct fc_feed_stamp *current)
{
    const struct fc_feed_stamp *before = &progress->stamp;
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

/* Advances to the next changed entry that is `wanted`, or with NULL to the next deleted one. */
static enum fc_err next_change(struct fc_view_slice *slice, struct progress *progress,
                               bool (*wanted)(struct fc_span key))
{
    const struct fc_change_scan scan = {slice->opener.participant, progress->since, wanted};
    return fc_change_scan_next(slice->opener.source, &scan, &progress->cursor, &slice->rows);
}

/* Advances to the feed's next entry that has a note of this kind in the view. */
static enum fc_err next_note(struct fc_view_slice *slice, struct progress *progress,
                             enum fc_opened_note kind)
{
    struct fc_hash *key_hash = &progress->cursor.key_hash;
    struct fc_note_key key = fc_note_key((char)kind, &slice->opener.participant, key_hash);
    enum fc_err err = fc_note_next(slice->opener.view, key.len - sizeof *key_hash, &key);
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
            return FC_E_MISSING;
        return next_change(slice, progress, NULL);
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
        err = fc_opener_update(&slice->opener, &progress->cursor.key_hash, retry);
        if (slice->opener.gained_keys)
            progress->retry = true;
        slice->opener.gained_keys = false;
        return err;
    }
    if (err != FC_E_MISSING)
        return err == FC_E_AGAIN ? FC_OK : err;

    if (progress->phase == PHASE_KNOWN_OFFERS)
        progress->retry = false;
    progress->phase++;
    if (progress->phase == PHASE_END)
        progress->phase = PHASE_IDLE;
    progress->cursor = (struct fc_change_cursor){0};
    return FC_OK;
}

static bool has_reached(const struct progress *progress, const struct fc_feed_stamp *current)
{
    return progress->phase == PHASE_IDLE && fc_feed_stamp_eq(&progress->stamp, current);
}

/* Updates the view's copy of a feed until it has reached the stamp `current` (FC_OK) or the
 * deadline has passed (FC_E_AGAIN). Needs the view's write transaction. Also returns the stores'
 * errors and FC_E_NOMEM. */
static enum fc_err view_pass_run(struct fc_view_slice *slice, const struct fc_hash *participant,
                                 const struct fc_feed_stamp *current)
{
    struct fc_opener *opener = &slice->opener;
    const struct fc_note_key key = fc_note_key(FC_OPENED_PROGRESS, participant, NULL);
    struct progress progress;
    enum fc_err err = load_progress(opener->view, &key, &progress);
    if (err != FC_OK || has_reached(&progress, current))
        return err;

    if (progress.stamp.contested != current->contested ||
        progress.stamp.visible_to != current->visible_to)
        opener->changed = true;
    if (progress.phase != PHASE_IDLE && !may_resume(&progress, current))
        begin_pass(&progress, current);
    fc_opener_select(opener, participant);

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
        err = fc_derived_settle(opener->view, opener->source, participant);
    if (err == FC_OK)
        err = save_progress(opener->view, &key, &progress);
    if (err != FC_OK || has_reached(&progress, current))
        return err;
    opener->changed = true;
    return FC_E_AGAIN;
}

/* Runs a pass on each changed feed until the deadline, and sets `*next` to the index of the feed to
 * continue with. A feed that is not finished by the deadline waits for the next cycle, so that a
 * large one does not delay a takedown in another. */
static enum fc_err visit_feeds(const struct fc_feed_watch *watch, struct fc_private_view *view,
                               struct fc_view_slice *slice, size_t *next)
{
    *next = fc_feed_watch_find(watch, &view->cycle_next);
    while (*next < watch->count) {
        const struct fc_watched_feed *feed = &watch->feeds[(*next)++];
        if (feed->changed <= view->followed)
            continue;
        enum fc_err err = view_pass_run(slice, &feed->participant, &feed->stamp);
        if (err != FC_OK)
            view->cycle_incomplete = true;
        if (err != FC_OK && err != FC_E_AGAIN)
            return err;
        if (fc_clock_mono_us() >= slice->deadline_us)
            break;
    }
    return FC_OK;
}

/* Does one slice of the current cycle, starting one if necessary. Needs the write transaction. */
static enum fc_err continue_cycle(struct fc_private_views *views, struct fc_private_view *view,
                                  struct fc_view_slice *slice, size_t *next)
{
    struct fc_opener *opener = &slice->opener;
    enum fc_err err = fc_opened_totals_get(view->replica, &opener->totals);
    if (err == FC_E_MISSING && view->followed == 0) { /* a new view */
        opener->changed = true;
        err = FC_OK;
    }

    if (err == FC_OK && view->cycle_round == 0) {
        if (view->followed == 0)
            err = watch_own_feeds(views, view);
        view->cycle_round = views->watch.round;
        view->cycle_next = (struct fc_hash){{0}};
        view->cycle_incomplete = false;
    }
    if (err == FC_OK)
        err = visit_feeds(&views->watch, view, slice, next);
    if (err == FC_OK && opener->changed)
        err = fc_query_view_mark(view->replica, opener->source);

    if (opener->changed)
        view->untidy = true;
    const bool is_cycle_complete = *next == views->watch.count && !view->cycle_incomplete;
    if (err == FC_OK && view->untidy && is_cycle_complete) {
        opener->changed = true;
        err = fc_replica_tidy(view->replica, PURGE_ROWS_PER_SLICE, &view->untidy);
    }
    return err == FC_OK ? fc_opened_totals_put(view->replica, &opener->totals) : err;
}

static enum fc_err run_follow_transaction(struct fc_private_views *views,
                                          struct fc_private_view *view, uint64_t deadline_us)
{
    struct fc_view_slice slice = {.opener = {.view = view->replica,
                                             .source = views->watch.source,
                                             .secret = &view->key.secret,
                                             .log = views->log},
                                  .deadline_us = deadline_us};
    size_t next = 0;

    enum fc_err err = fc_kv_reserve(fc_replica_kv(view->replica), RESERVE_BYTES);
    if (err == FC_OK)
        err = fc_replica_begin(view->replica);
    if (err == FC_OK)
        err = continue_cycle(views, view, &slice, &next);
    if (err == FC_OK && (slice.opener.changed || slice.rows >= ROWS_WORTH_A_COMMIT))
        err = fc_replica_commit(view->replica);
    fc_replica_abort(view->replica); /* does nothing after a commit */
    fc_opener_finish(&slice.opener);

    if (err == FC_OK && next < views->watch.count) {
        view->cycle_next = views->watch.feeds[next].participant;
        return FC_OK;
    }
    if (err == FC_OK && !view->cycle_incomplete)
        view->followed = view->cycle_round;
    view->cycle_round = 0;
    return err;
}

/* Does one step of building or rebuilding the view's search index. */
static enum fc_err build_index(struct fc_private_view *view)
{
    /* Every change takes a document number, and searches fail once they have run out. */
    if (!view->unindexed && fc_replica_index_has_numbered(view->replica, FC_PART_VIEW_DOCS / 2))
        view->reindex = true;
    enum fc_err err = FC_OK;
    if (view->reindex) {
        err = fc_replica_index_renew(view->replica);
        if (err == FC_OK)
            view->reindex = false;
    }

    if (err == FC_OK)
        err = fc_replica_index_build(view->replica, INDEX_ENTRIES_PER_SLICE);
    view->unindexed = fc_replica_index_state(view->replica) != FC_INDEX_READY ||
                      fc_replica_index_renewal(view->replica) != FC_RENEWAL_NONE;
    return err;
}

static bool is_past_deadline(void *deadline_us)
{
    return fc_clock_mono_us() >= *(const uint64_t *)deadline_us;
}

static enum fc_err update_offers(struct fc_private_views *views, struct fc_private_view *view,
                                 uint64_t deadline_us)
{
    struct fc_offer_batch batch = {0};
    enum fc_err err = fc_offer_batch_compute(&batch, view->replica, &fc_issuer_checks,
                                             is_past_deadline, &deadline_us);
    if (err == FC_OK)
        err = fc_offer_batch_store(&batch, view->replica);
    view->has_offer_jobs = err != FC_OK || batch.more;
    view->public_changes = fc_offer_public_changes(views->watch.source);
    fc_offer_batch_finish(&batch);
    return err;
}

static enum fc_err update_view(struct fc_private_views *views, struct fc_private_view *view,
                               uint64_t deadline_us)
{
    enum fc_err err = fc_view_pool_acquire(views, view, view->followed == 0);
    if (err != FC_OK)
        return err;

    fc_derived_attach(view->replica, views->watch.source);
    if (is_behind(views, view) || view->untidy)
        err = run_follow_transaction(views, view, deadline_us);
    if (err == FC_OK)
        err = build_index(view);
    if (err == FC_OK)
        err = update_offers(views, view, deadline_us);
    if (err == FC_OK)
        err = fc_view_read_counts(view);
    fc_view_pool_release(views, view);
    return err;
}

static enum fc_err reset_damaged_view(struct fc_private_views *views, struct fc_private_view *view)
{
    view->ready = false;
    enum fc_err err = fc_view_pool_discard(views, view);
    if (err != FC_OK)
        return err;
    if (views->log)
        fc_log_say(views->log, FC_LOG_WARNING, "views/%s is damaged or missing: rebuilding it",
                   view->key.name);
    view->followed = view->cycle_round = view->entries = 0;
    view->totals = (struct fc_opened_totals){0};
    view->damaged = false;
    return FC_OK;
}

void fc_view_note_failure(struct fc_private_views *views, struct fc_private_view *view,
                          enum fc_err err)
{
    if (views->log && view->failure != err)
        fc_log_condition(views->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, view->key.name,
                         "cannot update views/%s: %s; its readers wait, and the node will retry",
                         view->key.name, fc_err_text(err));
    view->ready = false;
    view->failure = err;
    view->retry_us = fc_clock_mono_us() + RETRY_US;
}

enum fc_err fc_view_update(struct fc_private_views *views, struct fc_private_view *view,
                           uint64_t deadline_us)
{
    enum fc_err err;
    if (view->damaged)
        err = reset_damaged_view(views, view);
    else
        err = update_view(views, view, deadline_us);
    if (err == FC_E_MAP_FULL) /* the map has grown, and the next update tries again */
        return FC_OK;
    if (err == FC_E_AGAIN) /* readers must leave first */
        return err;

    if (fc_view_is_damage(err)) {
        view->damaged = true;
        /* The first time, the next update rebuilds the view. It is a failure only if that did not
         * help. */
        if (view->failure == FC_OK) {
            view->failure = err;
            return FC_OK;
        }
    }

    if (err != FC_OK) {
        fc_view_note_failure(views, view, err);
    } else if (view->followed > 0 && (view->ready || !is_behind(views, view))) {
        if (views->log && view->failure != FC_OK)
            fc_board_withdraw(views->log->board, FC_CONDITION_TASK_FAILING, view->key.name);
        view->ready = true;
        view->failure = FC_OK;
    }
    return err;
}
