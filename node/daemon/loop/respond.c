/* Responses to commands, and the handling of store write failures. */
#include <inttypes.h>

#include "node/daemon/loop/inside.h"
#include "node/os/clock.h"
#include "store/core/replica/damage.h"

enum { BACKOFF_FIRST_MS = 1000, BACKOFF_MAX_MS = 60000 };

/* Records a failed store write, and backs off exponentially before the next. */
void fc_daemon_note_failure(struct fc_daemon *d, enum fc_err err)
{
    if (err == FC_E_MAP_FULL)
        return; /* the map has grown; the batch will be received again */
    if (err == FC_E_CORRUPT)
        fc_damage_report(d->replica, nullptr);
    fc_alerts_store_failed(&d->troubles, err);
    fc_scrubbing_fail(&d->scrubbing, err);
    d->backoff_ms = d->backoff_ms ? 2 * d->backoff_ms : BACKOFF_FIRST_MS;
    d->backoff_ms = d->backoff_ms < BACKOFF_MAX_MS ? d->backoff_ms : BACKOFF_MAX_MS;
    d->resume_us = fc_clock_mono_us() + d->backoff_ms * 1000;
}

void fc_daemon_note_success(struct fc_daemon *d)
{
    d->backoff_ms = 0;
    fc_alerts_store_recovered(&d->troubles);
}

/* Extends systemd's timeouts to an hour when a long blocking operation begins, and restores the
 * watchdog's when it ends. Such an operation takes time in proportion to the store's size. */
void fc_daemon_extend_timeouts(const struct fc_daemon *d, bool begins)
{
    enum { HOUR_S = 3600 };
    uint64_t hour_us = HOUR_S * 1000000ull;
    if (begins)
        fc_notify("EXTEND_TIMEOUT_USEC=%" PRIu64, hour_us);
    if (d->watchdog_interval_us) {
        fc_notify("WATCHDOG_USEC=%" PRIu64 "\nWATCHDOG=1",
                  begins ? hour_us : d->watchdog_interval_us);
    }
}

static enum fc_err run_request(struct fc_daemon *d, enum fc_verb verb, struct fc_span request,
                               struct fc_buf *response)
{
    /* A small delta is sent to peers before its commit (early_send.c). If such a commit has failed,
     * fc_early_send_settle must deal with that before anything else is written. */
    if (fc_early_send_is_for(d, verb, request))
        return fc_early_send_run(d, request, response);
    enum fc_err err = fc_verb_writes(verb) ? fc_early_send_settle(d) : FC_OK;
    if (err != FC_OK) {
        fc_service_conclude(&d->service, verb, err, response->len, response);
        return err;
    }
    return fc_service_run(&d->service, request, fc_clock_wall_ms(), response);
}

/* Answers one request on the event loop. `ctx` is the daemon. */
void fc_daemon_answer(void *ctx, struct fc_span request, struct fc_buf *response)
{
    struct fc_daemon *d = ctx;
    enum fc_verb verb;
    struct fc_span arguments;
    bool parsed = fc_service_parse(request, &verb, &arguments) == FC_OK;
    /* Backups and verifications run as background jobs. Such a request gets here only if too many
     * of them are running. */
    if (fc_background_job_is_for(request)) {
        fc_service_response(FC_E_AGAIN, "other backups or checks of the store are in progress",
                            fc_span(nullptr, 0), response);
        return;
    }

    d->service.http_url = d->front.http ? fc_http_url(d->front.http) : nullptr;

    /* A repair blocks everything else while it runs, because it may change any row. */
    bool is_repair = parsed && (verb == FC_VERB_VERIFY || verb == FC_VERB_REPAIR_PART);
    if (is_repair)
        fc_daemon_extend_timeouts(d, true);
    /* A malformed request is treated as a read, and the service answers it with an error. */
    enum fc_err err = run_request(d, parsed ? verb : FC_VERB_STATUS, request, response);
    if (is_repair)
        fc_daemon_extend_timeouts(d, false);

    /* FC_E_FORMAT and FC_E_VERSION are the request's fault. Any other error is the store's. */
    if (err != FC_OK && err != FC_E_FORMAT && err != FC_E_VERSION) {
        fc_daemon_note_failure(d, err);
        d->lost = true; /* the replica changed without the core's knowledge */
    } else if (d->service.changed) {
        fc_daemon_note_success(d);
    }
}
