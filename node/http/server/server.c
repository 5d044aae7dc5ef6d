/* The HTTP server as a whole: what it is made of, its start and end. */
#include "node/http/server/server.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/http/auth/oidc_client.h"
#include "node/http/server/inside.h"
#include "node/http/sockets/listen.h"
#include "node/os/clock.h"

enum {
    SERVE_MAX = 64,             /* questions in one turn of the daemon */
    HALF_SENT_US = 1000 * 1000, /* what the end waits for the rest of a request */
};

const char *fc_http_url(const struct fc_http *http)
{
    return http->url;
}

bool fc_http_has_moved(const struct fc_http *http)
{
    return http->moved;
}

const struct fc_tls_files *fc_http_tls_files(const struct fc_http *http)
{
    return &http->tls;
}

int fc_http_fd(const struct fc_http *http)
{
    return fc_http_queue_fd(http->queue);
}

bool fc_http_serve(struct fc_http *http, void *ctx,
                   void (*answer)(void *ctx, struct fc_span request, struct fc_buf *response))
{
    return fc_http_queue_serve(http->queue, SERVE_MAX, ctx, answer);
}

void fc_http_committed(struct fc_http *http, struct fc_arrival_mark mark, const char *sync)
{
    __atomic_store_n(&http->sync, sync, __ATOMIC_RELEASE);
    fc_http_waiters_mark(http->waiters, mark);
}

/* -- connections that do not get on ------------------------------------------------------------ */

/* The library's own patience ends with silence, without a word; a byte now and then would hold a
 * connection for ever. So a request that is not whole in time is told so and its socket shut. */
static void sweep(struct fc_http *http, uint64_t now_us, uint64_t patience_us)
{
    fc_http_add(&http->stats.answers[4],
                fc_watches_sweep(http->watches, now_us, patience_us, http->tls.certificate != NULL));
}

static void beat(void *ctx, uint64_t now_us)
{
    struct fc_http *http = ctx;
    fc_http_queue_expire(http->queue, now_us);
    if (now_us - http->swept_us >= 500000) {
        http->swept_us = now_us;
        sweep(http, now_us, (uint64_t)http->setup.config->request_seconds * 1000000);
        (void)fc_response_cache_expire(http->answers, now_us);
    }
}

/* -- listening --------------------------------------------------------------------------------- */

/* The port is the machine's own, or speaks TLS: else the operator is told. */
static void warn_if_open(const struct fc_http *http, int fd)
{
    if (!http->tls.certificate && !fc_http_listen_is_loopback(fd)) {
        fc_log_say(
            http->setup.log, FC_LOG_WARNING,
            "http: %s is reachable from the network without TLS, so tokens can be intercepted: set "
            "tls_certificate and tls_key, or listen on 127.0.0.1 behind a proxy",
            http->url);
    }
}

/* Where it was, both have the same socket for a moment: nobody who waits at it is turned away. */
static enum fc_err open_socket(struct fc_http *http, int *fd, struct fc_error *fault)
{
    const struct fc_http_setup *setup = &http->setup;
    const struct fc_http *before = setup->before;
    if (!before)
        return fc_http_listen(setup->config, fd, &http->moved, fault);
    const struct fc_config_http *old = before->setup.config, *config = setup->config;
    const char *port = strrchr(config->listen, ':');
    bool has_port = port && strcmp(port, strrchr(before->url, ':')) == 0;
    /* Without a setting, the server may have fallen back to another port than the one now named. */
    if (strcmp(old->listen, config->listen) == 0 &&
        (has_port || old->listen_given || !config->listen_given)) {
        http->moved = before->moved;
        *fd = fcntl(before->listening, F_DUPFD_CLOEXEC, 0);
        return *fd < 0 ? FC_E_IO : FC_OK;
    }
    enum fc_err err = fc_http_listen(config, fd, &http->moved, fault);
    if (err == FC_E_LOCKED && has_port)
        (void)fc_error_set(fault, err, "changes to http.listen that keep the port need a restart");
    return err;
}

