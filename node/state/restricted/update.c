#include "node/state/restricted/update.h"

#include "node/os/clock.h"
#include "node/state/restricted/links.h"
#include "node/state/restricted/pass.h"
#include "store/derived/views/derived.h"
#include "store/index/postings/rebuild.h"
#include "store/search/views/arrival.h"

enum {
    ROOM_BYTES = 16 * 1024 * 1024,
    TIDY_ROWS = 2000,
    INDEX_ENTRIES = 512,
    ROWS_WORTH_A_COMMIT = 512, /* fewer are read again next time, if they changed nothing */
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

bool fc_view_needs_update(const struct fc_private_views *views, const struct fc_private_view *view)
{
    return !view->gone && (view->damaged || is_behind(views, view) || view->untidy ||
                           view->unindexed || view->reindex || !view->ready);
}

enum fc_err fc_view_read_counts(struct fc_private_view *view)
{
    struct fc_digest digest;
    enum fc_err err = fc_replica_digest(view->replica, &digest);
    view->entries = digest.entries;
    return err == FC_OK ? fc_opened_totals_get(view->replica, &view->totals) : err;
}

/* The view may hold offers of feeds that lost their last encrypted entry while it was not updated.
 */
static enum fc_err watch_own_feeds(struct fc_private_views *views, struct fc_private_view *view)
{
    struct fc_note_key key = fc_note_key(FC_OPENED_PROGRESS, NULL, NULL);
    enum fc_err err = fc_note_next(view->replica, 1, &key);
    while (err == FC_OK) {
        struct fc_hash participant = fc_note_key_last(&key);
        err = fc_feed_watch_add(&views->watch, &participant);
        if (err == FC_OK)
            err = fc_note_next(view->replica, 1, &key);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* A feed that is not finished by the deadline waits for the next cycle, so that a large one does
 * not delay a takedown in another. Sets `*next` to the index of the feed to go on with. */
static enum fc_err visit_feeds(const struct fc_feed_watch *watch, struct fc_private_view *view,
                               struct fc_view_slice *slice, size_t *next)
{
    for (*next = fc_feed_watch_find(watch, &view->cycle_next); *next < watch->count;) {
        const struct fc_watched_feed *feed = &watch->feeds[(*next)++];
        if (feed->changed <= view->followed)
            continue;
        enum fc_err err = fc_view_pass_run(slice, &feed->participant, &feed->stamp);
        view->cycle_incomplete = view->cycle_incomplete || err != FC_OK;
        if (err != FC_OK && err != FC_E_AGAIN)
            return err;
        if (fc_clock_mono_us() >= slice->deadline_us)
            break;
    }
    return FC_OK;
}

static enum fc_err follow_feeds(struct fc_private_views *views, struct fc_private_view *view,
                                struct fc_view_slice *slice, size_t *next)
{
    struct fc_opener *opener = &slice->opener;
    enum fc_err err = fc_opened_totals_get(view->replica, &opener->totals);
    if (err == FC_E_MISSING && view->followed == 0) {
        opener->changed = true;
        err = FC_OK;
    }
    if (err == FC_OK && view->cycle_round == 0) {
        err = view->followed == 0 ? watch_own_feeds(views, view) : FC_OK;
        view->cycle_round = views->watch.round;
        view->cycle_next = (struct fc_hash){{0}};
        view->cycle_incomplete = false;
    }
    if (err == FC_OK)
        err = visit_feeds(&views->watch, view, slice, next);
    if (err == FC_OK && opener->changed)
        err = fc_query_view_mark(view->replica, opener->source);
    view->untidy = view->untidy || opener->changed;
    if (err == FC_OK && view->untidy && *next == views->watch.count && !view->cycle_incomplete) {
        opener->changed = true;
        err = fc_replica_tidy(view->replica, TIDY_ROWS, &view->untidy);
    }
    return err == FC_OK ? fc_opened_totals_put(view->replica, &opener->totals) : err;
}

static enum fc_err follow(struct fc_private_views *views, struct fc_private_view *view,
                          uint64_t deadline_us)
{
    struct fc_view_slice slice = {.opener = {.view = view->replica,
                                             .source = views->watch.source,
                                             .secret = &view->key.secret,
                                             .log = views->log},
                                  .deadline_us = deadline_us};
    size_t next = 0;
    enum fc_err err = fc_kv_reserve(fc_replica_kv(view->replica), ROOM_BYTES);
    if (err == FC_OK)
        err = fc_replica_begin(view->replica);
    if (err == FC_OK)
        err = follow_feeds(views, view, &slice, &next);
    if (err == FC_OK && (slice.opener.changed || slice.rows >= ROWS_WORTH_A_COMMIT))
        err = fc_replica_commit(view->replica);
    fc_replica_abort(view->replica);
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

static enum fc_err build_index(struct fc_private_view *view)
{
    enum fc_err err = view->reindex ? fc_replica_index_renew(view->replica) : FC_OK;
    view->reindex = view->reindex && err != FC_OK;
    if (err == FC_OK)
        err = fc_replica_index_build(view->replica, INDEX_ENTRIES);
    view->unindexed = fc_replica_index_state(view->replica) != FC_INDEX_READY ||
                      fc_replica_index_renewal(view->replica) != FC_RENEWAL_NONE;
    return err;
}

static enum fc_err work(struct fc_private_views *views, struct fc_private_view *view,
                        uint64_t deadline_us)
{
    enum fc_err err = fc_view_pool_acquire(views, view, view->followed == 0);
    if (err != FC_OK)
        return err;
    fc_derived_attach(view->replica, views->watch.source);
    if (is_behind(views, view) || view->untidy)
        err = follow(views, view, deadline_us);
    if (err == FC_OK)
        err = build_index(view);
    if (err == FC_OK)
        err = fc_view_read_counts(view);
    fc_view_pool_release(views, view);
    return err;
}

static enum fc_err start_over(struct fc_private_views *views, struct fc_private_view *view)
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
        fc_log_say(views->log, FC_LOG_ERROR,
                   "cannot update views/%s: %s; its readers wait, and the node will retry",
                   view->key.name, fc_err_text(err));
    view->ready = false;
    view->failure = err;
    view->retry_us = fc_clock_mono_us() + RETRY_US;
}

enum fc_err fc_view_update(struct fc_private_views *views, struct fc_private_view *view,
                           uint64_t deadline_us)
{
    enum fc_err err = view->damaged ? start_over(views, view) : work(views, view, deadline_us);
    if (err == FC_E_MAP_FULL || err == FC_E_AGAIN) /* the map has grown, or readers must leave */
        return err == FC_E_AGAIN ? err : FC_OK;
    if (fc_view_is_damage(err)) {
        view->damaged = true;
        if (view->failure == FC_OK) { /* else a rebuild did not help */
            view->failure = err;
            return FC_OK;
        }
    }
    if (err != FC_OK) {
        fc_view_note_failure(views, view, err);
    } else if (view->followed > 0 && (view->ready || !is_behind(views, view))) {
        view->ready = true;
        view->failure = FC_OK;
    }
    return err;
}
