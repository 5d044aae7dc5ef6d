/* Schedules the work on all private views. A running node does it in short time slices on the event
 * loop. Each slice first updates the watch (feed_watch.h), which finds the feeds that have changed,
 * and then updates views in turn (view_update.h) until its time is up. Commands that need current
 * views do the same work without pauses. */
#include "node/state/restricted/private_views.h"

#include "node/os/clock.h"
#include "node/state/restricted/view_update.h"
#include "store/derived/views/derived.h"
#include "store/maintenance/scrub.h"

enum {
    SLICE_US = 15 * 1000,       /* publishers and peers wait for one slice and its commit */
    LONG_SLICE_US = 250 * 1000, /* when nobody waits */
    PAUSE_US = 2 * 1000,        /* between slices, while work remains */
    POLL_US = 1000 * 1000,      /* between checks of the key files */
};

void fc_private_views_log_to(struct fc_private_views *views, const struct fc_log *log)
{
    views->log = log;
}

/* Adds and removes views as key files come and go. The stamp is the folder's modification time,
 * which may miss a second change within one clock tick, so the keys are read once more after each
 * change. */
static void poll_keys(struct fc_private_views *views)
{
    uint64_t stamp = fc_reading_keys_stamp(views->home);
    bool changed = stamp != views->keys_stamp;
    enum fc_err err = FC_OK;
    if (changed || views->recheck_keys)
        err = fc_view_pool_load_keys(views);
    if (err != FC_OK && changed && views->log)
        fc_log_say(views->log, FC_LOG_ERROR, "cannot match views/ to the reading keys: %s",
                   fc_err_text(err));

    views->keys_stamp = stamp;
    views->recheck_keys = changed || err != FC_OK;
    fc_view_pool_drop_gone(views);
    fc_view_pool_check_directories(views);
}

/* Returns the view to work on next, or NULL if none has work that is due. The views are served
 * round-robin from `views->turn`, and `*index` is set to the position of the first that has work.
 * That view is normally the result. However, a view that a reader waits for jumps the queue: it is
 * returned instead, while `*index` still refers to the view that it overtook. */
static struct fc_private_view *next_view(const struct fc_private_views *views, uint64_t now_us,
                                         size_t *index)
{
    struct fc_private_view *first = nullptr;
    for (size_t i = 0; i < views->count; i++) {
        size_t position = (views->turn + i) % views->count;
        struct fc_private_view *view = views->list[position];
        if (!fc_view_needs_update(views, view) || now_us < view->retry_us)
            continue;
        if (!first) {
            first = view;
            *index = position;
        }
        if (view->reader_waiting)
            return view;
    }
    return first;
}

uint64_t fc_private_views_due_us(struct fc_private_views *views)
{
    size_t index;
    bool has_work = views->count > 0 && (!fc_feed_watch_is_current(&views->watch) ||
                                         next_view(views, fc_clock_mono_us(), &index));
    return has_work && views->next_slice_us < views->next_poll_us ? views->next_slice_us
                                                                  : views->next_poll_us;
}

/* Updates the watch. Returns FC_E_AGAIN until it has searched every feed for encrypted entries
 * once. Before that, a view cannot know that it is complete. */
static enum fc_err update_watch(struct fc_private_views *views, uint64_t deadline_us)
{
    enum fc_err err = fc_feed_watch_update(&views->watch, deadline_us);
    if (err != FC_OK)
        return err;
    if (views->watch.unsearched_count == 0)
        views->watch_complete = true;
    return views->watch_complete ? FC_OK : FC_E_AGAIN;
}

static void run_slice(struct fc_private_views *views, uint64_t now_us)
{
    const uint64_t deadline_us = now_us + SLICE_US;
    enum fc_err err = update_watch(views, now_us + SLICE_US / 2);
    if (err != FC_OK && err != FC_E_AGAIN) {
        for (size_t i = 0; i < views->count; i++)
            fc_view_record_failure(views, views->list[i], err);
        views->next_slice_us = now_us + POLL_US;
        return;
    }

    while (err == FC_OK) {
        size_t index = 0;
        struct fc_private_view *view = next_view(views, now_us, &index);
        if (!view)
            break;
        /* A view keeps its turn if another has jumped the queue. */
        views->turn = view == views->list[index] ? index + 1 : index;
        /* A reader sets the flag again each time that it is refused. Clearing it here gives the
         * other views their turns in between. */
        view->reader_waiting = false;
        err = fc_view_update(views, view, deadline_us);
        if (fc_clock_mono_us() >= deadline_us)
            err = FC_E_AGAIN;
    }
    /* FC_OK means that all work is done, so new work may start at once. Otherwise pause first. */
    views->next_slice_us = err == FC_OK ? 0 : fc_clock_mono_us() + PAUSE_US;
}

void fc_private_views_run(struct fc_private_views *views)
{
    uint64_t now_us = fc_clock_mono_us();
    if (now_us >= views->next_poll_us) {
        poll_keys(views);
        views->next_poll_us = now_us + POLL_US;
    }
    if (views->count > 0 && now_us >= views->next_slice_us)
        run_slice(views, now_us);
}

/* -- work that somebody waits for -------------------------------------------------------------- */

