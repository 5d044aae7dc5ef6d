/* A private view follows its source, the public replica. The watch (feed_watch.h) numbers the
 * changes to feeds with encrypted entries as "rounds", and the view's `followed_round` is the last
 * one that it has caught up with, or 0 before it first has.
 *
 * A view catches up in cycles. A cycle visits, in order of id, the feeds that have changed since
 * `followed_round`, and runs a pass (feed_pass.h) on each. If all passes finish, `followed_round`
 * advances to the round at which the cycle began. A cycle may take several time slices, each of
 * which is one transaction. After each slice come the search index and the data derived from the
 * offers. */
#include "node/state/restricted/view_update.h"

#include "node/formats/vc_proofs/issuer_checks.h"
#include "node/os/clock.h"
#include "node/state/restricted/decrypt.h"
#include "node/state/restricted/feed_pass.h"
#include "node/state/restricted/opened_links.h"
#include "store/derived/offers/batch.h"
#include "store/derived/views/derived.h"
#include "store/index/postings/rebuild.h"
#include "store/search/read/joint_search.h"
#include "store/search/views/arrival.h"

enum {
    RESERVE_BYTES = 16 * 1024 * 1024, /* free space to have in the view's store before a slice */
    PURGE_ROWS_PER_SLICE = 2000,
    INDEX_ENTRIES_PER_SLICE = 512,
    /* A slice that changes nothing commits its progress only after this many rows. Fewer are
     * cheaper to read again. */
    ROWS_WORTH_A_COMMIT = 512,
    RETRY_US = 5 * 1000 * 1000,
};

bool fc_view_error_is_damage(enum fc_err err)
{
    return err == FC_E_CORRUPT || err == FC_E_VERSION || err == FC_E_FEDERATION ||
           err == FC_E_MISSING;
}

static bool is_behind(const struct fc_private_views *views, const struct fc_private_view *view)
{
    return view->followed_round < views->watch.round;
}

/* Whether the data that is derived from the view's offers may need an update. That data is their
 * attestations, and the text that they take from the entries that they link to. Both also depend on
 * public entries, so a change in the public replica counts too. */
static bool may_have_offer_jobs(const struct fc_private_views *views,
                                const struct fc_private_view *view)
{
    return view->has_offer_jobs ||
           (view->entries > 0 &&
            view->public_changes != fc_offer_public_change_count(views->watch.source));
}

bool fc_view_needs_update(const struct fc_private_views *views, const struct fc_private_view *view)
{
    return !view->gone && (view->damaged || is_behind(views, view) || view->needs_purge ||
                           view->index_incomplete || view->needs_reindex || !view->ready ||
                           may_have_offer_jobs(views, view));
}

enum fc_err fc_view_read_counts(struct fc_private_view *view)
{
    struct fc_digest digest;
    enum fc_err err = fc_replica_digest(view->replica, &digest);
    view->entries = digest.entries;
    if (err != FC_OK)
        return err;
    return fc_opened_totals_get(view->replica, &view->totals);
}

/* Adds the feeds that the view has followed before to the watch. The view may hold offers of feeds
 * that lost their last encrypted entry while it was not being updated. */
static enum fc_err watch_followed_feeds(struct fc_private_views *views,
                                        struct fc_private_view *view)
{
    struct fc_note_key key = fc_note_key(FC_OPENED_PROGRESS, nullptr, nullptr);
    /* The view has a bookkeeping row ("note") of kind FC_OPENED_PROGRESS for each such feed. The
     * row's key is one byte for the kind, followed by the participant's id. */
    enum fc_err err = fc_note_next(view->replica, 1, &key);
    while (err == FC_OK) {
        struct fc_hash participant = fc_note_key_last(&key);
        err = fc_feed_watch_add(&views->watch, &participant);
        if (err == FC_OK)
            err = fc_note_next(view->replica, 1, &key);
    }
    return err == FC_E_MISSING ? FC_OK : err;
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
        if (feed->changed_round <= view->followed_round)
            continue;
        enum fc_err err = fc_feed_pass_run(slice, &feed->participant, &feed->stamp);
        if (err != FC_OK)
            view->cycle_incomplete = true;
        if (err != FC_OK && err != FC_E_AGAIN)
            return err;
        if (fc_clock_mono_us() >= slice->deadline_us)
            break;
    }
    return FC_OK;
}

/* Does one slice of the current cycle, starting a cycle if necessary. Sets `*next` to the index of
 * the feed to continue with. Setting `decryptor->changed` asks the caller to commit. Needs the
 * write transaction. */
static enum fc_err continue_cycle(struct fc_private_views *views, struct fc_private_view *view,
                                  struct fc_view_slice *slice, size_t *next)
{
    struct fc_decryptor *decryptor = &slice->decryptor;
    enum fc_err err = fc_opened_totals_get(view->replica, &decryptor->totals);
    if (err == FC_E_MISSING && view->followed_round == 0) { /* a new view */
        decryptor->changed = true;
        err = FC_OK;
    }

    /* `cycle_round` is 0 between cycles. Start a new one, at the first feed. */
    if (err == FC_OK && view->cycle_round == 0) {
        if (view->followed_round == 0)
            err = watch_followed_feeds(views, view);
        view->cycle_round = views->watch.round;
        view->cycle_next = (struct fc_hash){{0}};
        view->cycle_incomplete = false;
    }
    if (err == FC_OK)
        err = visit_feeds(&views->watch, view, slice, next);
    /* Record when the new entries arrived, relative to the public ones. */
    if (err == FC_OK && decryptor->changed)
        err = fc_arrival_mark_view(view->replica, decryptor->source);

