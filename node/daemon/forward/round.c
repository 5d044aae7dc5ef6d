#include "node/daemon/forward/round.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/os/clock.h"
#include "node/state/pending/hash_folder.h"
#include "store/util/append.h"

enum {
    /* `review` saves a record before it submits it, and should be the one to report that. */
    SETTLE_MS = 3000,
    REMINDER_MS = 24 * 3600 * 1000,
};

enum fc_err fc_forward_round_target(struct fc_forward_round *round, enum fc_destination_role role,
                                    const char *url)
{
    size_t len = strlen(url);
    while (role != FC_DESTINATION_WEBHOOK && len > 0 && url[len - 1] == '/')
        len--;
    for (uint32_t i = 0; i < round->target_count; i++)
        if (role != FC_DESTINATION_WEBHOOK &&
            fc_span_eq(fc_span_str(round->targets[i].url), fc_span(url, len)))
            return FC_OK;
    char *copy = strndup(url, len);
    if (copy)
        round->targets[round->target_count++] = (struct fc_forward_target){role, copy};
    return copy ? FC_OK : FC_E_NOMEM;
}

void fc_forward_round_clear_targets(struct fc_forward_round *round)
{
    for (uint32_t i = 0; i < round->target_count; i++)
        free(round->targets[i].url);
    round->target_count = 0;
}

/* Takes the target's destination out of the current list, or creates it. */
static struct fc_destination *destination_of(struct fc_forward_round *round,
                                             const struct fc_forward_target *target)
{
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_destination *one = round->destinations[i];
        if (one && one->role == target->role && strcmp(one->url, target->url) == 0) {
            round->destinations[i] = NULL;
            return one;
        }
    }
    return fc_destination_create(round->source.home, target->role, target->url);
}

static enum fc_err remove_unused_state(const struct fc_forward_round *round)
{
    struct fc_hash_files saved;
    enum fc_err err = fc_hash_folder_list(round->source.home, &fc_folder_destinations, &saved);
    for (size_t i = 0; i < saved.count; i++) {
        bool used = false;
        for (uint32_t j = 0; j < round->destination_count; j++)
            used = used || fc_hash_eq(&round->destinations[j]->name, &saved.files[i].name);
        if (!used)
            fc_hash_folder_remove(round->source.home, &fc_folder_destinations,
                                  &saved.files[i].name);
    }
    free(saved.files);
    return err;
}

static enum fc_err match_targets(struct fc_forward_round *round)
{
    struct fc_destination *next[FC_FORWARD_DESTINATIONS];
    char sponsor[FC_OUTBOX_URL_BYTES];
    uint32_t count = 0;
    enum fc_err err = !round->gossiping && fc_outbox_sponsor(round->source.home, sponsor)
                          ? fc_forward_round_target(round, FC_DESTINATION_SPONSOR, sponsor)
                          : FC_OK;
    for (uint32_t i = 0; i < round->target_count; i++) {
        next[count] = destination_of(round, &round->targets[i]);
        count += next[count] != NULL;
    }
    for (uint32_t i = 0; i < round->destination_count; i++)
        fc_destination_destroy(round->destinations[i]);
    for (uint32_t i = 0; i < count; i++)
        round->destinations[i] = next[i];
    round->destination_count = count;
    return err == FC_OK && count == round->target_count ? remove_unused_state(round) : FC_E_NOMEM;
}

/* A charter stays until its carry list, which has the same time, has been delivered too. */
static bool is_delivered(const struct fc_forward_round *round, const struct fc_work *work,
                         size_t index)
{
    const struct fc_work_item *item = &work->items[index];
    for (size_t i = index; i < work->count && work->items[i].since_ms == item->since_ms; i++)
        for (uint32_t j = 0; j < round->destination_count; j++)
            if (work->items[i].kind == FC_WORK_FINISHED &&
                fc_destination_lacks(round->destinations[j], &work->items[i]))
                return false;
    return true;
}

static void conclude_items(struct fc_forward_round *round, const struct fc_work *work,
                           uint64_t now_ms)
{
    for (size_t i = 0; i < work->count; i++) {
        const struct fc_work_item *item = &work->items[i];
        bool settled = now_ms < item->changed_ms || now_ms - item->changed_ms >= SETTLE_MS;
        bool complete = fc_work_is_complete(round->source.ledger, item);
        round->busy = round->busy || complete || item->kind == FC_WORK_FINISHED;
        if (item->kind == FC_WORK_FINISHED && is_delivered(round, work, i))
            fc_hash_folder_remove(round->source.home, &fc_folder_outbox, &item->record.hash);
        else if (settled && complete)
            fc_buf_put(&round->complete, item->record.bytes);
    }
}

