/* The daemon's loop. */
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "node/control/render/show.h"
#include "node/daemon/loop/early_send.h"
#include "node/daemon/loop/inside.h"
#include "node/daemon/loop/notify.h"
#include "node/daemon/loop/steps.h"
#include "node/os/clock.h"
#include "store/kv/lmdb/lmdb.h"

enum {
    TRANSPORT_FDS_MAX = 2 * FC_LINKS_MAX + 8,
    BATCH_EVENTS_MAX = 512,
    BATCH_BYTES_MAX = 3 * 512 * 1024,
    BATCH_OUT_BYTES_MAX = 32 * 1024 * 1024, /* a batch that is to send more ends */
    BATCH_ROOM_BYTES = 64 * 1024 * 1024,    /* what a batch's transaction may dirty */
    WAIT_MAX_MS = 1000,
    TIDY_ROWS = 2000,
    TIDY_QUIET_MS = 2000, /* without news, before what waits in the index is merged */
    TIDY_MANY = 224,      /* of these, sooner: commits would begin to, and publishers wait */
    TIDY_SOON_MS = 3,
    NEWS_MS = 1000,     /* after an arrival, others are expected */
    BULK_MS = 50,       /* a turn that takes so long has brought much, */
    BULK_NEXT_MS = 500, /* and the next such is expected so soon */
    SETTLE_MS = 3000,   /* how long to wait for a peer's word on our own feeds after a start */
    RECHECK_MS = 1000,
    SNAPSHOT_MS = 10, /* at the least between two */
    STOP_HTTP_MS = 5000,
};

/* -- batches ---------------------------------------------------------------------------------- */

/* Events that the daemon itself owes the core. */
static enum fc_err step_own(struct fc_daemon *d)
{
    enum fc_err err = FC_OK;
    if (d->lost) {
        err = fc_daemon_step_kind(d, FC_EVENT_RESET);
        d->lost = err != FC_OK;
    }
    for (size_t i = 0; i < d->returned_count; i++) {
        struct fc_event event = {.kind = FC_EVENT_BLOCKED,
                                 .link = d->returned[i].link,
                                 .bytes = fc_buf_span(&d->returned[i].bytes)};
        if (err == FC_OK) {
            err = fc_daemon_step(d, &event);
        }
        fc_buf_finish(&d->returned[i].bytes);
    }
    d->returned_count = 0;
    for (size_t i = 0; i < d->failed_count && err == FC_OK; i++) {
        struct fc_event event = {.kind = FC_EVENT_DIAL_FAILED, .key = d->failed_dials[i]};
        err = fc_daemon_step(d, &event);
    }
    d->failed_count = 0;
    if (err == FC_OK && d->service.changed) {
        d->service.changed = false;
        err = fc_daemon_step_kind(d, FC_EVENT_LOCAL);
    }
    return err;
}

static enum fc_err step_network(struct fc_daemon *d, bool *full)
{
    struct fc_event event;
    size_t bytes = 0;
    enum fc_err err = FC_OK;
    *full = true;
    for (int i = 0; i < BATCH_EVENTS_MAX && bytes < BATCH_BYTES_MAX &&
                    d->effects.bytes < BATCH_OUT_BYTES_MAX && err == FC_OK;
         i++) {
        if (!fc_transport_next(d->transport, &event)) {
            *full = false;
            break;
        }
        bytes += event.bytes.len;
        err = fc_daemon_step(d, &event);
    }
    return err;
}

/* One transaction: what the daemon owes the core, what came in, and a tick. Nothing is sent before
 * the commit returned. */
static bool run_batch(struct fc_daemon *d)
{
    bool full = false;
    uint64_t arrivals = fc_replica_arrival_mark(d->replica).index;
    enum fc_err err = fc_early_send_settle(d);
    if (err == FC_OK) {
        err = fc_kv_reserve(fc_replica_kv(d->replica), BATCH_ROOM_BYTES);
    }
    if (err == FC_OK) {
        err = fc_replica_begin(d->replica);
    }
    if (err == FC_OK) {
        err = step_own(d);
        if (err == FC_OK) {
            err = step_network(d, &full);
        }
        if (err == FC_OK) {
            err = fc_daemon_step_kind(d, FC_EVENT_TICK);
        }
        if (err == FC_OK) {
            err = fc_replica_commit(d->replica);
        } else {
            fc_replica_abort(d->replica);
        }
    }
    if (err == FC_OK && d->backoff_ms && fc_replica_arrival_mark(d->replica).index > arrivals) {
        fc_daemon_note_success(d);
    }
    fc_transport_release(d->transport);
    if (err == FC_OK) {
        fc_daemon_carry_out(d);
        return full;
    }
    fc_effects_clear(&d->effects);
    d->lost = true;
    fc_daemon_note_failure(d, err);
    return false;
}

