/* The network's inside, for the files that make it up. */
#ifndef FC_SIM_NETWORK_PRIV_H
#define FC_SIM_NETWORK_PRIV_H

#include <assert.h>
#include <stdlib.h>

#include "net/wire/rng.h"
#include "sim/network/network.h"
#include "sim/network/queue.h"

enum { FC_NONE = 0xffffffff };

/* A link's end at a node, and what is under way towards it. */
struct fc_network_end {
    uint64_t last_us; /* arrival of the last message; before that, of UP */
    uint32_t node;
    uint32_t next, prev;  /* of the node's ends: 2 * link index + end, or FC_NONE */
    uint32_t latency_us;  /* towards it */
    uint32_t mark;        /* the node's own */
    uint32_t queued : 23; /* messages under way */
    uint32_t pending : 4; /* other happenings under way */
    uint32_t listed : 1;  /* among the node's: from the dial until it is closed, lost or dead */
    uint32_t open : 1;    /* the node knows of the link */
    uint32_t blocked : 1; /* the other end was refused */
    uint32_t cut : 1;     /* of the first end, for both: what is under way is lost */
    uint32_t silent : 1;  /* of the first end, for both: what arrives is held back */
};
enum { FC_NETWORK_QUEUED_MAX = 0x7fffff, FC_NETWORK_PENDING_MAX = 15 };
struct fc_network_link {
    struct fc_network_end end[2]; /* of who dialled, of who was dialled */
};
_Static_assert(sizeof(struct fc_network_link) == 64, "a cache line");
struct fc_network_wire { /* the bandwidth of one link */
    uint64_t free_ns[2]; /* when the line towards each end is free */
    uint64_t bps;        /* 0: unlimited */
};
struct fc_network_unsent {
    uint64_t leaves_us;
    uint32_t bytes;
};
struct fc_network_send_queue { /* of one direction of a link */
    struct fc_network_unsent *messages;
    uint32_t count, cap;
    uint64_t bytes;
    bool is_blocked; /* until FC_HAPPENS_WRITABLE, so that no message overtakes a refused one */
};
struct fc_network_receiver { /* of a node with a limited downlink or a verification time */
    uint64_t down_bps, down_free_ns;
    uint64_t verify_us, verified_us; /* the duration; the end of the current verification */
    struct fc_happening *inbox;      /* `first` is being verified, the rest up to `count` wait */
    uint32_t first, count, cap;
};
struct fc_network_node {
    uint64_t up_bps, line_free_ns;        /* its uplink */
    struct fc_network_receiver *receiver; /* NULL: messages are handed over as they arrive */
    uint32_t first;                       /* end, newest first */
    uint32_t degree;                      /* ends */
    uint32_t group, life;
    uint32_t factor_milli, loss_ppm;
    uint32_t timer; /* place in the heap, or FC_NONE */
    bool up, dials_only, frozen, isolated;
};
struct fc_network_backlog {    /* of a silent link */
    struct fc_happening *held; /* in the order in which they were due */
    uint32_t count, cap;
    uint32_t resends;
    uint64_t serial; /* of this silence; timers of an earlier one are ignored */
};
struct fc_network_timer {
    uint64_t at_us, order;
    uint32_t node;
};
struct fc_network_ahead { /* a happening that will be reached soon */
    uint64_t tag;
    uint32_t node;
};
enum { FC_NETWORK_AHEAD = 16 };
struct fc_network {
    struct fc_network_config config;
    struct fc_network_underlay underlay;
    struct fc_network_dial_observer dial_observer;
    struct fc_rng rng;
    uint64_t now_us;
    struct fc_queue queue;
    struct fc_network_node *nodes;
    uint32_t node_count, node_cap;
    bool uneven;                         /* some node was made slow or lossy */
    struct fc_network_link *links;       /* on a cache line each */
    struct fc_network_wire *wires;       /* one per link; NULL: no link has a bandwidth */
    struct fc_network_backlog *backlogs; /* one per link, up to the last that has gone silent */
    struct fc_network_send_queue (*send_queues)[2]; /* by link and receiving end; or NULL */
    uint32_t backlog_count, frozen_count;
    uint64_t silences; /* so far */
    bool has_receivers;
    uint32_t link_count, link_cap;
    uint32_t free_first, free_last;  /* links no longer used, by end[0].next; the oldest first */
    struct fc_network_timer *timers; /* a heap, four below each */
    uint32_t timer_count, timer_cap;
    uint64_t timer_order;
    struct fc_network_ahead ahead[FC_NETWORK_AHEAD];
    uint32_t ahead_at;
    struct fc_network_stats stats;
};

enum fc_network_kind { /* of happenings */
                       FC_HAPPENS_MESSAGE,
                       FC_HAPPENS_POSTED,
                       FC_HAPPENS_DIALLED,  /* the dial arrives */
                       FC_HAPPENS_ANSWERED, /* what came of it is back */
                       FC_HAPPENS_WRITABLE, /* the end's send queue has room again */
                       FC_HAPPENS_DOWN,
                       FC_HAPPENS_UNREACHED, /* link: the peer; size: the dialler's life */
                       FC_HAPPENS_VERIFIED,  /* the first message in the node's inbox */
                       FC_HAPPENS_ALARM,     /* this and the rest happen to frozen nodes too */
                       FC_HAPPENS_RESEND,    /* over a silent link */
                       FC_HAPPENS_TIMEOUT,   /* an end gives a silent link up */
                       FC_HAPPENS_PROGRESS,  /* size: so much of a message has arrived */
};
enum {                           /* flags */
       FC_HAPPENS_AT_END = 1,    /* which end */
       FC_HAPPENS_FIRST_BIT = 2, /* the message has yet to pass the downlink */
       FC_HAPPENS_PREFIXED = 4,  /* the data begins with its own length, which is not `size` */
};

