#include "node/daemon/tasks/store/scrubbing.h"

#include "node/os/clock.h"

enum {
    STEP_BYTES = 2 * 1024 * 1024, /* work per step; small, because publishers wait for each step */
    PAUSE_US = 4 * 1000,          /* between steps, so that a command can send several requests */
    CHECK_POLL_US = 10 * 1000,
    WAIT_US = 200 * 1000,
    /* The store's memory map cannot grow during the page check, so this much is reserved
     * beforehand. */
    CHECK_RESERVE_BYTES = 512 * 1024 * 1024,
};

/* LMDB trusts the pages that it reads, so damage must be found before the pass meets it. */
static void check_pages(void *arg)
{
    struct fc_scrubbing *scrubbing = arg;
    struct fc_kv *kv = fc_replica_kv(scrubbing->replica);
    struct fc_kv_reader *reader = nullptr;
    struct fc_txn *txn;
    enum fc_err err = fc_kv_reader_open(kv, &reader);
    if (err == FC_OK)
        err = fc_kv_reader_begin(reader, &txn);
    if (err == FC_OK) {
        err = fc_kv_check(kv);
        fc_kv_reader_end(reader);
    }
    fc_kv_reader_close(reader);
    scrubbing->check_result = err;
}

void fc_scrubbing_finish(struct fc_scrubbing *scrubbing)
{
    fc_call_wait(&scrubbing->check);
    scrubbing->checking = false;
    fc_scrub_destroy(scrubbing->pass);
    scrubbing->pass = nullptr;
}

static const char *name_of(const struct fc_scrubbing *scrubbing)
{
    return scrubbing->name ? scrubbing->name : "the store";
}

static void end_pass(struct fc_scrubbing *scrubbing, enum fc_err err)
{
    fc_scrubbing_finish(scrubbing);
    scrubbing->finished = scrubbing->started;
    if (err == FC_OK) {
        scrubbing->succeeded = scrubbing->finished;
        return;
    }
    /* FC_E_AGAIN would tell the holder of a ticket to keep waiting. */
    scrubbing->failure = err == FC_E_AGAIN ? FC_E_IO : err;
    fc_log_say(scrubbing->log, FC_LOG_ERROR, "cannot erase removed content from %s: %s",
               name_of(scrubbing), fc_scrub_error_text(err));
}

static enum fc_err start_pass(struct fc_scrubbing *scrubbing)
{
    enum fc_err err = fc_kv_reserve(fc_replica_kv(scrubbing->replica), CHECK_RESERVE_BYTES);
    if (err == FC_OK)
        err = fc_scrub_create(scrubbing->replica, &scrubbing->pass);
    if (err != FC_OK)
        return err;
    static const struct fc_call_kind kind = {"page-check", FC_THREAD_READER};
    scrubbing->checking = true;
    fc_call_start(&scrubbing->check, &kind, check_pages, scrubbing);
    return FC_OK;
}

/* Waits for the page check, returns its result once, and after that does one step per call. Raises
 * `*pause_us` if there is nothing to do but wait. */
static enum fc_err step_pass(struct fc_scrubbing *scrubbing, bool long_reader, uint64_t *pause_us)
{
    enum fc_scrub_state state;
    if (!fc_call_is_done(&scrubbing->check)) {
        *pause_us = CHECK_POLL_US;
        return FC_OK;
    }
    if (scrubbing->checking) {
        scrubbing->checking = false;
        return scrubbing->check_result;
    }
    enum fc_err err = fc_scrub_step(scrubbing->pass, STEP_BYTES, long_reader, &state);
    if (err == FC_OK && state == FC_SCRUB_WAITING) {
        *pause_us = WAIT_US;
    } else if (err == FC_OK && state == FC_SCRUB_DONE) {
        fc_log_say(scrubbing->log, FC_LOG_INFO, "erased removed content from %s in %.1f s",
                   name_of(scrubbing), (double)(fc_clock_mono_us() - scrubbing->started_us) / 1e6);
        end_pass(scrubbing, FC_OK);
    }
    return err;
}

uint64_t fc_scrubbing_request(struct fc_scrubbing *scrubbing)
{
    /* Always wait for a new pass: a running one may already have copied what was just removed. */
    scrubbing->wanted = scrubbing->started + 1;
    scrubbing->requests++;
    return scrubbing->wanted;
}

enum fc_err fc_scrubbing_result(const struct fc_scrubbing *scrubbing, uint64_t ticket)
{
    if (ticket > scrubbing->wanted) /* from before a restart */
        return FC_E_MISSING;
    if (ticket <= scrubbing->succeeded)
        return FC_OK;
    if (ticket <= scrubbing->finished)
        return scrubbing->failure;
    return FC_E_AGAIN;
}

void fc_scrubbing_fail(struct fc_scrubbing *scrubbing, enum fc_err err)
{
    if (scrubbing->finished < scrubbing->wanted) {
        scrubbing->started = scrubbing->wanted;
        end_pass(scrubbing, err);
    }
}

uint64_t fc_scrubbing_due_us(const struct fc_scrubbing *scrubbing)
{
    return scrubbing->finished < scrubbing->wanted ? scrubbing->next_us : UINT64_MAX;
}

/* Advances the scrubbing by one step. Before a pass can start, `drop_copies` must have succeeded,
 * and no long reader may be running. The pass then checks the store's pages and copies the rows
 * (step_pass).
 *
 * Tickets are answered by the numbers of passes. So a request that fails early or needs no work
 * also uses up a number, although no real pass runs. */
void fc_scrubbing_run(struct fc_scrubbing *scrubbing, uint64_t now_us, bool long_reader)
{
    uint64_t pause_us = PAUSE_US;
    enum fc_err err = FC_OK;
    if (now_us < fc_scrubbing_due_us(scrubbing))
        return;
    if (!scrubbing->pass && scrubbing->drop_copies)
        err = scrubbing->drop_copies(scrubbing->ctx, scrubbing->requests);
    if (err == FC_E_AGAIN) {
        err = FC_OK; /* wait for the copies to go */
    } else if (err != FC_OK) {
        scrubbing->started++; /* counts as a failed pass */
    } else if (scrubbing->pass) {
        err = step_pass(scrubbing, long_reader, &pause_us);
    } else if (!fc_scrub_needed(scrubbing->replica)) {
        scrubbing->started++; /* nothing was removed, so the pass succeeds without any work */
        end_pass(scrubbing, FC_OK);
    } else if (long_reader) { /* no page can be freed while that reader runs */
        pause_us = WAIT_US;
    } else {
        scrubbing->started++;
        scrubbing->started_us = now_us;
        err = start_pass(scrubbing);
    }
    if (err != FC_OK)
        end_pass(scrubbing, err);
    scrubbing->next_us = fc_clock_mono_us() + pause_us;
}