static enum fc_err tidy(struct fc_daemon *d)
{
    bool more = false;
    enum fc_err err = fc_kv_reserve(fc_replica_kv(d->replica), BATCH_ROOM_BYTES);
    if (err == FC_OK) {
        err = fc_replica_begin(d->replica);
    }
    if (err != FC_OK) {
        return err;
    }
    err = fc_replica_tidy(d->replica, TIDY_ROWS, &more);
    if (err == FC_OK) {
        err = fc_replica_commit(d->replica);
    } else {
        fc_replica_abort(d->replica);
    }
    d->untidy = err == FC_OK && more;
    return err;
}

/* What has come leaves rows behind that searches read one by one, until they are merged: at some
 * commit while more comes, here when nothing does. */
static void plan_tidying(struct fc_daemon *d)
{
    uint64_t arrivals = fc_replica_arrival_mark(d->replica).index;
    if (arrivals != d->tidy_arrivals) {
        d->tidy_arrivals = arrivals;
        d->news_us = fc_clock_mono_us();
        d->untidy = true;
        bool many = fc_replica_unmerged(d->replica) >= TIDY_MANY;
        d->tidy_us = d->news_us + (many ? TIDY_SOON_MS : TIDY_QUIET_MS) * 1000ull;
    }
}

/* What can wait makes way for what others wait for. */
static enum fc_changelog_writer_beside what_else(const struct fc_daemon *d, uint64_t now_us)
{
    if (fc_background_job_busy(d->aside)) {
        return FC_CHANGELOG_WRITER_BESIDE_READ;
    }
    if (now_us < d->bulk_us) {
        return FC_CHANGELOG_WRITER_BESIDE_BULK;
    }
    return now_us < d->news_us + NEWS_MS * 1000ull ? FC_CHANGELOG_WRITER_BESIDE_NEWS
                                                   : FC_CHANGELOG_WRITER_ALONE;
}

/* -- time ------------------------------------------------------------------------------------- */

/* A key that was copied back from a snapshot, counter and all, shows when a peer holds more of its
 * feed than we do: so nothing is signed before a peer was heard, if any can be. */
static void settle(struct fc_daemon *d)
{
    struct fc_core_status status = {0};
    if (!d->settled) { /* it looks at every link */
        fc_core_get_status(d->core, &status);
    }
    bool alone = fc_bootstrapper_is_empty(&d->boot) &&
                 fc_ledger_node_count(fc_replica_ledger(d->replica)) <= 1;
    bool before = d->settled;
    d->settled = d->settled || alone || status.in_sync_with > 0 ||
                 fc_clock_mono_us() - d->started_us > SETTLE_MS * 1000ull;
    if (d->settled && !before) {
        d->timekeeping.next_us = 0; /* before anything is signed */
    }
    fc_timekeeping_run(&d->timekeeping, fc_clock_mono_us());
    if (fc_alerts_run(&d->troubles, fc_clock_mono_us())) {
        fc_daemon_note_success(d);
    }
}

static void recheck_members(struct fc_daemon *d, uint64_t now_us)
{
    struct fc_node node;
    uint64_t arrivals = fc_replica_arrival_mark(d->replica).index;
    if (now_us < d->recheck_us || arrivals == d->seen_arrivals) {
        return;
    }
    d->recheck_us = now_us + RECHECK_MS * 1000;
    d->seen_arrivals = arrivals;
    fc_transport_recheck(d->transport);
    if (fc_ledger_node(fc_replica_ledger(d->replica), &d->service.node_key, &node) == FC_OK) {
        d->service.operator_id = node.participant;
    }
}

static void notify(struct fc_daemon *d, uint64_t now_us)
{
    struct fc_core_status status;
    if (d->watchdog_interval_us && now_us >= d->watchdog_us) {
        fc_notify("WATCHDOG=1");
        d->watchdog_us = now_us + d->watchdog_interval_us / 2;
    }
    if (now_us >= d->notify_us) {
        d->notify_us = now_us + 5000000;
        fc_core_get_status(d->core, &status);
        struct fc_message_status all = {.core = status, .health = fc_health_of(&d->service)};
        if (d->service.store_fault != FC_OK) {
            fc_notify("STATUS=cannot write to the store: %s", fc_err_text(d->service.store_fault));
        } else if (all.health.membership != FC_MEMBERSHIP_MEMBER) {
            fc_notify("STATUS=not a member of the federation: see fedcat status");
        } else if (fc_show_refused(&all)) {
            fc_notify("STATUS=refused by peers: see fedcat status");
        } else {
            fc_notify("STATUS=in sync with %u of %u peers, fetching %u feeds", status.in_sync_with,
                      status.open, status.loading);
        }
    }
}

