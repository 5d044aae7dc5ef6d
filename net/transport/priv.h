/* What the sources of the transport share: transport.c its life, net/transport/transport.c where it
 * is reached, net/transport/serve.c what comes in, net/transport/dial.c links that are not up yet,
 * net/transport/link.c links and what goes out, net/transport/event.c what is handed to the caller.
 * Each calls only those after it. */
#ifndef FC_NET_TRANSPORT_PRIV_H
#define FC_NET_TRANSPORT_PRIV_H

#include "net/transport/conns.h"
#include "net/transport/dns_resolver.h"
#include "net/transport/meter.h"
#include "net/transport/socket.h"
#include "net/transport/transport.h"

enum {
    FC_TRANSPORT_ENDPOINT_TEXT_MAX = 288,
    FC_TRANSPORT_TICK_MS = 200,
};

struct fc_transport_message { /* handed out, or spare */
    struct fc_transport_message *next;
    struct fc_frame frame;
};
struct fc_dial { /* the addresses of an endpoint, one after the other */
    char host[FC_HOST_BYTES_MAX + 1], port[6];
    uint64_t began_ms;
    struct fc_addresses addresses;
    uint32_t next;
};
struct fc_transport_link {
    fc_link id; /* 0: the slot is free */
    struct fc_key key;
    bool inbound, up, blocked;
    bool refused; /* dialled: an address answered, and did not admit our key */
    /* Closed by the caller, who hears no more of it: what was queued still goes out, a goodbye for
     * instance, until `leaves_ms` at the latest. */
    bool leaving, drained;
    uint64_t leaves_ms;
    uint32_t watched; /* the connection's number there; dialled: the link's own */
    bool gone;        /* dialled: the connection ended, what it delivered is still read */
    uint8_t route[FC_ROUTE_BYTES];
    struct fc_dial *dial; /* until it is up */
    void *dealer, *monitor;
    struct fc_meter *meter;
    struct fc_frame stash; /* what ZeroMQ would not take yet: it cannot be asked beforehand */
    bool stashed;
};
struct fc_transport {
    void *sockets;
    void *router, *zap;
    void *router_monitor; /* read through `intake` */
    int monitor_fd, wake_fd, timer_fd;
    uint64_t now_ms; /* by the timer: goes on when that is read */
    struct fc_names *names;
    struct fc_key key;
    struct fc_box_key secret;
    void *ctx;
    bool (*admits)(void *ctx, const struct fc_key *key);
    uint32_t queue_max, handshake_ms;
    struct fc_intake *intake;
    struct fc_conns conns;
    struct fc_transport_link *links;
    uint32_t cap, serial;
    /* Outbound links take the lowest free slots and inbound links the highest, so that a turn need
     * not look at a hub's many inbound links. */
    uint32_t dials_end; /* no outbound link is in this slot or above */
    bool any_blocked;   /* some link may be blocked, or have a stashed message */
    bool any_leaving;
    struct fc_event *events; /* a ring; at most a few per slot are ever waiting */
    uint32_t event_cap, event_first, event_count;
    /* An inbound link's first message, waiting behind its LINK_UP. */
    struct fc_transport_message *first;
    fc_link first_link;
    struct fc_transport_message *held, *spare;
    uint32_t spare_count;
    uint32_t turn, burst;
    char (*endpoints)[FC_TRANSPORT_ENDPOINT_TEXT_MAX];
    uint32_t endpoint_count;
    struct fc_transport_stats stats;
};

/* net/transport/event.c */
void fc_transport_push(struct fc_transport *t, enum fc_event_kind kind,
                       const struct fc_transport_link *link);
/* Queues PROGRESS for each link on which more of a long message has arrived. At each tick. */
void fc_transport_push_progress(struct fc_transport *t);
/* NULL: no memory. Given back, or handed out until fc_transport_release. */
struct fc_transport_message *fc_transport_message_take(struct fc_transport *t);
void fc_transport_message_give(struct fc_transport *t, struct fc_transport_message *message);
void fc_transport_hand_out(struct fc_transport *t, const struct fc_transport_link *link,
                           struct fc_transport_message *message, struct fc_event *event);

/* Reads the timer; false: no time has passed. */
bool fc_transport_tick(struct fc_transport *t);

/* net/transport/dial.c */
/* Whether a dial that waits for a name went on, or failed, which is said then. */
bool fc_dial_named(struct fc_transport *t, struct fc_transport_link *link);
/* The present address does not answer: on to the next. The same. */
void fc_dial_next(struct fc_transport *t, struct fc_transport_link *link);

/* net/transport/link.c */
struct fc_transport_socket_options fc_transport_options(const struct fc_transport *t);
/* NULL: there is none of that number any more. */
struct fc_transport_link *fc_link_find(const struct fc_transport *t, fc_link id);
/* NULL: there is no room. */
struct fc_transport_link *fc_link_create(struct fc_transport *t, const struct fc_key *key,
                                         bool inbound);
/* Forgets it and closes its sockets. */
void fc_link_end(struct fc_transport *t, struct fc_transport_link *link);
/* The same, with the connection under it, and says so. */
void fc_link_down(struct fc_transport *t, struct fc_transport_link *link);
/* Ends those that the caller closed and that have nothing left to send. At each tick. */
void fc_links_leave(struct fc_transport *t);
/* Sends on what was stashed, and says so once a blocked link takes messages again. */
void fc_links_flush(struct fc_transport *t);

#endif
