#include "node/daemon/tasks/signing/clone_watch.h"

#include "node/control/rpc/signing.h"
#include "node/os/clock.h"
#include "node/state/home/restored.h"
#include "store/util/date.h"
#include "store/util/sorted_set.h"

/* Replaces `watch->known` with the operator's stored checkpoints, and calls `inspect` for those
 * that are new. `inspect` may be NULL. */
static void update_known(struct fc_clone_watch *watch,
                         void (*inspect)(void *ctx, const struct fc_held *checkpoint), void *ctx)
{
    const struct fc_ledger *ledger = fc_replica_ledger(watch->service->replica);
    struct fc_buf stored = {};
    for (size_t i = 0; i < fc_ledger_checkpoint_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_checkpoint_at(ledger, i);
        const struct fc_hash *hash = &held->record.hash;
        if (!fc_hash_eq(&held->checkpoint.participant, &watch->service->operator_id))
            continue;
        if (inspect && !watch->known.failed &&
            !fc_sorted_set_has(&watch->known, hash, sizeof *hash))
            inspect(ctx, held);
        (void)fc_sorted_set_add(&stored, hash, sizeof *hash);
    }
    fc_buf_finish(&watch->known);
    watch->known = stored;
}

void fc_clone_watch_init(struct fc_clone_watch *watch, struct fc_service *service,
                         const struct fc_log *log)
{
    *watch = (struct fc_clone_watch){
        .service = service, .log = log, .is_after_restore = fc_restored_pending(service->home)};
    update_known(watch, nullptr, nullptr);
}

void fc_clone_watch_finish(struct fc_clone_watch *watch)
{
    fc_buf_finish(&watch->known);
}

void fc_clone_watch_add_own(struct fc_clone_watch *watch, struct fc_span record)
{
    struct fc_record parsed;
    if (fc_record_parse(record, &parsed) == FC_OK)
        (void)fc_sorted_set_add(&watch->known, &parsed.hash, sizeof parsed.hash);
}

struct inspection {
    const struct fc_clone_watch *watch;
    const struct fc_key *feed_key;
    uint64_t now_ms;
};

/* Whether this node may have signed a checkpoint with this date before it started, and then lost it
 * in a restore or a rollback. Its clock may have been ahead when it signed. */
static bool may_be_from_own_past(const struct inspection *inspection, uint64_t time_ms,
                                 uint64_t started_ms)
{
    if (time_ms <= started_ms || time_ms > inspection->now_ms + FC_SKEW_MS)
        return true;
    /* Peers confirm a clock that is ahead by up to FC_SKEW_MS, so the date alone proves nothing
     * until that long after the start. Until then, a checkpoint is taken for the node's own if it
     * arrives before its date, or while the node catches up after a restore. */
    if (time_ms > started_ms + FC_SKEW_MS)
        return false;
    return time_ms > inspection->now_ms || inspection->watch->is_after_restore;
}

static void inspect_checkpoint(void *ctx, const struct fc_held *held)
{
    const struct inspection *inspection = ctx;
    struct fc_gate *gate = &inspection->watch->service->gate;
    const uint64_t now_us = fc_clock_mono_us(), time_ms = held->checkpoint.time_ms;
    const uint64_t started_ms = inspection->now_ms - ((now_us - gate->started_us) / 1000);
    if (may_be_from_own_past(inspection, time_ms, started_ms) ||
        !fc_record_signed_by(&held->record, inspection->feed_key))
        return;

    char date[FC_DATE_TEXT_BYTES];
    struct fc_error detail; /* only a text buffer */
    (void)fc_error_set(&detail, FC_OK,
                       "another machine signed a checkpoint with this node's key at %s",
                       fc_date_text(time_ms, date));
    if (now_us >= gate->cloned_until_us)
        fc_log_say(inspection->watch->log, FC_LOG_WARNING, "%s", detail.text);
    fc_board_post_event(inspection->watch->log->board, FC_CONDITION_NODE_CLONED, "checkpoint",
                        detail.text);
    fc_gate_note_clone(gate, now_us);
}

void fc_clone_watch_run(struct fc_clone_watch *watch, const struct fc_key *feed_key)
{
    /* When this process started is known only while the clock is confirmed. */
    const struct fc_gate_verdict verdict = fc_signing_check(watch->service, FC_GATE_UNATTENDED);
    if (verdict.state != FC_GATE_OPEN && verdict.state != FC_GATE_CLONED)
        return;
    update_known(watch, inspect_checkpoint, &(struct inspection){watch, feed_key, verdict.time_ms});
    watch->is_after_restore = false;
}
