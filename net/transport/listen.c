/* Listening sockets. ZeroMQ binds only numeric addresses and "*", so names are resolved here and
 * every local address is bound. */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/transport/priv.h"

struct listening {
    struct fc_transport *t;
    const char *endpoint; /* as it was configured */
    struct fc_endpoint_parts parts;
    char *fault;
    size_t fault_bytes;
};

static enum fc_err refuse(const struct listening *at, int error, const char *address)
{
    int len = (int)at->parts.port.len;
    const char *port = (const char *)at->parts.port.data;
    if (error == EADDRNOTAVAIL)
        snprintf(at->fault, at->fault_bytes,
                 "%s: %s is not an address of this machine: listen on tcp://0.0.0.0:%.*s and "
                 "announce the public address",
                 at->endpoint, address, len, port);
    else if (error == EADDRINUSE)
        snprintf(at->fault, at->fault_bytes, "%s: address already in use by another program",
                 at->endpoint);
    else
        snprintf(at->fault, at->fault_bytes, "%s: %s", at->endpoint, strerror(error));
    return FC_E_IO;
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
        snprintf(at->fault, at->fault_bytes,
                 "%s: cannot resolve this name to an address: use an IP address, or "
                 "tcp://0.0.0.0:%.*s for all interfaces",
                 at->endpoint, (int)at->parts.port.len, (const char *)at->parts.port.data);
        return FC_E_IO;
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
        snprintf(at->fault, at->fault_bytes,
                 "%s is not a valid endpoint; the form is tcp://host:7400", at->endpoint);
        return FC_E_ARG;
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

enum fc_err fc_transport_listen(struct fc_transport *t, const struct fc_transport_config *config,
                                char *fault, size_t fault_bytes)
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
        struct listening at = {
            .t = t, .endpoint = config->bind[i], .fault = fault, .fault_bytes = fault_bytes};
        err = listen_at(&at);
    }
    if (err != FC_OK)
        return err;
    /* After the binds: they also report to the monitor, and would block until it is read. */
    t->router_monitor = fc_monitor_open(t->sockets, t->router, FC_SOCKET_ROUTER, "inproc://router");
    return t->router_monitor ? FC_OK : FC_E_IO;
}
