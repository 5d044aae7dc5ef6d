#include "node/daemon/tasks/derived/offer_worker.h"

#include <stdlib.h>

#include "node/daemon/tasks/derived/batch_thread.h"
#include "node/formats/vc_proofs/issuer_checks.h"
#include "node/os/clock.h"
#include "store/derived/offers/batch.h"
#include "store/derived/offers/lookup.h"

enum {
    BATCH_US = 40 * 1000, /* computing time per batch, and so the longest that a revocation waits */
    /* The pause once all work is done, so that several single changes share a commit. */
    PAUSE_US = 10 * 1000,
    /* A longer pause, used while the changes concern no link or evidence. */
    QUIET_PAUSE_US = 200 * 1000,
    /* A batch waits this long after a new change, so that the change is sent to peers before the
     * batch occupies a CPU. */
    HEAD_START_US = 5 * 1000,
    WRITING_US = 1000 * 1000, /* how long after an arrival more are expected */
    /* A batch runs this often even if the change counters stay the same, because they miss some
     * changes, such as pinning a charter. */
    RECHECK_US = 10 * 1000 * 1000,
    START_US = 500 * 1000, /* for a node that has just started to catch up first */
    RETRY_US = 1000 * 1000,
    SETTLE_US = 60 * 1000 * 1000, /* the longest that fc_offer_worker_settle waits for the thread */
};

struct fc_offer_worker {
    struct fc_replica *replica;
    const struct fc_log *log;
    struct fc_batch_thread thread;
    struct fc_offer_batch batch; /* the thread's while it is busy */
    struct fc_offer_mark mark;   /* the store's change counters when the last batch began */
    /* Whether the search index is ready, which batches need, and whether there may be work to
     * do. */
    bool has_index, has_changes;
    uint64_t next_us;              /* earliest time of the next batch */
    uint64_t recheck_us;           /* when to run one even without changes */
    uint64_t arrivals, arrival_us; /* the count of accepted records, and when it last changed */
    enum fc_err failure;           /* the last that was logged */
    struct fc_buf uncarried_list;  /* see fc_offer_worker_uncarried_list */
    /* Batches are numbered from 1, so `batches_begun` is the number of the latest. A batch
     * "settles" if it leaves no work due, and `settled` is the number of the last batch that
     * did. */
    uint64_t batches_begun, settled;
    /* The state of fc_offer_worker_settle. `request` identifies the erasure request that is
     * waiting. `awaited_batch` is the first batch to begin after that request, and the wait ends
     * when `settled` reaches it. `settle_deadline_us` is when to give up waiting, or 0 if nobody
     * waits. */
    uint64_t request, awaited_batch, settle_deadline_us;
    /* The first assembly after a start or a rebuild of the index `epoch`. It concerns the
     * `documents` that there were when the node had caught up, which `batch` is the first to see.
     */
    struct {
        enum { CATCHING_UP, ASSEMBLING, COMPLETE } state;
        uint64_t epoch, documents, batch;
    } first;
};

static enum fc_err compute_batch(void *ctx)
{
    struct fc_offer_worker *worker = ctx;
    struct fc_replica *replica;
    enum fc_err err = fc_reader_begin(worker->thread.reader, &replica);
    if (err != FC_OK)
        return err;
    err = fc_offer_batch_compute(&worker->batch, replica, &fc_issuer_checks,
                                 fc_batch_thread_should_stop, &worker->thread);
    fc_reader_end(worker->thread.reader);
    return err;
}

enum fc_err fc_offer_worker_create(struct fc_replica *replica, struct fc_readers *readers,
                                   const struct fc_log *log, struct fc_offer_worker **out)
{
    struct fc_offer_worker *worker = calloc(1, sizeof *worker);
    *out = worker;
    if (!worker)
        return FC_E_NOMEM;
    worker->replica = replica;
    worker->log = log;
    worker->next_us = worker->recheck_us = fc_clock_mono_us() + START_US;
    worker->thread = (struct fc_batch_thread){
        .name = "offers", .readers = readers, .compute = compute_batch, .ctx = worker};
    return FC_OK;
}

void fc_offer_worker_destroy(struct fc_offer_worker *worker)
{
    if (!worker)
        return;
    fc_batch_thread_finish(&worker->thread);
    fc_offer_batch_finish(&worker->batch);
    fc_buf_finish(&worker->uncarried_list);
    free(worker);
}

int fc_offer_worker_fd(const struct fc_offer_worker *worker)
{
    return fc_batch_thread_fd(&worker->thread);
}

uint64_t fc_offer_worker_due_us(const struct fc_offer_worker *worker)
{
    if (!worker->has_index || worker->thread.busy)
        return UINT64_MAX;
    return worker->has_changes ? worker->next_us : worker->recheck_us;
}

static void handle_failure(struct fc_offer_worker *worker, enum fc_err err, uint64_t now_us)
{
    worker->has_changes = true;
    /* FC_E_MAP_FULL means that the store's memory map was too small. It has been enlarged since, so
     * retry at once. */
    worker->next_us = now_us + (err == FC_E_MAP_FULL ? 0 : RETRY_US);
    if (err == FC_E_AGAIN || err == FC_E_MAP_FULL || err == worker->failure)
        return;
    worker->failure = err;
    /* The condition below tells the operator, and what the node has is better than nothing. */
    if (worker->first.state == ASSEMBLING)
        worker->first.state = COMPLETE;
    fc_log_condition(worker->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, "offers",
                     "cannot update linked entries and attestations: %s; the node will retry",
                     fc_err_text(err));
}

