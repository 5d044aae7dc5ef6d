#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "net/transport/priv.h"

enum {
    IO_THREADS = 2, /* one for what comes in, one for dials */
    QUEUE_DEFAULT = 64,
    HANDSHAKE_DEFAULT_MS = 5000,
    HANDSHAKE_BYTES_MAX = 4 * 1024, /* a CURVE client needs under 600 */
    DESCRIPTORS_KEPT = 128, /* for everything but connections */
    SOCKETS_SPARE = 64,     /* beside those of links: listeners, and what ZeroMQ still closes */
};

/* What came and was not read, in bytes. A link may bring in several of the largest messages before
 * it is taken for one that floods. */
static const struct fc_intake_bounds intake_bounds = {
    .crowded = 4 * FC_FRAME_BYTES_MAX,
    .link = 16 * FC_FRAME_BYTES_MAX,
    .all = 64 * FC_FRAME_BYTES_MAX,
    .handshake = HANDSHAKE_BYTES_MAX,
};

void fc_transport_get_stats(const struct fc_transport *t, struct fc_transport_stats *out)
{
    *out = t->stats;
}

_Static_assert(FC_TRANSPORT_HOST_BYTES == FC_HOST_BYTES_MAX + 1, "a host's name and its end");
uint32_t fc_transport_unanswered(const struct fc_transport *t, char host[FC_TRANSPORT_HOST_BYTES])
{
    return fc_names_unanswered(t->names, host);
}

const char *fc_transport_endpoint(const struct fc_transport *t, uint32_t index)
{
    return index < t->endpoint_count ? t->endpoints[index] : NULL;
}

static enum fc_err prepare(struct fc_transport *t, const struct fc_transport_config *config)
{
    const struct timespec interval = {.tv_nsec = FC_TRANSPORT_TICK_MS * 1000000L};
    const struct itimerspec period = {.it_interval = interval, .it_value = interval};
    t->secret = config->secret;
    t->key = fc_box_key_public(&config->secret);
    t->ctx = config->ctx;
    t->admits = config->admits;
    t->queue_max = config->queue_max ? config->queue_max : QUEUE_DEFAULT;
    t->handshake_ms = config->handshake_ms ? config->handshake_ms : HANDSHAKE_DEFAULT_MS;
    t->cap = config->links_max ? config->links_max : FC_LINKS_MAX;
    t->event_cap = 4 * t->cap + 4;
    t->conns.pending_max = fc_conns_pending_max(DESCRIPTORS_KEPT + (size_t)t->cap * 3);
    t->links = calloc(t->cap, sizeof *t->links);
    t->events = calloc(t->event_cap, sizeof *t->events);
    t->sockets = fc_sockets_create();
    t->wake_fd = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    t->timer_fd = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);
    if (!t->links || !t->events || !t->sockets)
        return FC_E_NOMEM;
    if (t->wake_fd < 0 || t->timer_fd < 0 || timerfd_settime(t->timer_fd, 0, &period, NULL) != 0 ||
        !fc_sockets_set(t->sockets, IO_THREADS, (int)t->cap * 3 + SOCKETS_SPARE))
        return FC_E_IO;
    enum fc_err err = fc_intake_create(&intake_bounds, &t->intake);
    t->conns.intake = t->intake;
    if (err != FC_OK)
        return err;
    return fc_names_create(config->lookup.find ? &config->lookup : &fc_lookup_system, t->wake_fd,
                           &t->names);
}

/* Listening sockets. ZeroMQ binds only numeric addresses and "*", so names are resolved here and
 * every local address is bound. */

struct listening {
    struct fc_transport *t;
    const char *endpoint; /* as it was configured */
    struct fc_endpoint_parts parts;
    struct fc_error *fault;
};