/* Updates `count` views, starting at index `first`, until none has anything left to do. */
static enum fc_err catch_up_range(struct fc_private_views *views, size_t first, size_t count,
                                  uint64_t deadline_us)
{
    if (count == 0)
        return FC_OK;
    enum fc_err err = update_watch(views, deadline_us);
    if (err == FC_OK && views->watch.unsearched_count > 0)
        err = FC_E_AGAIN;

    /* Updating one view may add feeds to the watch, which puts the others behind again. So go round
     * until all views in a row are found up to date. */
    size_t up_to_date = 0;
    for (size_t i = 0; up_to_date < count && err == FC_OK; i = (i + 1) % count) {
        struct fc_private_view *view = views->list[first + i];
        while (err == FC_OK && fc_view_needs_update(views, view)) {
            uint64_t now_us = fc_clock_mono_us(), end_us = now_us + LONG_SLICE_US;
            if (now_us >= deadline_us)
                return FC_E_AGAIN;
            err = fc_view_update(views, view, end_us < deadline_us ? end_us : deadline_us);
            up_to_date = 0;
        }
        up_to_date++;
    }
    return err;
}

enum fc_err fc_private_views_catch_up(struct fc_private_views *views)
{
    enum fc_err err = fc_view_pool_load_keys(views);
    fc_view_pool_check_directories(views);
    if (err != FC_OK)
        return err;
    return catch_up_range(views, 0, views->count, UINT64_MAX);
}

/* Compares the participant's key files with its views, which are adjacent in the list. If they
 * differ, reloads the keys of all participants. Returns FC_E_MISSING if the participant has no
 * key. */
static enum fc_err load_keys_of(struct fc_private_views *views, const struct fc_hash *participant)
{
    struct fc_reading_keys keys;
    size_t count, first = fc_view_pool_range(views, participant, &count);
    enum fc_err err = fc_reading_keys_load(views->home, participant, &keys);
    bool known = keys.count == count;
    for (size_t i = 0; i < count && known; i++)
        known = !views->list[first + i]->gone &&
                strcmp(keys.list[i].name, views->list[first + i]->key.name) == 0;
    if (err == FC_OK && !known)
        err = fc_view_pool_load_keys(views);
    if (err == FC_OK && keys.count == 0)
        err = FC_E_MISSING;
    fc_reading_keys_finish(&keys);
    return err;
}

enum fc_err fc_private_views_catch_up_participant(struct fc_private_views *views,
                                                  const struct fc_hash *participant,
                                                  uint64_t deadline_us)
{
    enum fc_err err = load_keys_of(views, participant);
    size_t count, first = fc_view_pool_range(views, participant, &count);
    if (err != FC_OK)
        return err;
    err = catch_up_range(views, first, count, deadline_us);
    /* To the caller, FC_E_MISSING would mean that there is no reading key. */
    return err == FC_E_MISSING ? FC_E_CORRUPT : err;
}

enum fc_err fc_private_views_reindex(struct fc_private_views *views)
{
    enum fc_err err = fc_view_pool_load_keys(views);
    for (size_t i = 0; i < views->count; i++)
        views->list[i]->needs_reindex = true;
    return err;
}

/* Erases the remains of removed offers from one view's files. */
static enum fc_err scrub_view(struct fc_private_views *views, struct fc_private_view *view)
{
    enum fc_err err = fc_view_pool_acquire(views, view, false);
    if (err != FC_OK)
        return err;
    fc_derived_attach(view->replica, views->watch.source);
    if (fc_scrub_needed(view->replica))
        err = fc_scrub_run(view->replica);
    fc_view_pool_release(views, view);
    if (err != FC_E_CORRUPT)
        return err;
    /* The update deletes a damaged view's files and rebuilds it, which erases the text too. */
    view->damaged = true;
    return fc_view_update(views, view, UINT64_MAX);
}

enum fc_err fc_private_views_scrub(struct fc_private_views *views)
{
    enum fc_err err = fc_private_views_catch_up(views);
    for (size_t i = 0; i < views->count && err == FC_OK; i++)
        err = scrub_view(views, views->list[i]);
    return err;
}

/* -- status ------------------------------------------------------------------------------------ */

static enum fc_err read_counts(struct fc_private_views *views, struct fc_private_view *view)
{
    enum fc_err err = fc_view_pool_acquire(views, view, false);
    if (err == FC_OK) {
        err = fc_view_read_counts(view);
        fc_view_pool_release(views, view);
    }
    return err == FC_E_MISSING ? FC_OK : err;
}

/* Counts the feeds that the watch has yet to search, and those that changed after the view last
 * caught up. The watch numbers all changes with its counter `round`. */
static uint64_t count_backlog(const struct fc_feed_watch *watch, const struct fc_private_view *view)
{
    uint64_t feeds = watch->unsearched_count;
    for (size_t i = 0; i < watch->count && view->followed_round < watch->round; i++)
        if (watch->feeds[i].changed_round > view->followed_round)
            feeds++;
    return feeds;
}

enum fc_err fc_private_views_status(struct fc_private_views *views, bool running,
                                    void (*visit)(void *ctx,
                                                  const struct fc_private_view_status *status),
                                    void *ctx)
{
    enum fc_err err = fc_view_pool_load_keys(views);
    if (err == FC_OK && running && views->count > 0)
        err = fc_feed_watch_update(&views->watch, 0);
    for (size_t i = 0; i < views->count && err == FC_OK; i++) {
        struct fc_private_view *view = views->list[i];
        enum fc_err failure = running ? view->failure : read_counts(views, view);
        const struct fc_private_view_status status = {.name = view->key.name,
                                                      .participant = view->key.participant,
                                                      .entries = view->entries,
                                                      .damaged = view->totals.damaged,
                                                      .waiting = view->totals.waiting,
                                                      .backlog = count_backlog(&views->watch, view),
                                                      .ready = view->ready && !view->damaged,
                                                      .failure = failure};
        if (!view->gone)
            visit(ctx, &status);
    }
    return err;
}