static enum fc_err make_parts(struct fc_http *http)
{
    struct fc_http_waiters_setup waiters = {.wake = fc_http_link_wake, .ctx = http, .beat = beat};
    enum fc_err err = fc_toolbox_create(http->setup.readers, &http->toolbox);
    if (err == FC_OK)
        err = fc_watches_create(&http->watches);
    if (err == FC_OK)
        err = fc_response_cache_create(http->setup.budget, &http->answers);
    if (err == FC_OK)
        err = fc_http_queue_create(fc_http_link_wake, &http->queue);
    if (err == FC_OK)
        err = fc_http_limits_start(http);
    return err == FC_OK ? fc_http_waiters_create(&waiters, &http->waiters) : err;
}

enum fc_err fc_http_create(const struct fc_http_setup *setup, struct fc_http **out,
                           struct fc_error *fault)
{
    struct fc_http *http = calloc(1, sizeof *http);
    int fd = -1;
    *out = NULL;
    fc_error_clear(fault);
    if (!http)
        return FC_E_NOMEM;
    http->setup = *setup;
    http->listening = -1;
    enum fc_err err = fc_tls_files_read(setup->config, &http->tls, fault);
    http->stats.tls_end_ms = fc_tls_files_expiry_ms(&http->tls);
    if (err == FC_OK)
        err = fc_logo_load(setup->home, setup->config->site.logo, &http->logo, fault);
    if (err == FC_OK)
        err = fc_http_access_start(http, fault);
    if (err == FC_OK)
        err = make_parts(http);
    if (err == FC_OK)
        err = open_socket(http, &fd, fault);
    if (err == FC_OK) {
        fc_http_listen_url(fd, http->tls.certificate != NULL, http->url, sizeof http->url);
        warn_if_open(http, fd);
        err = fc_http_link_start(http, fd, fault);
    }
    if (err != FC_OK) {
        fc_http_destroy(http);
        return err;
    }
    if (setup->before)
        fc_http_link_yield(setup->before);
    http->setup.before = NULL;
    *out = http;
    return FC_OK;
}

/* -- the end ----------------------------------------------------------------------------------- */

void fc_http_stop(struct fc_http *http, uint64_t wait_ms)
{
    if (!http || fc_http_is_stopping(http))
        return;
    __atomic_store_n(&http->stopping, true, __ATOMIC_RELEASE);
    fc_http_queue_close(http->queue);
    fc_http_waiters_end(http->waiters);
    fc_oidc_stop(http->oidc);
    fc_call_group_close(&http->jobs);
    uint64_t start_us = fc_clock_mono_us(), now_us = start_us;
    while (__atomic_load_n(&http->active, __ATOMIC_ACQUIRE) > 0 &&
           now_us - start_us < wait_ms * 1000) {
        if (now_us - start_us >= HALF_SENT_US)
            sweep(http, now_us, 0);
        usleep(5000);
        now_us = fc_clock_mono_us();
    }
}

void fc_http_destroy(struct fc_http *http)
{
    if (!http)
        return;
    if (http->loops)
        fc_http_stop(http, 0);
    fc_http_link_end(http);
    fc_http_waiters_destroy(http->waiters);
    fc_oidc_destroy(http->oidc);
    fc_sessions_destroy(http->sessions);
    fc_http_queue_destroy(http->queue);
    fc_response_cache_destroy(http->answers);
    fc_toolbox_destroy(http->toolbox);
    fc_http_rate_destroy(http->rate);
    fc_http_rate_destroy(http->share);
    fc_http_rate_destroy(http->relayed);
    fc_memory_destroy(http->memory);
    fc_watches_destroy(http->watches);
    fc_tls_files_finish(&http->tls);
    fc_buf_finish(&http->logo.bytes);
    free(http);
}
