/* The daemon's periodic tasks. The table at the end lists them in the order in which they run. Most
 * are thin adapters for the modules in node/daemon/tasks.
 *
 * An "arrival" is a record that the replica has stored, whether local or from a peer. Arrivals are
 * numbered, so a new fc_replica_arrival_mark means that something has changed.
 *
 * In struct fc_daemon, `aside` is the running backups and verifications, `troubles` the alerts,
 * `judging` the validation against the rules, `telling` the changelog writer, and `front` the HTTP
 * server. */
#include "node/control/reports/status.h"
#include "node/control/rpc/signing.h"
#include "node/daemon/loop/inside.h"
#include "node/os/clock.h"
#include "node/state/home/cursor_tag.h"
#include "node/state/pending/uploads.h"
#include "store/core/replica/damage.h"
#include "store/index/postings/observer.h"
#include "store/kv/lmdb/lmdb.h"

enum {
    PURGE_ROWS = 2000,     /* per transaction */
    PURGE_QUIET_MS = 2000, /* time without arrivals before the index's pending rows are merged */
    /* If this many entries wait to be merged into the search index, the purge starts after
     * PURGE_SOON_MS instead. With more, commits would start to merge, and publishers would have to
     * wait. */
    UNMERGED_HIGH = 224,
    PURGE_SOON_MS = 3,
    ARRIVAL_BURST_MS = 1000, /* how long after an arrival more are expected */
    RECHECK_MS = 1000,
    SNAPSHOT_MS = 10, /* minimum time between status snapshots */
    STATUS_INTERVAL_US = 5 * 1000 * 1000,
    UPLOAD_SWEEP_US = 60 * 1000 * 1000,
    RETRY_US = 30 * 1000 * 1000, /* pause of a task that failed */
};

/* Schedules the purge, which tidies the search index, for when arrivals have stopped. Each new
 * entry leaves pending rows in the index, and searches must read those one by one until they are
 * merged. A commit merges them only once there are many, so the purge merges the rest.
 *
 * Each new arrival sets the time again. In the daemon, `untidy` says that a purge is pending and
 * `tidy_us` when it is due. `tidy_arrivals` and `news_us` are the number and the time of the last
 * arrival. */
static void schedule_purge(struct fc_daemon *d)
{
    uint64_t arrivals = fc_replica_arrival_mark(d->replica).index;
    if (arrivals != d->tidy_arrivals) {
        d->tidy_arrivals = arrivals;
        d->news_us = fc_clock_mono_us();
        d->untidy = true;
        bool many = fc_replica_unmerged(d->replica) >= UNMERGED_HIGH;
        d->tidy_us = d->news_us + (many ? PURGE_SOON_MS : PURGE_QUIET_MS) * 1000ull;
    }
}

/* What the node is busy with, so that the changelog writer can yield to more urgent work. */
static enum fc_changelog_load current_load(const struct fc_daemon *d, uint64_t now_us)
{
    if (fc_background_job_busy(d->aside))
        return FC_CHANGELOG_LOAD_LONG_READ;
    /* a recent turn of the loop took long, and more such work is expected */
    if (now_us < d->bulk_us)
        return FC_CHANGELOG_LOAD_BULK;
    return now_us < d->news_us + ARRIVAL_BURST_MS * 1000ull ? FC_CHANGELOG_LOAD_WRITES
                                                            : FC_CHANGELOG_LOAD_IDLE;
}

void fc_daemon_watch_clock(struct fc_daemon *d)
{
    /* A snapshot of the machine's memory shows as a jump. */
    if (fc_timekeeping_run(&d->timekeeping, d->config) && fc_cursor_tag_draw(d->replica) != FC_OK)
        fc_log_say(&d->log, FC_LOG_WARNING, "cannot draw a new tag for change cursors");
}

/* Updates the signing gate, and checks what the operator should be warned of. */
static enum fc_err check_readiness(struct fc_daemon *d, uint64_t now_us)
{
    fc_daemon_watch_clock(d);
    fc_harvests_allow(d->harvests, fc_signing_check(&d->service, FC_GATE_LOCAL).is_allowed);
    fc_peer_reports_run(&d->peer_reports, d->config->checkpoint_seconds * 1000ULL, now_us);
    /* If disk space was freed, end the back-off so that writes are tried again at once. */
    if (fc_alerts_run(&d->troubles, now_us))
        fc_daemon_note_success(d);
    return FC_OK;
}