static enum fc_err refuse(const struct listening *at, int error, const char *address)
{
    int len = (int)at->parts.port.len;
    const char *port = (const char *)at->parts.port.data;
    if (error == EADDRNOTAVAIL)
        return fc_error_set(
            at->fault, FC_E_IO,
            "%s: %s is not an address of this machine: listen on tcp://*:%.*s and "
            "announce the public address",
            at->endpoint, address, len, port);
    if (error == EADDRINUSE)
        return fc_error_set(at->fault, FC_E_IO, "%s: address already in use by another program",
                            at->endpoint);
    return fc_error_set(at->fault, FC_E_IO, "%s: %s", at->endpoint, strerror(error));
}

static enum fc_err bind_at(struct fc_transport *t, const char *endpoint, bool ipv6)
{
    char *bound = t->endpoints[t->endpoint_count];
    enum fc_err err =
        fc_transport_socket_bind(t->router, endpoint, ipv6, bound, FC_TRANSPORT_ENDPOINT_TEXT_MAX);
    t->endpoint_count += err == FC_OK;
    return err;
}

/* False: it has no address, or DNS did not answer, as can happen during boot. */
static bool find_addresses(struct fc_transport *t, const char *host, struct fc_addresses *out)
{
    struct pollfd tick = {.fd = t->timer_fd, .events = POLLIN};
    uint64_t until_ms = t->now_ms + 2 * (uint64_t)t->handshake_ms;
    out->count = (uint32_t)fc_lookup_interface(host, out->list, FC_ADDRESSES_MAX);
    while (out->count == 0 && fc_names_get(t->names, host, t->now_ms, out) == FC_E_AGAIN &&
           t->now_ms < until_ms) {
        poll(&tick, 1, -1);
        fc_transport_tick(t);
    }
    return out->count > 0;
}

/* All addresses of a name share one port, even if it is chosen automatically. */
static enum fc_err listen_by_name(struct listening *at)
{
    char host[FC_HOST_BYTES_MAX + 1] = "", endpoint[FC_ENDPOINT_BYTES_MAX + 1];
    struct fc_addresses addresses;
    uint32_t before = at->t->endpoint_count;
    memcpy(host, at->parts.host.data, at->parts.host.len);
    if (!find_addresses(at->t, host, &addresses)) {
        return fc_error_set(at->fault, FC_E_IO,
                            "%s: cannot resolve this name to an address: use an IP address, or "
                            "tcp://*:%.*s for all interfaces",
                            at->endpoint, (int)at->parts.port.len,
                            (const char *)at->parts.port.data);
    }
    for (uint32_t i = 0; i < addresses.count; i++) {
        const struct fc_address *address = &addresses.list[i];
        snprintf(endpoint, sizeof endpoint, address->ipv6 ? "tcp://[%s]:%.*s" : "tcp://%s:%.*s",
                 address->text, (int)at->parts.port.len, (const char *)at->parts.port.data);
        if (bind_at(at->t, endpoint, address->ipv6) == FC_OK)
            at->parts.port =
                fc_span_str(strrchr(at->t->endpoints[at->t->endpoint_count - 1], ':') + 1);
        else if (errno == EADDRINUSE || errno == EACCES)
            return refuse(at, errno, address->text);
    }
    return at->t->endpoint_count > before ? FC_OK
                                          : refuse(at, EADDRNOTAVAIL, addresses.list[0].text);
}

static enum fc_err listen_at(struct listening *at)
{
    char host[FC_HOST_BYTES_MAX + 1] = "";
    if (!fc_endpoint_bindable(fc_span_str(at->endpoint)) ||
        !fc_endpoint_split(fc_span_str(at->endpoint), &at->parts)) {
        return fc_error_set(at->fault, FC_E_ARG,
                            "%s is not a valid endpoint; the form is tcp://host:7400",
                            at->endpoint);
    }
    if (fc_endpoint_by_name(&at->parts))
        return listen_by_name(at);
    if (bind_at(at->t, at->endpoint, at->parts.bracketed || at->parts.host.data[0] == '*') == FC_OK)
        return FC_OK;
    int error = errno;
    memcpy(host, at->parts.host.data, at->parts.host.len);
    return refuse(at, error, host);
}