/* Returns how long to wait before the next batch. */
static uint64_t pause_after_batch(const struct fc_offer_worker *worker, uint64_t now_us)
{
    const struct fc_offer_batch *batch = &worker->batch;
    /* Most offers have a link that leads nowhere, which makes work but changes nothing. After a
     * batch of only such work, yield to active writers, unless fc_offer_worker_settle is
     * waiting. */
    if (batch->changed_nothing && now_us < worker->arrival_us + WRITING_US &&
        worker->settled >= worker->awaited_batch)
        return QUIET_PAUSE_US;
    if (!batch->settled) /* work is left over */
        return 0;
    /* All is done. New changes are urgent only if the catalogue has any links or evidence. */
    return batch->has_dependencies ? PAUSE_US : QUIET_PAUSE_US;
}

/* Stores the batch that the thread has computed, and schedules the next. `err` is the result of the
 * computation. */
static void store_batch(struct fc_offer_worker *worker, enum fc_err err, uint64_t now_us)
{
    struct fc_offer_batch *batch = &worker->batch;
    if (err == FC_OK)
        err = fc_offer_batch_store(batch, worker->replica);
    if (err != FC_OK) {
        handle_failure(worker, err, now_us);
        return;
    }
    if (worker->failure != FC_OK)
        fc_board_withdraw(worker->log->board, FC_CONDITION_TASK_FAILING, "offers");
    worker->failure = FC_OK;
    worker->has_changes |= batch->more;
    worker->next_us = now_us + pause_after_batch(worker, now_us);
    if (batch->settled)
        worker->settled = worker->batches_begun;
    if (worker->first.state == ASSEMBLING && worker->batches_begun >= worker->first.batch &&
        (batch->settled || batch->oldest_due >= worker->first.documents))
        worker->first.state = COMPLETE;
    worker->recheck_us = now_us + RECHECK_US;
    fc_buf_clear(&worker->uncarried_list);
    fc_buf_append(&worker->uncarried_list, batch->uncarried_list.data, batch->uncarried_list.len);
}

void fc_offer_worker_run(struct fc_offer_worker *worker, uint64_t now_us)
{
    struct fc_offer_mark mark;
    enum fc_err err;
    if (fc_batch_thread_collect(&worker->thread, &err))
        store_batch(worker, err, now_us);
    if (worker->thread.busy)
        return;

    /* Read the change counters. That fails while the search index is not ready. */
    worker->has_index = fc_offer_mark(worker->replica, &mark);
    if (mark.arrivals != worker->arrivals) {
        worker->arrivals = mark.arrivals;
        worker->arrival_us = now_us;
        if (!worker->has_changes && worker->next_us < now_us + HEAD_START_US)
            worker->next_us = now_us + HEAD_START_US;
    }
    worker->has_changes |= !fc_offer_mark_eq(&mark, &worker->mark);
    if (now_us < fc_offer_worker_due_us(worker))
        return;

    worker->mark = mark;
    worker->has_changes = false;
    worker->batches_begun++;
    err = fc_batch_thread_begin(&worker->thread, BATCH_US);
    if (err != FC_OK)
        handle_failure(worker, err, now_us);
}

bool fc_offer_worker_is_complete(struct fc_offer_worker *worker, bool (*has_caught_up)(void *ctx),
                                 void *ctx)
{
    struct fc_offer_mark mark;
    const bool has_index = fc_offer_mark(worker->replica, &mark);
    if (!has_index || mark.epoch != worker->first.epoch)
        worker->first.state = CATCHING_UP;
    worker->first.epoch = mark.epoch;
    if (worker->first.state == CATCHING_UP && has_index && has_caught_up(ctx)) {
        struct fc_offers_state state = {};
        (void)fc_offers_state(worker->replica, &state);
        worker->first.state = state.pending > 0 ? ASSEMBLING : COMPLETE;
        worker->first.documents = mark.documents;
        worker->first.batch = worker->batches_begun + 1;
        if (state.pending > 0) {
            worker->has_changes = true;
            worker->next_us = 0;
        }
    }
    return worker->first.state == COMPLETE;
}

enum fc_err fc_offer_worker_settle(void *worker, uint64_t request)
{
    struct fc_offer_worker *self = worker;
    const uint64_t now_us = fc_clock_mono_us();
    /* For a new request, only a batch that begins from now on counts. Make one due at once. */
    if (request != self->request) {
        self->request = request;
        self->awaited_batch = self->batches_begun + 1;
        self->next_us = now_us;
        self->has_changes = true;
    }
    if (self->settle_deadline_us == 0)
        self->settle_deadline_us = now_us + SETTLE_US;

    /* Keep the caller waiting only while the thread can be expected to finish: the index is ready,
     * the deadline has not passed, and batches are not failing. */
    const bool nothing_to_await = self->settled >= self->awaited_batch || !self->has_index;
    if (!nothing_to_await && now_us < self->settle_deadline_us && self->failure == FC_OK)
        return FC_E_AGAIN;
    self->settle_deadline_us = 0;
    if (self->settled >= self->awaited_batch)
        return FC_OK;

    /* The wait is over: do the remaining work on this thread. */
    fc_batch_thread_stop(&self->thread);
    self->has_changes = true;
    return fc_offers_catch_up(self->replica, &fc_issuer_checks);
}

struct fc_span fc_offer_worker_uncarried_list(const struct fc_offer_worker *worker)
{
    return worker->uncarried_list.failed ? (struct fc_span){}
                                         : fc_buf_span(&worker->uncarried_list);
}
