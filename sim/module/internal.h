/* The instance of a protocol module on one simulated node. A module is a plug-in broadcast
 * protocol, written against fedcat_module.h. host.c passes events to the instance, and calls.c
 * serves its calls.
 *
 * The node is either a light node, which only models the broadcast, or a full node, which runs the
 * real core. */
#ifndef FC_SIM_MODULE_INTERNAL_H
#define FC_SIM_MODULE_INTERNAL_H

#include "sim/module/host.h"
#include "sim/module/send_queue.h"

/* A timer of the instance. There are two kinds, which `from` tells apart:
 * - If `from` is FEDCAT_NONE, the module set the timer, and `tag` is passed to its on_timer.
 * - Otherwise the module has assembled message number `tag` from parts. The timer models the time
 *   to verify the message, and the node accepts the message when the timer fires. */
struct fc_module_timer {
    uint64_t at_us, tag;
    uint32_t from; /* who sent a delivery's last part; FEDCAT_NONE for the module's timers */
};

struct fc_module_node {
    struct fedcat_node public;    /* what the module sees; first, so that it can be cast back */
    struct fc_module_host *host;  /* shared by all instances of the module */
    struct fc_spread_host spread; /* the node's services, such as sending to a peer */
    struct fc_light_node *light;  /* NULL on a full node */
    struct fc_send_queue queue;   /* packets that wait for the node's uplink */
    bool started, stopping;       /* the first event has arrived; the instance is being destroyed */
    uint64_t now_us;              /* on the node's own clock, at the current event */
    struct fc_module_timer *timers; /* sorted, with the earliest last */
    uint32_t timer_count, timer_cap;
    /* A node verifies assembled messages one at a time. This is when it will have finished the last
     * one. */
    uint64_t verified_us;
    /* For traces: how many hops recent messages took to this node, indexed by the low byte of their
     * numbers. */
    uint8_t hops[256];

    /* Modules refer to peers by number, but a full node knows them by key. It numbers them as they
     * appear, and this array holds the key for each number. */
    struct fc_key *keys;
    uint32_t key_count, key_cap;
    /* On a full node, the record that is being passed to the module's on_message. It is the only
     * one that the module can forward. */
    const struct fc_arrival *arrival;
};

/* The functions that a module can call. */
extern const struct fedcat_calls fc_module_calls;

/* Ends the run; only the first failure of a module is reported. */
void fc_module_fail(struct fc_module_node *node, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
