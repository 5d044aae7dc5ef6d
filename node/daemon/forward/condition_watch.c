#include "node/daemon/forward/condition_watch.h"

#include <stdlib.h>
#include <string.h>

#include "node/control/conditions/collect.h"
#include "node/daemon/forward/delivery.h"
#include "node/os/clock.h"
#include "node/state/conditions/history.h"
#include "node/state/home/key_traces.h"

enum {
    SECOND_US = 1000 * 1000,
    FIRST_CHECK_US = 2 * SECOND_US,
    CHECK_INTERVAL_US = 5 * SECOND_US,
    LONGEST_PAUSE_US = 300 * SECOND_US,
    PAUSE_PER_CPU_TIME = 200,    /* so that a large node spends at most 0.5 % of a core on this */
    STARTUP_US = 30 * SECOND_US, /* how long the previous run's conditions are assumed to persist */
    SNAPSHOT_AGE_US = 60 * SECOND_US,
};

struct fc_condition_watch {
    const struct fc_home *home;
    const struct fc_log *log;
    struct fc_snapshots *snapshots;
    struct fc_background_call call;
    atomic_bool stop;
    /* The members below belong to the background thread while the call runs. */
    struct fc_reader *reader;
    char *webhook; /* or NULL */
    /* When the watch was created, by the wall clock and by the monotonic clock, and when the next
     * check is due. */
    uint64_t started_ms, started_us, next_us;
    /* `history` has a record for each condition, and `saved` is the copy that is on disk. Two
     * counts in a record decide what is announced:
     * - `due_count` is the number of cases to announce. It is 0 until the condition has lasted long
     *   enough.
     * - `sent_count` is the number of cases that the webhook last received.
     *
     * A condition with a `sent_count` but no `due_count` is announced as resolved. */
    struct fc_condition_history history, saved;
    bool is_logged[FC_CONDITION_COUNT]; /* the log has announced the condition, but not its end */
    struct fc_hash federation;
    struct fc_key node_key;
    struct fc_delivery delivery;           /* in progress unless it is empty */
    struct fc_condition_history in_flight; /* the history when the delivery started */
    /* After a failed delivery, the time of the next attempt and the current back-off. Otherwise
     * both are 0. */
    uint64_t retry_us, retry_pause_us;
};

/* Tells the checks which conditions to keep if they fail. */
static void post_last_counts(const struct fc_condition_watch *watch)
{
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const struct fc_condition_record *record = &watch->history.records[i];
        const bool is_active = record->since_ms > 0;
        fc_board_set_last_count(watch->log->board, i,
                                record->due_count > 0 ? record->due_count : is_active);
    }
}

enum fc_err fc_condition_watch_create(const struct fc_home *home, const struct fc_log *log,
                                      struct fc_readers *readers, struct fc_snapshots *snapshots,
                                      struct fc_condition_watch **out)
{
    struct fc_condition_watch *watch = *out = calloc(1, sizeof *watch);
    if (!watch)
        return FC_E_NOMEM;
    watch->home = home;
    watch->log = log;
    watch->snapshots = snapshots;
    watch->started_ms = fc_clock_wall_ms();
    watch->started_us = fc_clock_mono_us();
    watch->next_us = watch->started_us + FIRST_CHECK_US;
    fc_condition_history_read(home, &watch->history);
    watch->saved = watch->history;
    post_last_counts(watch);
    return fc_reader_open(readers, &watch->reader);
}

void fc_condition_watch_destroy(struct fc_condition_watch *watch)
{
    if (!watch)
        return;
    atomic_store(&watch->stop, true);
    fc_call_wait(&watch->call);
    fc_delivery_finish(&watch->delivery);
    fc_reader_close(watch->reader);
    free(watch->webhook);
    free(watch);
}

/* Returns FC_E_AGAIN if there is no recent status snapshot. The check is then skipped. */
static enum fc_err collect_conditions(struct fc_condition_watch *watch,
                                      struct fc_conditions *conditions)
{
    struct fc_service service;
    struct fc_snapshot snapshot;
    enum fc_err err = fc_snapshots_copy_latest(watch->snapshots, fc_clock_mono_us(),
                                               SNAPSHOT_AGE_US, &service, &snapshot);
    if (err == FC_OK)
        err = fc_reader_begin(watch->reader, &service.replica);
    if (err == FC_OK) {
        watch->federation = fc_replica_federation(service.replica);
        watch->node_key = service.node_key;
        err = fc_conditions_of_service(&service, fc_clock_wall_ms(), conditions);
        fc_reader_end(watch->reader);
    }
    fc_snapshot_finish(&snapshot);
    return err;
}