/* After new arrivals, rechecks the connected peers and this node's operator against the ledger. */
static enum fc_err recheck_members(struct fc_daemon *d, uint64_t now_us)
{
    uint64_t arrivals = fc_replica_arrival_mark(d->replica).index;
    if (now_us < d->recheck_us || arrivals == d->seen_arrivals)
        return FC_OK;
    d->recheck_us = now_us + RECHECK_MS * 1000;
    d->seen_arrivals = arrivals;
    fc_transport_recheck(d->transport);
    const struct fc_hash operator_id =
        fc_own_operator(&d->cli->home, fc_replica_ledger(d->replica), &d->service.node_key);
    if (!fc_hash_is_zero(&operator_id)) {
        d->service.operator_id = operator_id;
        fc_core_set_operator(d->core, &operator_id);
        fc_replica_set_operator(d->replica, &operator_id);
    }
    return FC_OK;
}

static enum fc_err notify_systemd(struct fc_daemon *d, uint64_t now_us)
{
    struct fc_core_status status;
    if (d->watchdog_interval_us && now_us >= d->watchdog_us) {
        fc_notify("WATCHDOG=1");
        d->watchdog_us = now_us + d->watchdog_interval_us / 2;
    }
    if (now_us >= d->notify_us) {
        d->notify_us = now_us + STATUS_INTERVAL_US;
        fc_core_get_status(d->core, &status);
        struct fc_node_status all = {.core = status, .health = fc_health_of(&d->service)};
        if (d->service.store_fault != FC_OK) {
            fc_notify("STATUS=cannot write to the store: %s", fc_err_text(d->service.store_fault));
        } else if (all.health.membership != FC_MEMBERSHIP_MEMBER) {
            fc_notify("STATUS=not a member of the federation: see fedcat status");
        } else if (fc_node_is_refused(&all)) {
            fc_notify("STATUS=refused by peers: see fedcat status");
        } else if (status.feeds_waiting > 0) {
            fc_notify("STATUS=behind: no room for %u feeds", status.feeds_waiting);
        } else {
            fc_notify("STATUS=in sync with %u of %u peers, fetching %u feeds", status.in_sync_with,
                      status.open, status.loading);
        }
    }
    return FC_OK;
}

/* Publishes the node's status for other threads (fc_snapshots_leave), at most every SNAPSHOT_MS. A
 * snapshot visits all feeds, which is too expensive for every turn of the loop. `untold` records
 * that one was skipped and is still owed. */
static void publish_snapshot(struct fc_daemon *d, uint64_t now_us)
{
    d->untold = now_us < d->snapshot_us;
    if (!d->untold) {
        fc_snapshots_leave(d->snapshots, &d->service, now_us);
        d->snapshot_us = now_us + SNAPSHOT_MS * 1000;
    }
}

/* Tells the HTTP server of the latest arrival, and of the state to report in its Fedcat-Sync
 * header. */
static enum fc_err update_http_status(struct fc_daemon *d, uint64_t now_us)
{
    if (d->front.http) {
        publish_snapshot(d, now_us);
        struct fc_node_status status = {.running = true,
                                        .health = fc_health_of(&d->service),
                                        .core = fc_snapshots_last(d->snapshots)->core};
        fc_http_committed(d->front.http, fc_replica_arrival_mark(d->replica),
                          fc_node_sync_in_full(&status));
    }
    return FC_OK;
}

static bool changelog_has_readers(const struct fc_daemon *d)
{
    return d->front.http || fc_config_notify_is_on(&d->config->notify);
}

static enum fc_err find_peers(struct fc_daemon *d, uint64_t now_us)
{
    fc_bootstrapper_run(&d->boot, now_us);
    fc_bootstrap_report_log(&d->boot, now_us);
    return FC_OK;
}

static enum fc_err watch_restore(struct fc_daemon *d, uint64_t now_us)
{
    fc_restore_watch_run(&d->restore_watch, now_us);
    return FC_OK;
}

