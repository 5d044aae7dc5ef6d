/* Protocol modules for fedcat-sim: a broadcast protocol of your own, in C or C++.
 *
 *     cc -shared -fPIC -O2 -o mine.so mine.c
 *
 * A module defines `fedcat_module` (at the end of this file) and links to nothing. The simulator
 * calls its functions for one node at a time, in virtual time. Keep all state in `node->state`,
 * and take time and random numbers from here only: then a seed determines the run.
 *
 * Peers are node numbers, from 0. Messages are numbered from 0 in the order of publication; they
 * have a size but no content. A call with invalid arguments ends the run with an error that names
 * it. The manual is own-protocols.md. */
#ifndef FEDCAT_MODULE_H
#define FEDCAT_MODULE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* Changes whenever modules must be compiled again. */
#define FEDCAT_MODULE_ABI 1

#define FEDCAT_NONE UINT32_MAX /* no peer */
#define FEDCAT_ANY  UINT32_MAX /* for fedcat_cancel: any peer, message or part */

/* How a parameter is written in a scenario, and the unit in which the module receives it. */
enum fedcat_unit {
    FEDCAT_COUNT,     /* 12 */
    FEDCAT_FLAG,      /* yes or no: 1 or 0 */
    FEDCAT_DURATION,  /* 700 ms: microseconds */
    FEDCAT_SIZE,      /* 16 KB: bytes */
    FEDCAT_SHARE,     /* 25 % or 0.25: parts per million */
    FEDCAT_DECIMAL,   /* 1.5: millionths */
    FEDCAT_BANDWIDTH, /* 50 Mbit/s: bits per second */
};

/* Names of parameters and counters have letters, digits, '_' and '-'. */
struct fedcat_param {
    const char *name;
    enum fedcat_unit unit;
    const char *preset; /* the default, written as in a scenario */
    const char *help;
    uint64_t min, max; /* in the module's unit; max 0: no maximum (100 % for a share) */
};

enum fedcat_packet_kind {
    FEDCAT_CONTROL, /* counts as control traffic; arrives at on_packet */
    FEDCAT_PART,    /* a chunk of `message`: counts as payload; arrives at on_packet */
    FEDCAT_WHOLE,   /* all of `message`, which this node must have: arrives at on_message or
                       on_duplicate; `type`, `size` and `data` are not used */
};

struct fedcat_packet {
    enum fedcat_packet_kind kind;
    uint32_t type; /* yours to define */
    uint32_t message, part;
    uint32_t size;    /* bytes on the wire, at least 1; independent of data_size */
    const void *data; /* optional; copied when sent, and aligned for any type when received */
    uint32_t data_size;
    bool immediate; /* bypasses the node's send queue, and so cannot be cancelled */
};

struct fedcat_node {
    void *state;           /* `state_size` bytes, zero at each start or restart; NULL for 0 bytes */
    const uint64_t *param; /* the values of `params`, in the same order */
    /* The node's number, and how many nodes there are. They are FEDCAT_NONE and 0 if the scenario
     * runs full nodes, with a real replica, instead of light nodes, which only model the
     * broadcast. */
    uint32_t id, nodes;
    uint32_t fanout; /* the scenario's federation.fanout */
    const struct fedcat_calls *calls;
};

/* Use the functions below instead. */
struct fedcat_calls {
    uint64_t (*now_us)(struct fedcat_node *node);
    uint64_t (*random)(struct fedcat_node *node, uint64_t below);
    void (*timer)(struct fedcat_node *node, uint64_t delay_us, uint64_t tag);
    bool (*send)(struct fedcat_node *node, uint32_t peer, const struct fedcat_packet *packet);
    uint32_t (*cancel)(struct fedcat_node *node, uint32_t peer, uint32_t message, uint32_t part);
    void (*deliver)(struct fedcat_node *node, uint32_t message, uint32_t from);
    bool (*has)(struct fedcat_node *node, uint32_t message);
    uint32_t (*size)(struct fedcat_node *node, uint32_t message);
    uint64_t (*round_trip_us)(struct fedcat_node *node, uint32_t peer);
    void (*count)(struct fedcat_node *node, uint32_t counter, uint64_t amount);
    void (*limit)(struct fedcat_node *node, const char *text);
    void (*end_run)(struct fedcat_node *node, const char *text);
};

/* Virtual time since the start of the run. */
static inline uint64_t fedcat_now_us(struct fedcat_node *node)
{
    return node->calls->now_us(node);
}

/* Uniform from 0 to below - 1, determined by the run's seed. */
static inline uint64_t fedcat_random(struct fedcat_node *node, uint64_t below)
{
    return node->calls->random(node, below);
}