static inline void fc_network_put(struct fc_network *network, const struct fc_happening *happening)
{
    enum fc_err err = fc_queue_put(&network->queue, happening);
    assert(err == FC_OK);
}
static inline void fc_network_tell(struct fc_network *network, const struct fc_network_news *news)
{
    network->config.happen(network->config.ctx, news);
}
static inline struct fc_span fc_network_bytes_of(const struct fc_happening *message)
{
    const uint8_t *data = message->data;
    return message->flags & FC_HAPPENS_PREFIXED ? fc_span(data + 4, fc_get_be32(data))
                                                : fc_span(data, message->size);
}
static inline struct fc_network_receiver *fc_network_receiver_of(const struct fc_network *network,
                                                                 uint32_t node)
{
    return network->has_receivers ? network->nodes[node].receiver : NULL;
}
/* Frees what it owns. */
static inline void fc_network_forget(struct fc_happening *happening)
{
    if (happening->kind == FC_HAPPENS_MESSAGE)
        free(happening->data);
}

/* Both ends of the link notice so much later, where they know of it. */
void fc_network_lose_link(struct fc_network *network, uint32_t link, uint64_t noticed_us);
/* The node closes its end, and hears of it as if the other had. */
void fc_network_time_out(struct fc_network *network, uint32_t link, int end);
/* The node's end is no longer its own. */
void fc_network_leave_link(struct fc_network *network, uint32_t link, int end);
void fc_network_on_link(struct fc_network *network, const struct fc_happening *at);

/* The retransmission timeout after so many earlier losses. */
uint64_t fc_network_resend_us(const struct fc_network *network, uint32_t link, uint32_t losses);
static inline uint64_t fc_network_dial_us(const struct fc_network *network)
{
    return network->config.silence_us ? network->config.silence_us : FC_NETWORK_DIAL_US;
}

/* sim/network/silence.c */
/* Makes the node's links silent, or no longer so. `at_once`: without a retransmission timeout. */
void fc_network_review(struct fc_network *network, uint32_t node, bool at_once);
/* Keeps what is due on a silent link for later. */
void fc_network_hold(struct fc_network *network, const struct fc_happening *at);
/* A timer of a silent link. If that ends the silence, the caller takes over what was held. */
struct fc_network_backlog fc_network_on_silence(struct fc_network *network,
                                                const struct fc_happening *at);
void fc_network_free_backlogs(struct fc_network *network);

/* The end of a message's way: it is delivered to its node, or else dropped. */
void fc_network_hand_over(struct fc_network *network, struct fc_happening message, bool delivered);

/* sim/network/bandwidth.c */
/* Queues a message on the uplink and on the link; returns when its last bit leaves towards `end`.
 */
uint64_t fc_network_departure_us(struct fc_network *network, uint32_t link, int end,
                                 uint64_t bytes);
/* Schedules a message's arrival. Returns when its last bit reaches the receiver's downlink. */
uint64_t fc_network_schedule(struct fc_network *network, struct fc_happening *message,
                             uint64_t last_bit_us, uint64_t not_before_us);
/* Schedules a message, whose first bit arrives now, for when it has passed the downlink. */
void fc_network_enter_downlink(struct fc_network *network, struct fc_network_receiver *receiver,
                               struct fc_happening *message);
void fc_network_on_progress(struct fc_network *network, const struct fc_happening *at);
/* The time at which the last bit of a message may leave towards `end` without waiting for the
 * receiver's downlink, if its first bit may leave at `from_us`. */
uint64_t fc_network_downlink_takes_us(const struct fc_network *network, uint32_t link, int end,
                                      uint64_t bytes, uint64_t from_us);
/* A later time to look again at messages that wait at a node; 0: messages never wait there. */
uint64_t fc_network_busy_until_us(const struct fc_network *network, uint32_t node);
void fc_network_free_receiver(struct fc_network_receiver *receiver); /* NULL is fine */

/* sim/network/send_queue.c. `end` is the receiver's. All but the last need `send_queues`. */
bool fc_network_send_queue_is_full(struct fc_network *network, uint32_t link, int end,
                                   uint64_t bytes);
/* When the queue will be at most half full. */
uint64_t fc_network_send_queue_writable_us(struct fc_network *network, uint32_t link, int end);
void fc_network_send_queue_add(struct fc_network *network, uint32_t link, int end, uint32_t bytes,
                               uint64_t departure_us);
void fc_network_send_queues_clear(struct fc_network *network, uint32_t link);

/* The timer due first: UINT64_MAX when there is none. */
uint64_t fc_network_timer_next_us(const struct fc_network *network);
uint32_t fc_network_timer_take(struct fc_network *network);

#endif