/* To look at all feeds at each turn would cost more than many a turn does. */
static void leave_snapshot(struct fc_daemon *d)
{
    uint64_t now_us = fc_clock_mono_us();
    d->untold = now_us < d->snapshot_us;
    if (!d->untold) {
        fc_snapshots_leave(d->snapshots, &d->service, now_us);
        d->snapshot_us = now_us + SNAPSHOT_MS * 1000;
    }
}

static void tell_http(struct fc_daemon *d)
{
    if (d->front.http) {
        leave_snapshot(d);
        struct fc_message_status status = {.running = true,
                                           .health = fc_health_of(&d->service),
                                           .core = fc_snapshots_last(d->snapshots)->core};
        fc_http_committed(d->front.http, fc_replica_arrival_mark(d->replica),
                          fc_show_sync(&status));
    }
}

static bool changelog_has_readers(const struct fc_daemon *d)
{
    return d->front.http || fc_config_notify_is_on(&d->config->notify);
}

static int wait_ms(struct fc_daemon *d, bool more)
{
    uint64_t now_us = fc_clock_mono_us();
    if (d->asked) {
        return 0;
    }
    if (d->backoff_ms && d->resume_us > now_us) {
        uint64_t left_ms = (d->resume_us - now_us) / 1000 + 1;
        return (int)(left_ms < WAIT_MAX_MS ? left_ms : WAIT_MAX_MS);
    }
    if (more || d->lost || d->returned_count || d->failed_count || d->service.changed ||
        fc_transport_pending(d->transport)) {
        return 0;
    }
    uint64_t deadline_us = fc_core_deadline_us(d->core);
    uint64_t indexing_us =
        d->first_sync.until_us ? d->first_sync.until_us : fc_indexing_due_us(&d->indexing);
    if (d->untidy && d->tidy_us < deadline_us) {
        deadline_us = d->tidy_us;
    }
    deadline_us = indexing_us < deadline_us ? indexing_us : deadline_us;
    uint64_t scrubbing_us = fc_scrubbing_due_us(&d->scrubbing);
    deadline_us = scrubbing_us < deadline_us ? scrubbing_us : deadline_us;
    scrubbing_us = fc_view_scrubbing_due_us(&d->view_scrubbing);
    deadline_us = scrubbing_us < deadline_us ? scrubbing_us : deadline_us;
    uint64_t views_us = fc_private_views_due_us(d->private_views);
    deadline_us = views_us < deadline_us ? views_us : deadline_us;
    uint64_t judging_us = fc_judging_due_us(d->judging);
    deadline_us = judging_us < deadline_us ? judging_us : deadline_us;
    uint64_t telling_us =
        changelog_has_readers(d) ? fc_changelog_writer_due_us(&d->telling) : UINT64_MAX;
    deadline_us = telling_us < deadline_us ? telling_us : deadline_us;
    deadline_us = d->untold && d->snapshot_us < deadline_us ? d->snapshot_us : deadline_us;
    if (deadline_us <= now_us) {
        return 0;
    }
    uint64_t left_ms = (deadline_us - now_us) / 1000 + 1;
    return (int)(left_ms < WAIT_MAX_MS ? left_ms : WAIT_MAX_MS);
}

/* -- the loop --------------------------------------------------------------------------------- */

static void read_signals(struct fc_daemon *d)
{
    struct signalfd_siginfo info;
    while (read(d->signal_fd, &info, sizeof info) == (ssize_t)sizeof info) {
        if (info.ssi_signo == SIGTERM || info.ssi_signo == SIGINT) {
            d->stop = true;
        }
        d->reread = d->reread || info.ssi_signo == SIGHUP;
    }
}

static bool has_work(struct fc_daemon *d, bool network)
{
    return network || d->lost || d->returned_count || d->failed_count || d->service.changed ||
           fc_core_deadline_us(d->core) <= fc_clock_mono_us();
}

