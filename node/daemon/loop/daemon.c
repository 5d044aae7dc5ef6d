/* The daemon's loop. */
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "node/daemon/loop/inside.h"
#include "node/os/clock.h"

enum {
    TRANSPORT_FDS_MAX = 2 * FC_LINKS_MAX + 8,
    BATCH_EVENTS_MAX = 512,
    BATCH_BYTES_MAX = 3 * 512 * 1024,
    BATCH_OUT_BYTES_MAX = 32 * 1024 * 1024, /* a batch that is to send more ends */
    WAIT_MAX_MS = 1000,
    BULK_MS = 50,       /* a turn that takes so long has brought much, */
    BULK_NEXT_MS = 500, /* and the next such is expected so soon */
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
        if (err == FC_OK)
            err = fc_daemon_step(d, &event);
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
    if (err == FC_OK)
        err = fc_service_begin(d->replica, FC_DAEMON_WRITE_BYTES);
    if (err == FC_OK) {
        err = step_own(d);
        if (err == FC_OK)
            err = step_network(d, &full);
        if (err == FC_OK)
            err = fc_daemon_step_kind(d, FC_EVENT_TICK);
        err = fc_service_end(d->replica, err);
    }
    if (err == FC_OK && d->backoff_ms && fc_replica_arrival_mark(d->replica).index > arrivals)
        fc_daemon_note_success(d);
    fc_transport_release(d->transport);
    if (err == FC_OK) {
        fc_daemon_carry_out(d);
        return full;
    }
    fc_effects_clear(&d->effects);
    fc_core_forget_catch_ups(d->core);
    d->lost = true;
    fc_daemon_note_failure(d, err);
    return false;
}

/* -- the loop --------------------------------------------------------------------------------- */

static int wait_ms(struct fc_daemon *d, bool more)
{
    uint64_t now_us = fc_clock_mono_us();
    if (d->asked)
        return 0;
    if (d->backoff_ms && d->resume_us > now_us) {
        uint64_t left_ms = (d->resume_us - now_us) / 1000 + 1;
        return (int)(left_ms < WAIT_MAX_MS ? left_ms : WAIT_MAX_MS);
    }
    if (more || d->lost || d->returned_count || d->failed_count || d->service.changed)
        return 0;
    uint64_t deadline_us = fc_core_deadline_us(d->core);
    const uint64_t tasks_us = fc_daemon_tasks_due_us(d);
    deadline_us = tasks_us < deadline_us ? tasks_us : deadline_us;
    if (deadline_us <= now_us)
        return 0;
    uint64_t left_ms = (deadline_us - now_us) / 1000 + 1;
    return (int)(left_ms < WAIT_MAX_MS ? left_ms : WAIT_MAX_MS);
}

static void read_signals(struct fc_daemon *d)
{
    struct signalfd_siginfo info;
    while (read(d->signal_fd, &info, sizeof info) == (ssize_t)sizeof info) {
        if (info.ssi_signo == SIGTERM || info.ssi_signo == SIGINT)
            d->stop = true;
        d->reread = d->reread || info.ssi_signo == SIGHUP;
    }
}

static bool has_work(struct fc_daemon *d, bool network)
{
    return network || d->lost || d->returned_count || d->failed_count || d->service.changed ||
           fc_core_deadline_us(d->core) <= fc_clock_mono_us();
}

/* What poll found readable. Asking the others would cost each turn a dozen system calls. */
struct ready {
    bool network, signals, http, new_clients, clients;
};

static bool any_fired(const struct pollfd *fds, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++)
        if (fds[i].revents)
            return true;
    return false;
}

static bool turn(struct fc_daemon *d, struct ready ready)
{
    uint64_t begun_us = fc_clock_mono_us();
    if (ready.signals)
        read_signals(d);
    d->service.expects_peers = fc_bootstrapper_expects_peers(&d->boot);
    fc_daemon_watch_clock(d); /* before anything is stored or signed */
    if (fc_daemon_see_off(d) && (d->reread || d->next_config))
        fc_daemon_reread(d);
    if (ready.new_clients)
        fc_clients_accept(d->clients);
    if (ready.clients || d->asked)
        d->asked = fc_clients_serve(d->clients);
    if (ready.http && d->front.http)
        fc_http_serve(d->front.http, d, fc_daemon_answer);
    uint64_t now_us = fc_clock_mono_us();
    bool held_back = d->backoff_ms && now_us < d->resume_us;
    bool idle = true, more = false;
    fc_space_watch_measure(&d->space, now_us);
    if (!held_back && has_work(d, ready.network)) {
        more = run_batch(d);
        idle = !ready.network;
        if (!more && !d->asked) /* requests that came meanwhile need not wait for the tasks */
            d->asked = fc_clients_serve(d->clients);
    }
    fc_space_watch_save(&d->space, now_us);
    if (fc_clock_mono_us() - begun_us >= BULK_MS * 1000ull)
        d->bulk_us = fc_clock_mono_us() + BULK_NEXT_MS * 1000ull;
    d->idle = idle && !more;
    fc_daemon_tasks_run(d, !held_back);
    return more;
}

static enum fc_err loop(struct fc_daemon *d)
{
    enum { FDS_MAX = TRANSPORT_FDS_MAX + FC_CLIENTS_MAX + 6 };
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
        fds[count++] = (struct pollfd){.fd = held_back ? -1 : fc_offer_worker_fd(d->offers), .events = POLLIN};
        const uint32_t http_at = count;
        if (d->front.http)
            fds[count++] = (struct pollfd){.fd = fc_http_fd(d->front.http), .events = POLLIN};
        if (d->leaves_us > 0)
            fds[count++] = (struct pollfd){.fd = fc_http_fd(d->leaving.http), .events = POLLIN};
        const uint32_t clients_at = count;
        count += fc_clients_poll(d->clients, fds + count);
        more = more || fc_transport_pending(d->transport);
        if (poll(fds, count, wait_ms(d, more)) < 0 && errno != EINTR) {
            err = FC_E_IO;
            break;
        }
        more = turn(d, (struct ready){.network = more || any_fired(fds, transport_count),
                                      .signals = any_fired(fds + transport_count, 1),
                                      .http = any_fired(fds + http_at, clients_at - http_at),
                                      .new_clients = any_fired(fds + clients_at, 1),
                                      .clients = any_fired(fds + clients_at, count - clients_at)});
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
