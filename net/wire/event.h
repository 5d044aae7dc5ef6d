/* Events: the input of the protocol core, produced by the transport or another driver. */
#ifndef FC_NET_WIRE_EVENT_H
#define FC_NET_WIRE_EVENT_H

#include "store/util/crypto.h"

typedef uint32_t fc_link; /* a connection to one peer, numbered by the driver; never 0 */

/* Each comment begins with the members of struct fc_event that the kind uses. */
enum fc_event_kind {
    FC_EVENT_TICK,        /* a timer may be due (fc_core_deadline_us) */
    FC_EVENT_LINK_UP,     /* link, key, inbound: the peer proved that it holds key */
    FC_EVENT_LINK_DOWN,   /* link */
    FC_EVENT_DIAL_FAILED, /* key: an outgoing connection failed */
    FC_EVENT_MESSAGE,     /* link, bytes: borrowed for the step */
    FC_EVENT_PROGRESS,    /* link, unread_bytes: more of a long message has arrived */
    FC_EVENT_WRITABLE,    /* link: it accepts messages again after an FC_EVENT_BLOCKED */
    FC_EVENT_BLOCKED, /* link, bytes: this message could not be sent. Return every refused message,
                         in order: the core keeps them until FC_EVENT_WRITABLE */
    FC_EVENT_LOCAL,   /* records or deltas were accepted from this node's own users */
    FC_EVENT_RESET,   /* the transaction of the last steps was aborted */
};

struct fc_event {
    enum fc_event_kind kind;
    uint64_t now_us;  /* monotonic: timers, rates */
    uint64_t wall_ms; /* Unix time, for dating records */
    fc_link link;
    struct fc_key key;
    bool inbound;
    bool refused; /* DIAL_FAILED: the peer answered, but does not admit this node's key */
    struct fc_span bytes;
    uint64_t unread_bytes; /* PROGRESS: what has arrived, and has not been in a MESSAGE yet */
    bool crowded;          /* MESSAGE: much more input from this peer is waiting */
    bool clear;            /* MESSAGE: the send queue to this peer is empty */
};

#endif
