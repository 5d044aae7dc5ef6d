/* Outgoing connections: resolves an endpoint's host, and tries its addresses one after another. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/transport/priv.h"
#include "store/util/text.h"

/* An attempt on any address but the last gets only the handshake timeout divided by this. That is
 * still enough to survive the loss of its first packet. */
enum { TIMEOUT_DIVISOR = 4 };
static_assert(FC_ADDRESSES_MAX - 1 <= TIMEOUT_DIVISOR,
              "the last is reached within the time of one");

/* Starts to connect a ZeroMQ DEALER socket to the address. The socket's monitor will report the
 * outcome. `last` is set if no other address remains. Returns false if the attempt could not be
 * started. */
static bool try_address(struct fc_transport *transport, struct fc_transport_link *link,
                        const struct fc_address *address, bool last)
{
    char endpoint[FC_ENDPOINT_BYTES_MAX + 1], name[48];
    struct fc_transport_socket_options options = fc_transport_options(transport);
    if (!last)
        options.connect_ms /= TIMEOUT_DIVISOR;
    snprintf(endpoint, sizeof endpoint, address->ipv6 ? "tcp://[%s]:%s" : "tcp://%s:%s",
             address->text, link->dial->port);
    snprintf(name, sizeof name, "inproc://dial-%u-%u", link->id, link->dial->next);
    link->dealer = fc_transport_socket_open(transport->sockets, FC_SOCKET_DEALER);
    if (!link->dealer || !fc_transport_socket_set_dealer(link->dealer, &options, &transport->key,
                                                         &link->key, address->ipv6))
        return false;
    link->monitor = fc_monitor_open(transport->sockets, link->dealer, FC_SOCKET_DEALER, name);
    return link->monitor && fc_transport_socket_connect(link->dealer, endpoint);
}

/* Closes the current attempt and starts the next. Returns false if no address is left. */
static bool try_next_address(struct fc_transport *transport, struct fc_transport_link *link)
{
    struct fc_dial *dial = link->dial;
    for (;;) {
        fc_transport_socket_close(link->dealer, link->monitor);
        link->dealer = link->monitor = nullptr;
        /* Stop watching the old connection's unread bytes (intake_monitor.h). */
        fc_intake_leave(transport->intake, link->watched);
        link->watched = 0;
        if (dial->next == dial->addresses.count)
            return false;
        const struct fc_address *address = &dial->addresses.list[dial->next++];
        if (try_address(transport, link, address, dial->next == dial->addresses.count))
            return true;
    }
}

/* Moves the dial on to its next address. If none is left, the link is reported as failed. */
void fc_dial_next(struct fc_transport *transport, struct fc_transport_link *link)
{
    if (!try_next_address(transport, link))
        fc_link_down(transport, link);
}

/* Copies the host's addresses, as far as they are known, into the dial. Returns true if a lookup is
 * in progress and the dial should go on waiting for it. The wait is shorter if addresses from an
 * earlier lookup are there to fall back on. */
static bool poll_dns_and_keep_waiting(struct fc_transport *transport, struct fc_dial *dial)
{
    uint64_t waited_ms = transport->now_ms - dial->began_ms;
    return fc_names_get(transport->names, dial->host, transport->now_ms, &dial->addresses) ==
               FC_E_AGAIN &&
           waited_ms < (dial->addresses.count > 0 ? transport->handshake_ms / TIMEOUT_DIVISOR
                                                  : transport->handshake_ms);
}

/* Continues a dial that waits for DNS. Returns false if it must wait longer. */
bool fc_dial_named(struct fc_transport *transport, struct fc_transport_link *link)
{
    if (poll_dns_and_keep_waiting(transport, link->dial))
        return false;
    fc_dial_next(transport, link);
    return true;
}

static struct fc_dial *dial_create(struct fc_span endpoint, uint64_t now_ms)
{
    struct fc_endpoint_parts parts;
    struct fc_dial *dial = calloc(1, sizeof *dial);
    if (!dial || !fc_endpoint_split(endpoint, &parts)) {
        free(dial);
        return nullptr;
    }
    memcpy(dial->host, parts.host.data, parts.host.len);
    memcpy(dial->port, parts.port.data, parts.port.len);
    dial->began_ms = now_ms;
    return dial;
}

enum fc_err fc_transport_dial(struct fc_transport *transport, const struct fc_key *key,
                              struct fc_span endpoint)
{
    if (!fc_endpoint_valid(endpoint))
        return FC_E_ARG;
    struct fc_transport_link *link = fc_link_create(transport, key, false);
    if (!link)
        return FC_E_BOUND;
    fc_transport_tick(transport); /* updates transport->now_ms */
    link->dial = dial_create(endpoint, transport->now_ms);
    /* The dial has begun if it is waiting for DNS, or if an attempt on some address has started. */
    if (link->dial &&
        (poll_dns_and_keep_waiting(transport, link->dial) || try_next_address(transport, link)))
        return FC_OK;
    fc_link_end(transport, link);
    return FC_E_IO;
}