static enum fc_err watch_governance(struct fc_daemon *d, uint64_t now_us)
{
    d->service.settle_after_ms = d->config->governance.settle_after_seconds * 1000ull;
    fc_early_lists_expire(&d->service.early_lists, fc_clock_wall_ms());
    return fc_governance_watch_run(&d->governance, now_us);
}

static enum fc_err watch_privacy(struct fc_daemon *d, uint64_t now_us)
{
    fc_privacy_watch_run(&d->privacy, d->config->http.privacy, now_us);
    fc_notifier_run(d->notifier, &d->config->notify, &d->privacy.state);
    return FC_OK;
}

static enum fc_err run_periodic_signing(struct fc_daemon *d, uint64_t now_us)
{
    (void)now_us;
    return fc_upkeep_run(&d->upkeep, fc_clock_wall_ms());
}

static uint64_t purge_due_us(const struct fc_daemon *d)
{
    return d->untidy ? d->tidy_us : UINT64_MAX;
}

/* While no peer sends anything, merges the index's pending rows and deletes obsolete ones. */
static enum fc_err purge(struct fc_daemon *d, uint64_t now_us)
{
    schedule_purge(d);
    if (!d->idle || now_us < purge_due_us(d))
        return FC_OK;
    bool more = false;
    enum fc_err err = fc_service_begin(d->replica, FC_DAEMON_WRITE_BYTES);
    if (err != FC_OK)
        return err;
    err = fc_service_end(d->replica, fc_replica_tidy(d->replica, PURGE_ROWS, &more));
    d->untidy = err == FC_OK && more;
    return err;
}

static enum fc_err flush_store(struct fc_daemon *d, uint64_t now_us)
{
    return fc_kv_lmdb_tick(fc_replica_kv(d->replica), now_us);
}

static enum fc_err watch_first_sync(struct fc_daemon *d, uint64_t now_us)
{
    fc_first_sync_run(&d->first_sync, now_us);
    return FC_OK;
}

/* `first_sync.until_us` is not 0 while indexing is put off for the node's first sync. */
static uint64_t index_due_us(const struct fc_daemon *d)
{
    return d->first_sync.until_us ? d->first_sync.until_us : fc_indexing_due_us(&d->indexing);
}

static enum fc_err build_index(struct fc_daemon *d, uint64_t now_us)
{
    if (d->first_sync.until_us) /* indexing waits for the first sync */
        d->service.index_fault = FC_OK;
    else
        d->service.index_fault =
            fc_indexing_run(&d->indexing, now_us, fc_background_job_busy(d->aside));
    return d->service.index_fault;
}

static uint64_t scrub_due_us(const struct fc_daemon *d)
{
    return fc_scrubbing_due_us(&d->scrubbing);
}

static enum fc_err scrub(struct fc_daemon *d, uint64_t now_us)
{
    fc_scrubbing_run(&d->scrubbing, now_us, fc_background_job_busy(d->aside));
    return FC_OK;
}

static uint64_t store_watch_due_us(const struct fc_daemon *d)
{
    return fc_store_watch_due_us(d->store_watch);
}

static enum fc_err watch_store(struct fc_daemon *d, uint64_t now_us)
{
    fc_store_watch_run(d->store_watch, d->config, now_us);
    fc_background_job_note_reader(d->aside, fc_store_watch_is_reading(d->store_watch));
    return FC_OK;
}

static enum fc_err repair_store(struct fc_daemon *d, uint64_t now_us)
{
    if (!fc_store_watch_needs_repair(d->store_watch, now_us) || fc_background_job_busy(d->aside))
        return FC_OK;
    fc_daemon_extend_timeouts(d, true);
    const enum fc_err err = fc_store_watch_repair(d->store_watch, now_us);
    fc_daemon_extend_timeouts(d, false);
    return err;
}

static uint64_t validate_due_us(const struct fc_daemon *d)
{
    return fc_judging_due_us(d->judging);
}

static enum fc_err validate(struct fc_daemon *d, uint64_t now_us)
{
    fc_judging_run(d->judging, now_us);
    return FC_OK;
}

static uint64_t offers_due_us(const struct fc_daemon *d)
{
    return fc_offer_worker_due_us(d->offers);
}