static void log_changes(struct fc_condition_watch *watch, const struct fc_conditions *conditions)
{
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const struct fc_condition_info *info = fc_condition_info(i);
        /* A condition that the history keeps without a case is neither news nor resolved. */
        const bool is_due = watch->history.records[i].due_count > 0 &&
                            (conditions->of[i].count > 0 || watch->is_logged[i]);
        if (is_due && !watch->is_logged[i])
            fc_log_say(watch->log,
                       info->severity == FC_SEVERITY_INFO ? FC_LOG_INFO : FC_LOG_WARNING,
                       "needs attention: %s: %s See fedcat status.", info->name, info->problem);
        else if (!is_due && watch->is_logged[i])
            fc_log_say(watch->log, FC_LOG_INFO, "resolved: %s", info->name);
        watch->is_logged[i] = is_due;
    }
}

/* -- the webhook ------------------------------------------------------------------------------- */

/* Chat services render "text" as markup, so it contains only the conditions' fixed sentences. */
static void write_text(const struct fc_condition_watch *watch, struct fc_json *json)
{
    struct fc_buf text = {};
    fc_buf_format(&text, "fedcat node %.12s:", fc_hex_of(&watch->node_key));
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++) {
        const struct fc_condition_info *info = fc_condition_info(i);
        if (watch->history.records[i].due_count > 0)
            fc_buf_format(&text, "\n%s: %s", fc_severity_name(info->severity), info->problem);
        else if (watch->history.records[i].sent_count > 0)
            fc_buf_format(&text, "\nresolved: %s", info->name);
    }
    fc_json_span(json, "text", fc_buf_span(&text));
    fc_buf_finish(&text);
}

static enum fc_err build_notice(const struct fc_condition_watch *watch,
                                const struct fc_conditions *conditions, struct fc_buf *out)
{
    struct fc_pending_summary pending;
    (void)fc_pending_summary_read(watch->home, &pending);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "event", "conditions");
    write_text(watch, json);
    fc_json_hash(json, "federation", &watch->federation);
    fc_json_key(json, "node", &watch->node_key);
    /* The webhook also receives the event "pending" (requests.c). Receivers that were written for
     * that event may rely on its members "pending" and "items". */
    fc_json_uint(json, "pending", pending.decisions);
    fc_json_array(json, "items");
    fc_json_end(json);
    fc_json_array(json, "conditions");
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++)
        if (watch->history.records[i].due_count > 0)
            fc_condition_json(json, conditions, i);
    fc_json_end(json);
    fc_json_array(json, "resolved");
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++)
        if (watch->history.records[i].due_count == 0 && watch->history.records[i].sent_count > 0)
            fc_json_text(json, nullptr, fc_condition_info(i)->name);
    fc_json_end(json);
    fc_json_end(json);
    const enum fc_err err = fc_json_write(json, out);
    fc_json_destroy(json);
    return err;
}

static void clear_webhook_failure(struct fc_condition_watch *watch)
{
    fc_board_withdraw(watch->log->board, FC_CONDITION_FORWARDING_FAILING, "webhook");
    watch->retry_us = watch->retry_pause_us = 0;
}

static void handle_delivery_result(struct fc_condition_watch *watch)
{
    if (watch->delivery.requests[0].result == FC_DELIVERY_ACCEPTED) {
        for (size_t i = 0; i < FC_CONDITION_COUNT; i++)
            watch->history.records[i].sent_count = watch->in_flight.records[i].due_count;
        clear_webhook_failure(watch);
        return;
    }
    if (watch->retry_pause_us == 0)
        fc_log_condition(watch->log, FC_LOG_WARNING, FC_CONDITION_FORWARDING_FAILING, "webhook",
                         "cannot announce conditions to the webhook, and will retry: %s",
                         watch->delivery.failure);
    const uint64_t pause_us = (2 * watch->retry_pause_us) + SECOND_US;
    watch->retry_pause_us = pause_us < LONGEST_PAUSE_US ? pause_us : LONGEST_PAUSE_US;
    watch->retry_us = fc_clock_mono_us() + watch->retry_pause_us;
}

/* Handles the result of the last delivery, and starts another if the webhook has not received the
 * current conditions. */
