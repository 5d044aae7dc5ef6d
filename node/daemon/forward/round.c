#include "node/daemon/forward/round.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/daemon/forward/destination.h"
#include "node/daemon/forward/requests.h"
#include "node/daemon/tasks/restore_watch.h"
#include "node/os/clock.h"
#include "node/state/home/hash_folder.h"
#include "node/state/pending/pairs.h"
#include "node/state/pending/renewals.h"
#include "store/util/append.h"

enum {
    /* How long to wait before submitting a record that has enough signatures. `fedcat review` saves
     * a record just before it submits it, and should get there first so that it can report the
     * result. */
    SUBMIT_DELAY_MS = 3000,
    REMINDER_MS = 24 * 3600 * 1000,
};

enum fc_err fc_forward_round_add_target(struct fc_forward_round *round,
                                        enum fc_destination_role role, const char *url)
{
    /* A node's URL loses its trailing slashes, because paths are appended to it. The webhook's URL
     * is used as it is. */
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
static struct fc_destination *take_destination(struct fc_forward_round *round,
                                               const struct fc_forward_target *target)
{
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_destination *destination = round->destinations[i];
        if (destination && destination->role == target->role &&
            strcmp(destination->url, target->url) == 0) {
            round->destinations[i] = nullptr;
            return destination;
        }
    }
    return fc_destination_create(round->source.home, target->role, target->url);
}

/* Deletes the state files of destinations that no longer exist. */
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

/* Gives each target a destination, and removes the others with their saved state. The sponsor is a
 * target only while no peer receives this node's records. */
static enum fc_err sync_destinations(struct fc_forward_round *round)
{
    struct fc_destination *next[FC_FORWARD_DESTINATIONS];
    char sponsor[FC_OUTBOX_URL_BYTES];
    uint32_t count = 0;
    enum fc_err err = FC_OK;
    if (!round->gossiping && fc_outbox_sponsor(round->source.home, sponsor))
        err = fc_forward_round_add_target(round, FC_DESTINATION_SPONSOR, sponsor);
    for (uint32_t i = 0; i < round->target_count; i++) {
        next[count] = take_destination(round, &round->targets[i]);
        if (next[count])
            count++;
    }
    for (uint32_t i = 0; i < round->destination_count; i++)
        fc_destination_destroy(round->destinations[i]);
    for (uint32_t i = 0; i < count; i++)
        round->destinations[i] = next[i];
    round->destination_count = count;
    if (err != FC_OK || count != round->target_count)
        return FC_E_NOMEM;
    return remove_unused_state(round);
}

/* Whether the finished record at `index` may leave the outbox. Every destination that needs the
 * record must have received it. The same must hold for the finished records that follow it in
 * `work` and were stored at the same time.
 *
 * The second condition keeps a charter in the outbox until its carry list has been delivered too.
 * That list names the earlier decisions that stay in force. */
static bool is_delivered(const struct fc_forward_round *round, const struct fc_work *work,
                         size_t index)
{
    const struct fc_work_item *item = &work->items[index];
    for (size_t i = index; i < work->count && work->items[i].since_ms == item->since_ms; i++)
        for (uint32_t j = 0; j < round->destination_count; j++)
            if (work->items[i].kind == FC_WORK_FINISHED &&
                fc_destination_needs(round->destinations[j], &work->items[i]))
                return false;
    return true;
}

/* Removes delivered records from the outbox, and adds those with enough signatures to
 * round->complete. */