static bool open_listeners(struct fc_transport *t)
{
    const struct fc_transport_socket_options options = fc_transport_options(t);
    t->zap = fc_transport_socket_open(t->sockets, FC_SOCKET_ZAP);
    t->router = fc_transport_socket_open(t->sockets, FC_SOCKET_ROUTER);
    return t->zap && t->router && fc_transport_socket_bind_zap(t->zap) &&
           fc_transport_socket_set_router(t->router, &options);
}

static enum fc_err transport_listen(struct fc_transport *t,
                                    const struct fc_transport_config *config,
                                    struct fc_error *fault)
{
    enum fc_err err = FC_OK;
    if (config->bind_count == 0)
        return FC_OK;
    t->endpoints = calloc((size_t)config->bind_count * FC_ADDRESSES_MAX, sizeof *t->endpoints);
    if (!t->endpoints)
        return FC_E_NOMEM;
    if (!open_listeners(t))
        return FC_E_IO;
    for (uint32_t i = 0; i < config->bind_count && err == FC_OK; i++) {
        struct listening at = {.t = t, .endpoint = config->bind[i], .fault = fault};
        err = listen_at(&at);
    }
    if (err != FC_OK)
        return err;
    /* After the binds: they also report to the monitor, and would block until it is read. */
    t->router_monitor = fc_monitor_open(t->sockets, t->router, FC_SOCKET_ROUTER, "inproc://router");
    if (!t->router_monitor)
        return FC_E_IO;
    t->monitor_fd = fc_transport_socket_fd(t->router_monitor);
    fc_intake_listen(t->intake, t->router_monitor, t->wake_fd, t->conns.pending_max);
    return FC_OK;
}

enum fc_err fc_transport_create(const struct fc_transport_config *config,
                                struct fc_transport **transport, struct fc_error *fault)
{
    enum { TIMES_MAX_MS = 3600 * 1000 };
    if (!config->admits || config->handshake_ms > TIMES_MAX_MS || config->links_max > 65536)
        return FC_E_ARG;
    struct fc_transport *made = calloc(1, sizeof *made);
    if (!made)
        return FC_E_NOMEM;
    made->wake_fd = made->timer_fd = -1;
    fc_error_clear(fault);
    enum fc_err err = prepare(made, config);
    if (err == FC_OK)
        err = transport_listen(made, config, fault);
    if (err == FC_OK)
        *transport = made;
    else
        fc_transport_destroy(made);
    return err;
}

void fc_transport_destroy(struct fc_transport *t)
{
    if (!t)
        return;
    if (t->intake)
        fc_intake_listen(t->intake, NULL, -1, 0);
    fc_names_destroy(t->names);      /* before the descriptor that it writes to */
    fc_sockets_shutdown(t->sockets); /* wakes a thread that waits for a monitor's reader */
    fc_transport_release(t);
    fc_transport_message_give(t, t->first);
    for (uint32_t i = 0; t->links && i < t->cap; i++)
        if (t->links[i].id != 0)
            fc_link_end(t, &t->links[i]);
    fc_transport_socket_close(t->router, t->router_monitor);
    fc_transport_socket_close(t->zap, NULL);
    fc_sockets_destroy(t->sockets);
    while (t->spare) {
        struct fc_transport_message *message = t->spare;
        t->spare = message->next;
        free(message);
    }
    if (t->timer_fd >= 0)
        close(t->timer_fd);
    if (t->wake_fd >= 0)
        close(t->wake_fd); /* after the context: its last messages may still write to it */
    fc_conns_finish(&t->conns);
    fc_intake_destroy(t->intake);
    fc_wipe(&t->secret, sizeof t->secret);
    free(t->endpoints);
    free(t->events);
    free(t->links);
    free(t);
}