static enum fc_err update_offers(struct fc_daemon *d, uint64_t now_us)
{
    fc_offer_worker_run(d->offers, now_us);
    /* If an issuer's status list is no longer in any feed ("uncarried"), the node publishes it
     * again. That signs a delta, so it waits for the gate. */
    if (!fc_signing_check(&d->service, FC_GATE_LOCAL).is_allowed)
        return FC_OK;
    return fc_list_republisher_run(&d->lists, &d->service, &d->log,
                                   fc_offer_worker_uncarried_list(d->offers), now_us);
}

static bool has_caught_up(void *service)
{
    return fc_health_has_caught_up(service);
}

static enum fc_err watch_assembly(struct fc_daemon *d, uint64_t now_us)
{
    (void)now_us;
    d->service.is_assembling = !fc_offer_worker_is_complete(d->offers, has_caught_up, &d->service);
    return FC_OK;
}

/* `d->telling` is the changelog writer. */
static uint64_t changelog_due_us(const struct fc_daemon *d)
{
    return changelog_has_readers(d) ? fc_changelog_writer_due_us(&d->telling) : UINT64_MAX;
}

static enum fc_err write_changelog(struct fc_daemon *d, uint64_t now_us)
{
    d->telling.interop = d->front.interop;
    if (!changelog_has_readers(d))
        return FC_OK;
    return fc_changelog_writer_run(&d->telling, &d->service.gate, now_us, current_load(d, now_us));
}

static uint64_t views_due_us(const struct fc_daemon *d)
{
    const uint64_t update_us = fc_private_views_due_us(d->private_views);
    const uint64_t scrub_us = fc_view_scrubbing_due_us(&d->view_scrubbing);
    return update_us < scrub_us ? update_us : scrub_us;
}

/* Updates the private views, which hold decrypted restricted offers, and erases removed content
 * from their files. */
static enum fc_err update_views(struct fc_daemon *d, uint64_t now_us)
{
    (void)now_us;
    fc_private_views_run(d->private_views);
    fc_view_scrubbing_run(&d->view_scrubbing, fc_clock_mono_us());
    return FC_OK;
}

static enum fc_err mirror_and_forward(struct fc_daemon *d, uint64_t now_us)
{
    fc_sparql_mirror_run(d->sparql, d->config, &d->privacy.state);
    fc_forwarder_run(d->forwarder, d->config, now_us);
    return FC_OK;
}

static uint64_t http_due_us(const struct fc_daemon *d)
{
    return d->untold ? d->snapshot_us : UINT64_MAX;
}

static enum fc_err schedule_erasure(struct fc_daemon *d, uint64_t now_us)
{
    fc_erasure_schedule_run(&d->erasure, d->config->erase_within_seconds * 1000ull, now_us);
    return FC_OK;
}

static enum fc_err sweep_uploads(struct fc_daemon *d, uint64_t now_us)
{
    if (now_us < d->upload_sweep_us && !d->service.has_spent_uploads)
        return FC_OK;
    d->upload_sweep_us = now_us + UPLOAD_SWEEP_US;
    d->service.has_spent_uploads = false;
    fc_uploads_sweep(&d->cli->home, d->replica, fc_clock_wall_ms());
    return FC_OK;
}

/* Replaces the HTTP server when its certificate or key file has changed, unless a reload or an
 * earlier replacement is still in progress. */
static enum fc_err watch_tls_files(struct fc_daemon *d, uint64_t now_us)
{
    const bool is_replacing = d->next_config || d->leaves_us > 0 || !fc_call_is_done(&d->closing);
    if (!d->front.http || is_replacing ||
        !fc_tls_watch_run(&d->tls_watch, &d->config->http, fc_http_tls_files(d->front.http),
                          now_us))
        return FC_OK;
    struct fc_error error = {};
    const enum fc_err err = fc_daemon_reopen_front(d, &error);
    if (err == FC_OK)
        fc_log_say(&d->log, FC_LOG_INFO, "serving the new TLS certificate in %s",
                   d->config->http.tls_certificate);
    else
        fc_tls_watch_fail(&d->tls_watch, error.text[0] ? error.text : fc_err_text(err));
    return FC_OK;
}

