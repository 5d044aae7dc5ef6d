#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "net/transport/priv.h"
#include "store/util/text.h"

/* The share of the handshake timeout that one address gets while others remain: enough to survive a
 * lost first packet. */
enum { SHARE = 4 };
_Static_assert(FC_ADDRESSES_MAX - 1 <= SHARE, "the last is reached within the time of one");

static bool try_address(struct fc_transport *t, struct fc_transport_link *link,
                        const struct fc_address *address, bool last)
{
    char endpoint[FC_ENDPOINT_BYTES_MAX + 1], name[48];
    struct fc_transport_socket_options options = fc_transport_options(t);
    if (!last)
        options.connect_ms /= SHARE;
    snprintf(endpoint, sizeof endpoint, address->ipv6 ? "tcp://[%s]:%s" : "tcp://%s:%s",
             address->text, link->dial->port);
    snprintf(name, sizeof name, "inproc://dial-%u-%u", link->id, link->dial->next);
    link->dealer = fc_transport_socket_open(t->sockets, FC_SOCKET_DEALER);
    if (!link->dealer ||
        !fc_transport_socket_set_dealer(link->dealer, &options, &t->key, &link->key, address->ipv6))
        return false;
    link->monitor = fc_monitor_open(t->sockets, link->dealer, FC_SOCKET_DEALER, name);
    return link->monitor && fc_transport_socket_connect(link->dealer, endpoint);
}

/* False: no address is left to try. */
static bool try_next(struct fc_transport *t, struct fc_transport_link *link)
{
    struct fc_dial *dial = link->dial;
    for (;;) {
        fc_transport_socket_close(link->dealer, link->monitor);
        link->dealer = link->monitor = NULL;
        fc_intake_leave(t->intake, link->watched);
        link->watched = 0;
        if (dial->next == dial->addresses.count)
            return false;
        const struct fc_address *address = &dial->addresses.list[dial->next++];
        if (try_address(t, link, address, dial->next == dial->addresses.count))
            return true;
    }
}

void fc_dial_next(struct fc_transport *t, struct fc_transport_link *link)
{
    if (!try_next(t, link))
        fc_link_down(t, link);
}

/* Previously known addresses are used if the new lookup is slow. */
static bool waits(struct fc_transport *t, struct fc_dial *dial)
{
    uint64_t waited_ms = t->now_ms - dial->began_ms;
    return fc_names_get(t->names, dial->host, t->now_ms, &dial->addresses) == FC_E_AGAIN &&
           waited_ms < (dial->addresses.count > 0 ? t->handshake_ms / SHARE : t->handshake_ms);
}

bool fc_dial_named(struct fc_transport *t, struct fc_transport_link *link)
{
    if (waits(t, link->dial))
        return false;
    fc_dial_next(t, link);
    return true;
}

static struct fc_dial *dial_create(struct fc_span endpoint, uint64_t now_ms)
{
    struct fc_endpoint_parts parts;
    struct fc_dial *dial = calloc(1, sizeof *dial);
    if (!dial || !fc_endpoint_split(endpoint, &parts)) {
        free(dial);
        return NULL;
    }
    memcpy(dial->host, parts.host.data, parts.host.len);
    memcpy(dial->port, parts.port.data, parts.port.len);
    dial->began_ms = now_ms;
    return dial;
}

enum fc_err fc_transport_dial(struct fc_transport *t, const struct fc_key *key,
                              struct fc_span endpoint)
{
    if (!fc_endpoint_valid(endpoint))
        return FC_E_ARG;
    struct fc_transport_link *link = fc_link_create(t, key, false);
    if (!link)
        return FC_E_BOUND;
    fc_transport_tick(t);
    link->dial = dial_create(endpoint, t->now_ms);
    if (link->dial && (waits(t, link->dial) || try_next(t, link)))
        return FC_OK;
    fc_link_end(t, link);
    return FC_E_IO;
}