static bool turn(struct fc_daemon *d, struct pollfd *fds, uint32_t transport_count, bool more)
{
    uint64_t begun_us = fc_clock_mono_us();
    bool network = more || fc_transport_pending(d->transport);
    for (uint32_t i = 0; i < transport_count; i++) {
        network = network || fds[i].revents;
    }
    read_signals(d);
    d->service.expects_peers = fc_bootstrapper_expects_peers(&d->boot);
    if (fc_daemon_see_off(d) && (d->reread || d->next_config)) {
        fc_daemon_reread(d);
    }
    fc_sparql_mirror_run(d->sparql, d->config, &d->privacy.state);
    d->asked = fc_clients_serve(d->clients);
    if (d->front.http) {
        fc_http_serve(d->front.http, d, fc_daemon_answer);
    }
    uint64_t now_us = fc_clock_mono_us();
    bool held_back = d->backoff_ms && now_us < d->resume_us;
    bool idle = true;
    more = false;
    if (!held_back && has_work(d, network)) {
        more = run_batch(d);
        idle = !network;
    }
    if (fc_clock_mono_us() - begun_us >= BULK_MS * 1000ull) {
        d->bulk_us = fc_clock_mono_us() + BULK_NEXT_MS * 1000ull;
    }
    fc_bootstrapper_run(&d->boot, now_us);
    fc_bootstrap_report_log(&d->boot, now_us);
    settle(d);
    fc_restore_watch_run(&d->restore_watch, now_us);
    if (!held_back && !d->lost) {
        fc_privacy_watch_run(&d->privacy, d->config->http.privacy, now_us);
        fc_notifier_run(d->notifier, &d->config->notify, &d->privacy.state);
        enum fc_err err = fc_upkeep_run(&d->upkeep, fc_clock_wall_ms(), d->settled);
        plan_tidying(d);
        if (err == FC_OK && idle && !more && d->untidy && now_us >= d->tidy_us) {
            err = tidy(d);
        }
        if (err == FC_OK) {
            err = fc_kv_lmdb_tick(fc_replica_kv(d->replica), now_us);
        }
        if (err != FC_OK) {
            fc_daemon_note_failure(d, err);
            d->lost = true;
        }
        fc_first_sync_run(&d->first_sync, fc_clock_mono_us());
        if (!d->first_sync.until_us) {
            fc_indexing_run(&d->indexing, fc_clock_mono_us(), fc_background_job_busy(d->aside));
        }
        fc_scrubbing_run(&d->scrubbing, fc_clock_mono_us(), fc_background_job_busy(d->aside));
        fc_judging_run(d->judging, fc_clock_mono_us());
        if (changelog_has_readers(d)) {
            d->telling.interop = d->front.interop;
            fc_changelog_writer_run(&d->telling, fc_clock_mono_us(),
                                    what_else(d, fc_clock_mono_us()));
        }
    }
    fc_private_views_run(d->private_views);
    fc_view_scrubbing_run(&d->view_scrubbing, fc_clock_mono_us());
    fc_forwarder_run(d->forwarder, d->config, now_us);
    tell_http(d);
    fc_erasure_schedule_run(&d->erasure, d->config->erase_within_seconds * 1000ull, now_us);
    recheck_members(d, now_us);
    notify(d, now_us);
    return more;
}

static enum fc_err loop(struct fc_daemon *d)
{
    enum { FDS_MAX = TRANSPORT_FDS_MAX + FC_CLIENTS_MAX + 5 };
    struct pollfd *fds = calloc(FDS_MAX, sizeof *fds);
    int *transport_fds = calloc(TRANSPORT_FDS_MAX, sizeof *transport_fds);
    enum fc_err err = fds && transport_fds ? FC_OK : FC_E_NOMEM;
    bool more = true;
    while (err == FC_OK && !d->stop) {
        uint32_t transport_count = fc_transport_fds(d->transport, transport_fds, TRANSPORT_FDS_MAX);
        bool held_back = d->backoff_ms && fc_clock_mono_us() < d->resume_us;
        for (uint32_t i = 0; i < transport_count; i++) {
            /* While nothing can be stored, what peers send waits in their queues. */
            fds[i] = (struct pollfd){.fd = held_back ? -1 : transport_fds[i], .events = POLLIN};
        }
        uint32_t count = transport_count;
        fds[count++] = (struct pollfd){.fd = d->signal_fd, .events = POLLIN};
        fds[count++] =
            (struct pollfd){.fd = held_back ? -1 : fc_judging_fd(d->judging), .events = POLLIN};
        if (d->front.http) {
            fds[count++] = (struct pollfd){.fd = fc_http_fd(d->front.http), .events = POLLIN};
        }
        if (d->leaves_us > 0) {
            fds[count++] = (struct pollfd){.fd = fc_http_fd(d->leaving.http), .events = POLLIN};
        }
        count += fc_clients_poll(d->clients, fds + count);
        if (poll(fds, count, wait_ms(d, more)) < 0 && errno != EINTR) {
            err = FC_E_IO;
        } else {
            more = turn(d, fds, transport_count, more);
        }
    }
    free(fds);
    free(transport_fds);
    return err;
}

enum fc_err fc_daemon_serve(struct fc_daemon *d)
{
    d->watchdog_interval_us = fc_notify_watchdog_us();
    fc_notify("READY=1");
    enum fc_err err = loop(d);
    fc_notify("STOPPING=1");
    fc_http_stop(d->front.http, STOP_HTTP_MS);
    return err;
}