static enum fc_err watch_conditions(struct fc_daemon *d, uint64_t now_us)
{
    if (fc_condition_watch_is_due(d->conditions, now_us)) {
        fc_snapshots_leave(d->snapshots, &d->service, now_us); /* publishes a fresh snapshot */
        fc_condition_watch_start(d->conditions, d->config);
    }
    return FC_OK;
}

/* -- the table --------------------------------------------------------------------------------- */

static const struct task {
    /* Called in every turn, and at least once a second. It returns quickly if nothing is due. */
    enum fc_err (*run)(struct fc_daemon *d, uint64_t now_us);
    uint64_t (*due_us)(const struct fc_daemon *d); /* when to wake the loop for it; or NULL */
    bool writes;                                   /* it waits while the store refuses writes */
    /* The message to log when the task fails. A task that has one is paused for RETRY_US after an
     * error, and the others go on. If this is NULL, an error counts as a failure of the store, and
     * all writing backs off. */
    const char *failure;
} tasks[] = {
    {find_peers},
    {check_readiness},
    {watch_restore},
    {watch_governance, .writes = true},
    {watch_privacy, .writes = true},
    {run_periodic_signing, .writes = true},
    {purge, purge_due_us, .writes = true},
    {flush_store, .writes = true},
    {watch_first_sync, .writes = true},
    {build_index, index_due_us, .writes = true, "cannot rebuild the search index"},
    {update_offers, offers_due_us, .writes = true},
    {watch_assembly},
    {scrub, scrub_due_us, .writes = true},
    {watch_store, store_watch_due_us},
    {repair_store, .writes = true},
    {validate, validate_due_us, .writes = true},
    {write_changelog, changelog_due_us, .writes = true,
     "cannot update the change log (/ldes, /oai)"},
    {update_views, views_due_us},
    {mirror_and_forward},
    {watch_tls_files},
    {update_http_status, http_due_us},
    {watch_conditions},
    {schedule_erasure},
    {sweep_uploads},
    {recheck_members},
    {notify_systemd},
};

enum { TASKS = sizeof tasks / sizeof tasks[0] };
static_assert((int)TASKS <= (int)FC_DAEMON_TASK_SLOTS, "struct fc_daemon has a slot for each");

void fc_daemon_tasks_run(struct fc_daemon *d, bool may_write)
{
    for (size_t i = 0; i < TASKS; i++) {
        const uint64_t now_us = fc_clock_mono_us();
        uint64_t *resume_us = &d->task_resume_us[i];
        /* Skip a task that is paused after a failure. A task that writes must also wait until the
         * core has been told of a lost transaction. */
        if (now_us < *resume_us || (tasks[i].writes && (!may_write || d->lost)))
            continue;
        const enum fc_err err = tasks[i].run(d, now_us);
        if (err == FC_E_CORRUPT)
            fc_damage_report(d->replica, nullptr);
        if (err != FC_OK && !tasks[i].failure) {
            fc_daemon_note_failure(d, err);
            d->lost = true; /* the core must be told that a transaction was lost */
            continue;
        }
        /* `*resume_us` is 0 unless the task's previous run failed, so only a change is reported. */
        if (err != FC_OK && *resume_us == 0)
            fc_log_condition(&d->log, FC_LOG_ERROR, FC_CONDITION_TASK_FAILING, tasks[i].failure,
                             "%s: %s; the node keeps running and will retry", tasks[i].failure,
                             fc_err_text(err));
        else if (err == FC_OK && *resume_us != 0)
            fc_board_withdraw(d->log.board, FC_CONDITION_TASK_FAILING, tasks[i].failure);
        *resume_us = err == FC_OK ? 0 : fc_clock_mono_us() + RETRY_US;
    }
}

uint64_t fc_daemon_tasks_due_us(const struct fc_daemon *d)
{
    uint64_t first_us = UINT64_MAX;
    for (size_t i = 0; i < TASKS; i++) {
        uint64_t due_us = tasks[i].due_us ? tasks[i].due_us(d) : UINT64_MAX;
        due_us = due_us > d->task_resume_us[i] ? due_us : d->task_resume_us[i];
        if (due_us < first_us)
            first_us = due_us;
    }
    return first_us;
}