static void notify_webhook(struct fc_condition_watch *watch, const struct fc_conditions *conditions)
{
    struct fc_delivery *delivery = &watch->delivery;
    if (delivery->count > 0) {
        if (!fc_call_is_done(&delivery->call))
            return;
        handle_delivery_result(watch);
        fc_delivery_finish(delivery);
    }

    if (!watch->webhook) /* a webhook that is configured later receives every condition */
        for (size_t i = 0; i < FC_CONDITION_COUNT; i++)
            watch->history.records[i].sent_count = 0;
    if (!watch->webhook || !fc_condition_history_has_unsent(&watch->history)) {
        clear_webhook_failure(watch);
        return;
    }
    if (fc_clock_mono_us() < watch->retry_us)
        return;

    delivery->webhook = true;
    delivery->stop = &watch->stop;
    delivery->count = 1;
    delivery->requests[0].url = strdup(watch->webhook);
    watch->in_flight = watch->history;
    if (delivery->requests[0].url &&
        build_notice(watch, conditions, &delivery->requests[0].body) == FC_OK)
        fc_delivery_start(delivery);
    else
        fc_delivery_finish(delivery);
}

/* Records which feed keys have signed (key_traces.h), and saves the history if it has changed. If a
 * write fails, as on a full disk, the next check tries again. */
static void save_history(struct fc_condition_watch *watch)
{
    if (fc_key_traces_update(watch->home) == FC_OK &&
        memcmp(&watch->history, &watch->saved, sizeof watch->saved) != 0 &&
        fc_condition_history_write(watch->home, &watch->history) == FC_OK)
        watch->saved = watch->history;
}

/* Adds the conditions that the history keeps although the check did not find them. A notice without
 * them would read as an all-clear. */
static void add_kept(const struct fc_condition_history *history, struct fc_conditions *conditions)
{
    for (enum fc_condition i = 0; i < FC_CONDITION_COUNT; i++)
        if (conditions->of[i].count == 0)
            fc_conditions_add_count(conditions, i, history->records[i].due_count);
}

static void run_check(void *ctx)
{
    struct fc_condition_watch *watch = ctx;
    struct fc_conditions conditions = {};
    const uint64_t begun_us = fc_clock_mono_us();
    const uint64_t cpu_us = fc_clock_thread_us();
    const enum fc_err err = collect_conditions(watch, &conditions);
    if (err != FC_OK && err != FC_E_AGAIN)
        fc_conditions_add(&conditions, FC_CONDITION_STORE_FAILING, "cannot read it: %s",
                          fc_err_text(err));
    if (err != FC_E_AGAIN) {
        /* Normally a condition ends when a check no longer finds it. But one that began before
         * `kept_before_ms` stays active. A failed check proves nothing, so it keeps all conditions.
         * A check just after a start keeps the previous run's conditions, because the node may not
         * have detected them again yet. */
        uint64_t kept_before_ms = 0;
        if (err != FC_OK)
            kept_before_ms = UINT64_MAX;
        else if (begun_us < watch->started_us + STARTUP_US)
            kept_before_ms = watch->started_ms;
        fc_condition_history_update(&watch->history, &conditions, fc_clock_wall_ms(),
                                    kept_before_ms);
        post_last_counts(watch);
        log_changes(watch, &conditions);
        add_kept(&watch->history, &conditions);
        notify_webhook(watch, &conditions);
        save_history(watch);
    }
    fc_conditions_finish(&conditions);

    /* Pause in proportion to the CPU time that this check took, within limits. */
    uint64_t pause_us = (fc_clock_thread_us() - cpu_us) * PAUSE_PER_CPU_TIME;
    pause_us = pause_us > CHECK_INTERVAL_US ? pause_us : CHECK_INTERVAL_US;
    watch->next_us = begun_us + (pause_us < LONGEST_PAUSE_US ? pause_us : LONGEST_PAUSE_US);
}

bool fc_condition_watch_is_due(const struct fc_condition_watch *watch, uint64_t now_us)
{
    return fc_call_is_done(&watch->call) && now_us >= watch->next_us;
}

void fc_condition_watch_start(struct fc_condition_watch *watch, const struct fc_config *config)
{
    static const struct fc_call_kind kind = {"conditions", FC_THREAD_READER};
    const char *webhook = config->governance.webhook;
    free(watch->webhook);
    watch->webhook = webhook && webhook[0] ? strdup(webhook) : nullptr;
    fc_call_start(&watch->call, &kind, run_check, watch);
}