static void conclude_items(struct fc_forward_round *round, const struct fc_work *work,
                           uint64_t now_ms)
{
    for (size_t i = 0; i < work->count; i++) {
        const struct fc_work_item *item = &work->items[i];
        /* The delay also counts as over if the clock was set back. */
        bool delay_is_over =
            now_ms < item->changed_ms || now_ms - item->changed_ms >= SUBMIT_DELAY_MS;
        bool complete = fc_work_is_complete(round->source.ledger, item);
        round->busy = round->busy || complete || item->kind == FC_WORK_FINISHED;
        if (item->kind == FC_WORK_FINISHED && is_delivered(round, work, i))
            fc_hash_folder_remove(round->source.home, &fc_folder_outbox, &item->record.hash);
        else if (delay_is_over && complete)
            fc_buf_put(&round->complete, fc_buf_span(&item->bytes));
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

static bool has_certificate_for(const struct fc_work *work, const struct fc_hash *participant)
{
    for (size_t i = 0; i < work->count; i++) {
        struct fc_certificate certificate;
        if (work->items[i].record.type == FC_RECORD_CERTIFICATE &&
            fc_certificate_parse(&work->items[i].record, &certificate) == FC_OK &&
            fc_hash_eq(&certificate.participant, participant))
            return true;
    }
    return false;
}

static void count_decision(struct fc_pending_summary *summary, uint64_t since_ms)
{
    if (summary->decisions == 0 || since_ms < summary->oldest_ms)
        summary->oldest_ms = since_ms;
    summary->decisions++;
}

/* Counts the members whose certificates are due for renewal, unless a new certificate is already in
 * `work`. Renewals are not forwarded, because every governor's node finds them by itself. */
static void count_renewals(const struct fc_forward_round *round, const struct fc_work *work,
                           uint64_t now_ms, struct fc_pending_summary *summary)
{
    const struct fc_ledger *ledger = round->source.ledger;
    if (!round->is_configured_to_govern && !fc_renewals_have_governor(round->source.home, ledger))
        return;
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(ledger, i, &member);
        if (!fc_renewal_is_due(&member, now_ms) || has_certificate_for(work, &member.id))
            continue;
        const uint64_t due_ms = fc_renewal_due_ms(&member.certificate->certificate);
        summary->renewals++;
        count_decision(summary, due_ms);
    }
}

static enum fc_err update_summary(struct fc_forward_round *round, const struct fc_work *work,
                                  uint64_t now_ms)
{
    struct fc_pending_summary next;
    memset(&next, 0, sizeof next);
    for (size_t i = 0; i < work->count; i++) {
        const struct fc_work_item *item = &work->items[i];
        if (fc_work_is_decision(item))
            count_decision(&next, item->since_ms);
    }
    count_renewals(round, work, now_ms, &next);

    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_pending_destination *destination = &next.destinations[next.destination_count];
        fc_destination_summarise(round->destinations[i], work, destination);
        round->busy = round->busy || destination->undelivered > 0;
        /* The sponsor is listed only while something waits for it. */
        if (round->destinations[i]->role != FC_DESTINATION_SPONSOR || destination->undelivered > 0)
            next.destination_count++;
        else
            memset(destination, 0, sizeof *destination);
    }

    log_pending(round, &next, now_ms);
    /* Write the summary only if it has changed, or if the last round failed and may not have
     * written it. */
    bool same =
        round->err == FC_OK && next.decisions == round->summary.decisions &&
        next.oldest_ms == round->summary.oldest_ms && next.renewals == round->summary.renewals &&
        memcmp(next.destinations, round->summary.destinations, sizeof next.destinations) == 0;
    memcpy(&round->summary, &next, sizeof next);
    if (same)
        return FC_OK;
    return fc_pending_summary_write(round->source.home, &next);
}

/* For each destination, records the results of its last delivery and starts the next. Then
 * concludes the items that are done, and updates the summary. An error does not stop the remaining
 * steps, and the first error is returned. */
static enum fc_err forward_work(struct fc_forward_round *round, const struct fc_work *work,
                                uint64_t now_ms)
{
    enum fc_err first_err = FC_OK;
    uint64_t recoveries = fc_restore_watch_recoveries(round->source.ledger);
    for (uint32_t i = 0; i < round->destination_count; i++) {
        struct fc_destination *destination = round->destinations[i];
        fc_destination_update(destination, work, round->log, now_ms);
        fc_destination_reset_after_recovery(destination, recoveries);
        enum fc_err saved = fc_destination_save(destination, round->source.home);
        enum fc_err sent = fc_forward_send_due(&round->source, destination, work, now_ms);
        if (first_err == FC_OK)
            first_err = saved != FC_OK ? saved : sent;
        round->busy = round->busy || destination->delivery.count > 0;
    }
    conclude_items(round, work, now_ms);
    enum fc_err err = update_summary(round, work, now_ms);
    return first_err != FC_OK ? first_err : err;
}

void fc_forward_round_run(void *ctx)
{
    struct fc_forward_round *round = ctx;
    struct fc_work work = {};
    uint64_t now_ms = fc_clock_wall_ms();
    enum fc_err err = sync_destinations(round);
    if (err == FC_OK)
        err = fc_work_collect(round->source.home, round->source.ledger, round->expiry_ms, &work);
    round->waiting = work.count > 0;
    round->busy = false;
    if (err == FC_OK)
        err = forward_work(round, &work, now_ms);
    if (err == FC_OK)
        err = fc_pairs_collect_due(round->source.home, round->source.ledger, &round->complete);
    round->busy = round->busy || round->complete.len > 0;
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