static void log_pending(struct fc_forward_round *round, const struct fc_pending_summary *next,
                        uint64_t now_ms)
{
    char age[FC_CLOCK_TEXT_BYTES];
    bool changed = next->decisions != round->summary.decisions;
    if (next->decisions > 0 && (changed || now_ms - round->reminded_ms >= REMINDER_MS)) {
        round->reminded_ms = now_ms;
        fc_log_say(round->log, FC_LOG_INFO,
                   "%" PRIu64 " pending for governors, the oldest for %s: run fedcat review",
                   next->decisions,
                   fc_clock_age(now_ms > next->oldest_ms ? now_ms - next->oldest_ms : 0, age));
    } else if (changed) {
        fc_log_say(round->log, FC_LOG_INFO, "nothing is pending for governors any more");
    }
}

static enum fc_err summarise(struct fc_forward_round *round, const struct fc_work *work,
                             uint64_t now_ms)
{
    struct fc_pending_summary next;
    memset(&next, 0, sizeof next);
    for (size_t i = 0; i < work->count; i++) {
        const struct fc_work_item *item = &work->items[i];
        if (fc_work_is_decision(item) && (next.decisions++ == 0 || item->since_ms < next.oldest_ms))
            next.oldest_ms = item->since_ms;
    }
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_pending_destination *one = &next.destinations[next.destination_count];
        fc_destination_summarise(round->destinations[i], work, one);
        round->busy = round->busy || one->undelivered > 0;
        if (round->destinations[i]->role != FC_DESTINATION_SPONSOR || one->undelivered > 0)
            next.destination_count++;
        else
            memset(one, 0, sizeof *one);
    }
    log_pending(round, &next, now_ms);
    bool same =
        round->err == FC_OK && next.decisions == round->summary.decisions &&
        next.oldest_ms == round->summary.oldest_ms &&
        memcmp(next.destinations, round->summary.destinations, sizeof next.destinations) == 0;
    memcpy(&round->summary, &next, sizeof next);
    return same ? FC_OK : fc_pending_summary_write(round->source.home, &next);
}

static uint64_t count_recoveries(const struct fc_ledger *ledger)
{
    uint64_t count = 0;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant one;
        fc_ledger_participant_at(ledger, i, &one);
        count += one.certificate->certificate.incarnation - 1u;
    }
    return count;
}

static enum fc_err forward(struct fc_forward_round *round, const struct fc_work *work,
                           uint64_t now_ms)
{
    enum fc_err first = FC_OK;
    uint64_t recoveries = count_recoveries(round->source.ledger);
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_destination *destination = round->destinations[i];
        fc_destination_update(destination, work, round->log, now_ms);
        fc_destination_note_recoveries(destination, recoveries);
        enum fc_err saved = fc_destination_save(destination, round->source.home);
        enum fc_err sent = fc_forward_send_due(&round->source, destination, work, now_ms);
        first = first != FC_OK ? first : saved != FC_OK ? saved : sent;
        round->busy = round->busy || destination->delivery.count > 0;
    }
    conclude_items(round, work, now_ms);
    enum fc_err err = summarise(round, work, now_ms);
    return first != FC_OK ? first : err;
}

void fc_forward_round_run(void *ctx)
{
    struct fc_forward_round *round = ctx;
    struct fc_work work = {0};
    uint64_t now_ms = fc_clock_wall_ms();
    enum fc_err err = match_targets(round);
    if (err == FC_OK)
        err = fc_work_collect(round->source.home, round->source.ledger, now_ms, &work);
    round->waiting = work.count > 0;
    round->busy = false;
    if (err == FC_OK)
        err = forward(round, &work, now_ms);
    if (err != FC_OK && err != round->err)
        fc_log_say(round->log, FC_LOG_ERROR, "cannot update the pending work in %s: %s",
                   round->source.home->path, fc_err_text(err));
    round->err = err;
    fc_pending_work_finish(&work);
}

void fc_forward_round_finish(struct fc_forward_round *round)
{
    for (uint32_t i = 0; i < round->destination_count; i++)
        atomic_store(&round->destinations[i]->stop, true);
    for (uint32_t i = 0; i < round->destination_count; i++)
        fc_destination_destroy(round->destinations[i]);
    fc_forward_round_clear_targets(round);
    fc_buf_finish(&round->complete);
}
