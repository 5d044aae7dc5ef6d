#include "node/daemon/tasks/store/view_scrubbing.h"

#include <string.h>

#include "node/formats/vc_proofs/issuer_checks.h"
#include "node/state/restricted/view_pool.h"
#include "store/derived/offers/batch.h"
#include "store/derived/views/derived.h"

enum { WAIT_US = 20 * 1000 };

void fc_view_scrubbing_finish(struct fc_view_scrubbing *scrubbing)
{
    if (!scrubbing->view)
        return;
    fc_scrubbing_finish(&scrubbing->pass);
    fc_view_pool_release(scrubbing->views, scrubbing->view);
    scrubbing->view = nullptr;
}

enum fc_err fc_view_scrubbing_answer(void *ctx, uint64_t *ticket)
/* The first call asks only for a pass over the main store. The pass over the views is requested by
 * the first poll that finds the main store done. */
{
    struct fc_view_scrubbing *scrubbing = ctx;
    if (*ticket == 0)
        *ticket = fc_scrubbing_request(scrubbing->store);
    enum fc_err err = fc_scrubbing_result(scrubbing->store, *ticket);
    if (err != FC_OK || *ticket <= scrubbing->succeeded)
        return err;
    /* The main store is done. Report the failure of the views' pass, or else request that pass. */
    if (*ticket <= scrubbing->finished)
        return scrubbing->failure;
    if (*ticket > scrubbing->wanted)
        scrubbing->wanted = *ticket;
    return FC_E_AGAIN;
}

uint64_t fc_view_scrubbing_due_us(const struct fc_view_scrubbing *scrubbing)
{
    if (scrubbing->finished >= scrubbing->wanted)
        return UINT64_MAX;
    return scrubbing->view ? fc_scrubbing_due_us(&scrubbing->pass) : scrubbing->next_us;
}

/* Starts a pass: refreshes the list of views and records the current round. Like begin_view and
 * step_view, it returns FC_E_AGAIN to say that the pass continues. Any other result of these three
 * functions ends the pass. */
static enum fc_err begin_pass(struct fc_view_scrubbing *scrubbing)
{
    struct fc_private_views *views = scrubbing->views;
    enum fc_err err = fc_view_pool_load_keys(views);
    if (err == FC_OK && views->count > 0)
        err = fc_feed_watch_update(&views->watch, 0);
    scrubbing->started = scrubbing->wanted;
    scrubbing->round = views->watch.round;
    scrubbing->last[0] = 0;
    return err == FC_OK ? FC_E_AGAIN : err;
}

/* Starts on the view after `last`, or returns FC_OK if there is none. A view is scrubbed once it
 * has followed everything that was removed before the pass began. */
static enum fc_err begin_view(struct fc_view_scrubbing *scrubbing, uint64_t now_us)
{
    struct fc_private_views *views = scrubbing->views;
    size_t at = fc_view_pool_find(views, scrubbing->last);
    if (at < views->count && strcmp(views->list[at]->key.name, scrubbing->last) == 0)
        at++;
    if (at == views->count)
        return FC_OK;

    struct fc_private_view *view = views->list[at];
    if (now_us < view->retry_us) /* the view's last update failed, and so does this pass */
        return view->failure;
    /* Wait while the view is about to be removed or rebuilt, or has not caught up yet. */
    if (view->gone || view->damaged || !view->ready || view->followed_round < scrubbing->round) {
        scrubbing->next_us = now_us + WAIT_US;
        return FC_E_AGAIN;
    }

    enum fc_err err = fc_view_pool_acquire(views, view, false);
    if (err != FC_OK) {
        view->ready = false; /* its next update finds out why */
        return FC_E_AGAIN;
    }
    fc_derived_attach(view->replica, scrubbing->store->replica);
    /* Offers hold copies of the entries that they link to. Update them first, so that no copy of
     * deleted text survives. */
    err = fc_offers_catch_up(view->replica, &fc_issuer_checks);
    if (err != FC_OK) {
        fc_view_pool_release(views, view);
        return err;
    }

    scrubbing->view = view;
    scrubbing->pass = (struct fc_scrubbing){
        .replica = view->replica, .log = scrubbing->store->log, .name = "a private view"};
    (void)fc_scrubbing_request(&scrubbing->pass);
    return FC_E_AGAIN;
}

/* Runs one step on the current view, and releases the view when it is done. `last` advances only on
 * success. So a view that turns out to be damaged is visited again, once it has been deleted and
 * rebuilt. */
static enum fc_err step_view(struct fc_view_scrubbing *scrubbing, uint64_t now_us)
{
    struct fc_private_view *view = scrubbing->view;
    enum fc_err err = FC_E_AGAIN;
    if (!view->gone && !view->damaged) {
        fc_derived_attach(view->replica, scrubbing->store->replica);
        fc_scrubbing_run(&scrubbing->pass, now_us, false);
        err = fc_scrubbing_result(&scrubbing->pass, scrubbing->pass.wanted);
        if (err == FC_E_AGAIN)
            return err;
    }
    if (err == FC_E_CORRUPT)
        view->damaged = true;
    if (err == FC_OK)
        memcpy(scrubbing->last, view->key.name, sizeof scrubbing->last);
    fc_view_scrubbing_finish(scrubbing);
    return err == FC_OK || err == FC_E_CORRUPT ? FC_E_AGAIN : err;
}

/* Advances the pass over the views by one step: begins the pass, continues with the current view,
 * or moves on to the next view. Records the result when the pass ends. */
void fc_view_scrubbing_run(struct fc_view_scrubbing *scrubbing, uint64_t now_us)
{
    if (now_us < fc_view_scrubbing_due_us(scrubbing))
        return;

    enum fc_err err;
    if (scrubbing->started == scrubbing->finished)
        err = begin_pass(scrubbing);
    else if (scrubbing->view)
        err = step_view(scrubbing, now_us);
    else
        err = begin_view(scrubbing, now_us);
    if (err == FC_E_AGAIN)
        return;
    scrubbing->finished = scrubbing->started;
    if (err == FC_OK)
        scrubbing->succeeded = scrubbing->finished;
    else
        /* FC_E_MISSING would tell the requester that its ticket is unknown. */
        scrubbing->failure = err == FC_E_MISSING ? FC_E_IO : err;
}