    if (decryptor->changed)
        view->needs_purge = true;
    const bool is_cycle_complete = *next == views->watch.count && !view->cycle_incomplete;
    /* Once the view has caught up, purge obsolete rows. `needs_purge` stays set while some are
     * left. */
    if (err == FC_OK && view->needs_purge && is_cycle_complete) {
        decryptor->changed = true;
        err = fc_replica_tidy(view->replica, PURGE_ROWS_PER_SLICE, &view->needs_purge);
    }
    if (err != FC_OK)
        return err;
    return fc_opened_totals_put(view->replica, &decryptor->totals);
}

/* Runs one slice in a write transaction of the view, and records how far the cycle has got. */
static enum fc_err run_follow_transaction(struct fc_private_views *views,
                                          struct fc_private_view *view, uint64_t deadline_us)
{
    struct fc_view_slice slice = {.decryptor = {.view = view->replica,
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
    if (err == FC_OK && (slice.decryptor.changed || slice.rows >= ROWS_WORTH_A_COMMIT))
        err = fc_replica_commit(view->replica);
    fc_replica_abort(view->replica); /* does nothing after a commit */
    fc_decryptor_finish(&slice.decryptor);

    /* If feeds are left, the next slice continues the cycle. Otherwise the cycle ends here. */
    if (err == FC_OK && next < views->watch.count) {
        view->cycle_next = views->watch.feeds[next].participant;
        return FC_OK;
    }
    if (err == FC_OK && !view->cycle_incomplete)
        view->followed_round = view->cycle_round;
    view->cycle_round = 0;
    return err;
}

/* Does one step of building or rebuilding the view's search index. */
static enum fc_err build_index(struct fc_private_view *view)
{
    /* The index gives each new version of an entry the next document number, and searches fail when
     * the numbers reach FC_PART_VIEW_DOCS. So when half are used up, start a "renewal": a rebuild
     * that numbers from 0 again, while the old index serves searches. */
    if (!view->index_incomplete &&
        fc_replica_index_has_numbered(view->replica, FC_PART_VIEW_DOCS / 2))
        view->needs_reindex = true;
    enum fc_err err = FC_OK;
    if (view->needs_reindex) {
        err = fc_replica_index_renew(view->replica);
        if (err == FC_OK)
            view->needs_reindex = false;
    }

    if (err == FC_OK)
        err = fc_replica_index_build(view->replica, INDEX_ENTRIES_PER_SLICE);
    view->index_incomplete = fc_replica_index_state(view->replica) != FC_INDEX_READY ||
                             fc_replica_index_renewal(view->replica) != FC_RENEWAL_NONE;
    return err;
}

static bool is_past_deadline(void *deadline_us)
{
    return fc_clock_mono_us() >= *(const uint64_t *)deadline_us;
}

/* Recomputes the attestations and linked text of as many offers as the deadline allows. */
static enum fc_err update_offers(struct fc_private_views *views, struct fc_private_view *view,
                                 uint64_t deadline_us)
{
    struct fc_offer_batch batch = {};
    enum fc_err err = fc_offer_batch_compute(&batch, view->replica, &fc_issuer_checks,
                                             is_past_deadline, &deadline_us);
    if (err == FC_OK)
        err = fc_offer_batch_store(&batch, view->replica);
    view->has_offer_jobs = err != FC_OK || batch.more;
    view->public_changes = fc_offer_public_change_count(views->watch.source);
    fc_offer_batch_finish(&batch);
    return err;
}

static enum fc_err update_view(struct fc_private_views *views, struct fc_private_view *view,
                               uint64_t deadline_us)
{
    /* Create a missing store only if the view has never caught up. Otherwise its absence counts as
     * damage. */
    enum fc_err err = fc_view_pool_acquire(views, view, view->followed_round == 0);
    if (err != FC_OK)
        return err;

    /* A view has no ledger or thesaurus, and borrows those of the public replica. */
    fc_derived_attach(view->replica, views->watch.source);
    if (is_behind(views, view) || view->needs_purge)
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

/* Deletes a damaged view's files and forgets its progress, so that the next update builds it from
 * scratch. */
static enum fc_err reset_damaged_view(struct fc_private_views *views, struct fc_private_view *view)
{
    view->ready = false;
    enum fc_err err = fc_view_pool_discard(views, view);
    if (err != FC_OK)
        return err;
    if (views->log)
        fc_log_say(views->log, FC_LOG_WARNING, "views/%s is damaged or missing: rebuilding it",
                   view->key.name);
    view->followed_round = view->cycle_round = view->entries = 0;
    view->totals = (struct fc_opened_totals){};
    view->damaged = false;
    return FC_OK;
}

void fc_view_record_failure(struct fc_private_views *views, struct fc_private_view *view,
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
    /* The store's LMDB map was full and has now grown, so the next update tries again. */
    if (err == FC_E_MAP_FULL)
        return FC_OK;
    /* Readers still use the damaged view, so its files cannot be deleted yet. */
    if (err == FC_E_AGAIN)
        return err;

    if (fc_view_error_is_damage(err)) {
        view->damaged = true;
        /* The next update rebuilds the view, so the first damage is not reported. It is only noted
         * in `failure`, which stays set until the view has caught up. Damage that recurs before
         * then is reported below. */
        if (view->failure == FC_OK) {
            view->failure = err;
            return FC_OK;
        }
    }

    if (err != FC_OK) {
        fc_view_record_failure(views, view, err);
    } else if (view->followed_round > 0 && (view->ready || !is_behind(views, view))) {
        /* A view becomes ready once it has caught up, and stays so while it follows later changes.
         */
        if (views->log && view->failure != FC_OK)
            fc_board_withdraw(views->log->board, FC_CONDITION_TASK_FAILING, view->key.name);
        view->ready = true;
        view->failure = FC_OK;
    }
    return err;
}
