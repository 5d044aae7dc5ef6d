/* The TCP connections a ROUTER has accepted. ZeroMQ says when one comes and goes, by descriptor
 * alone, and offers no way to end one; this table ends them by shutting the socket down, and keeps
 * the number of those that have not shown themselves to be members within a bound. */
#ifndef FC_NET_TRANSPORT_CONNS_H
#define FC_NET_TRANSPORT_CONNS_H

#include "net/transport/intake_monitor.h"

enum {
    FC_ROUTE_BYTES = 5, /* the routing ids ROUTER draws */
    FC_ROUTE_HINTS = 4096,
};

struct fc_conn {
    int fd;
    struct fc_far_end far;
    uint64_t seen_ms; /* when fc_conns_shut_silent saw it first; 0: not yet */
    uint32_t link;    /* 0: none */
    uint8_t route[FC_ROUTE_BYTES];
    uint32_t watched; /* its number there */
    bool named;       /* a message came, so `route` is known */
    bool shut;        /* ended by us; what it still delivers is ignored */
    bool gone;        /* ended; kept until all it delivered has been read */
};
struct fc_conns {
    struct fc_conn *list; /* in order of arrival */
    size_t count, cap;
    size_t pending; /* neither named, shut nor gone */
    size_t pending_max;
    uint64_t evicted;         /* pending ones ended to make room */
    struct fc_intake *intake; /* that watches them, or NULL */
    bool any_gone;
    /* By the low bits of a routing id, which ROUTER counts up: its last known index in `list`. */
    uint16_t hints[FC_ROUTE_HINTS];
};

/* How many unproven connections may stand, so that `kept` descriptors remain for everything else:
 * half of what the process's limit leaves, 16 to 1024. */
size_t fc_conns_pending_max(size_t kept);
void fc_conns_finish(struct fc_conns *conns);
/* A connection was accepted. Over the bound, the oldest pending one is ended: of the same address
 * if that holds a quarter of the room, else of all, so that a flood from one place throws itself
 * out first. */
void fc_conns_opened(struct fc_conns *conns, int fd, uint32_t watched);
void fc_conns_lost(struct fc_conns *conns, int fd);
/* The connection that delivers under a routing id; NULL. Valid until the next opened or sweep. */
struct fc_conn *fc_conns_by_route(struct fc_conns *conns, const uint8_t route[FC_ROUTE_BYTES]);
/* The one with this descriptor that has not delivered yet; NULL. Descriptors are used again while
 * those that are gone still stand here: of several the one that has it now. */
struct fc_conn *fc_conns_unnamed(const struct fc_conns *conns, int fd);
void fc_conns_name(struct fc_conns *conns, struct fc_conn *conn,
                   const uint8_t route[FC_ROUTE_BYTES]);
/* Nothing more of it is taken, also where it is gone and has left something. */
void fc_conns_shut(struct fc_conns *conns, struct fc_conn *conn);
/* Shuts those that have been pending for so long. */
void fc_conns_shut_silent(struct fc_conns *conns, uint64_t now_ms, uint64_t silent_ms);
/* Forgets those that are gone; `lost` is told of each that had a link. */
void fc_conns_sweep(struct fc_conns *conns, void *ctx, void (*lost)(void *ctx, uint32_t link));

#endif