/* Calls on_timer with `tag` once, after the delay. Any number of timers may be pending. */
static inline void fedcat_timer(struct fedcat_node *node, uint64_t delay_us, uint64_t tag)
{
    node->calls->timer(node, delay_us, tag);
}

/* Appends a packet to the node's send queue, where it waits until the uplink is free. False: the
 * peer is not connected, or its link is full (links.queue). */
static inline bool fedcat_send(struct fedcat_node *node, uint32_t peer,
                               const struct fedcat_packet *packet)
{
    return node->calls->send(node, peer, packet);
}

/* Sends a whole message immediately, as the built-in protocols do. */
static inline bool fedcat_forward(struct fedcat_node *node, uint32_t peer, uint32_t message)
{
    const struct fedcat_packet packet = {FEDCAT_WHOLE, 0, message, 0, 0, NULL, 0, true};
    return fedcat_send(node, peer, &packet);
}

/* Removes matching whole messages and parts from the send queue, and returns how many. A packet
 * whose transmission has begun is no longer in the queue. Control packets stay. */
static inline uint32_t fedcat_cancel(struct fedcat_node *node, uint32_t peer, uint32_t message,
                                     uint32_t part)
{
    return node->calls->cancel(node, peer, message, part);
}

/* Declares that the node has enough parts of a message; `from` sent the last one. on_message
 * follows after the current function returns, unless the node has the message already. */
static inline void fedcat_deliver(struct fedcat_node *node, uint32_t message, uint32_t from)
{
    node->calls->deliver(node, message, from);
}

/* Whether the node has published or received the message. This survives a restart. */
static inline bool fedcat_has(struct fedcat_node *node, uint32_t message)
{
    return node->calls->has(node, message);
}

/* The size of a published message, in bytes. */
static inline uint32_t fedcat_size(struct fedcat_node *node, uint32_t message)
{
    return node->calls->size(node, message);
}

/* Returns the round-trip time to a peer, without queueing and jitter, or 0 if it is not
 * connected. */
static inline uint64_t fedcat_round_trip_us(struct fedcat_node *node, uint32_t peer)
{
    return node->calls->round_trip_us(node, peer);
}

/* Adds to the counter with this index in the protocol's `counters`. The results report its sum over
 * all nodes, counted from the time that the scenario gives as measure.from. */
static inline void fedcat_count(struct fedcat_node *node, uint32_t counter, uint64_t amount)
{
    node->calls->count(node, counter, amount);
}

/* Reports that a limit of the module changed its behaviour. The results show each text once. */
static inline void fedcat_limit(struct fedcat_node *node, const char *text)
{
    node->calls->limit(node, text);
}

/* Ends the run with an error. Returns, but no function other than on_stop is called again. */
static inline void fedcat_fail(struct fedcat_node *node, const char *text)
{
    node->calls->end_run(node, text);
}

/* Only `abi`, `name` and `on_message` are required. */
struct fedcat_protocol {
    uint32_t abi;     /* FEDCAT_MODULE_ABI */
    const char *name; /* control packets and parts reach only nodes whose protocol has this name */
    const char *help;
    size_t state_size;
    const struct fedcat_param *params; /* ends with a NULL name */
    const char *const *counters;       /* names; ends with NULL */
    /* Called before the run. Returns NULL if the parameters fit together, or else an error
     * message. */
    const char *(*check)(const uint64_t *param);

    void (*on_start)(struct fedcat_node *node);
    /* At a crash and at the end of the run: free what you allocated. */
    void (*on_stop)(struct fedcat_node *node);
    /* The scenario's federation.view decides who is connected. */
    void (*on_connect)(struct fedcat_node *node, uint32_t peer);
    /* Packets still queued for the peer have been discarded. */
    void (*on_disconnect)(struct fedcat_node *node, uint32_t peer);
    /* The node has a new message; `from` is FEDCAT_NONE if it is the publisher. `from` may have
     * disconnected since. */
    void (*on_message)(struct fedcat_node *node, uint32_t message, uint32_t from);
    void (*on_duplicate)(struct fedcat_node *node, uint32_t message, uint32_t from);
    /* From a connected peer. The packet is valid until this returns. */
    void (*on_packet)(struct fedcat_node *node, uint32_t from, const struct fedcat_packet *packet);
    void (*on_timer)(struct fedcat_node *node, uint64_t tag);
};

extern __attribute__((visibility("default"))) const struct fedcat_protocol fedcat_module;

#ifdef __cplusplus
}
#endif

#endif
