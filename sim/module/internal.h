/* A module's instance on one node. host.c passes events to it, calls.c serves its calls. */
#ifndef FC_SIM_MODULE_INTERNAL_H
#define FC_SIM_MODULE_INTERNAL_H

#include "sim/module/host.h"
#include "sim/module/send_queue.h"

/* Either a timer that the module set, or the pending delivery of a message assembled from parts. */
struct fc_module_timer {
    uint64_t at_us, tag; /* for a delivery, `tag` is the message */
    uint32_t from;       /* who sent a delivery's last part; FEDCAT_NONE for the module's timers */
};

struct fc_module_node {
    struct fedcat_node public; /* what the module sees; first, so that it can be cast back */
    struct fc_module_host *host;
    struct fc_spread_host spread;
    struct fc_light_node *light; /* NULL on a full node */
    struct fc_send_queue queue;
    bool started, stopping;
    uint64_t now_us;                /* on the node's own clock, at the current event */
    struct fc_module_timer *timers; /* sorted, with the earliest last */
    uint32_t timer_count, timer_cap;
    uint64_t verified_us; /* when the last delivery from parts will have been verified */
    /* For traces: how many hops recent messages took to this node, indexed by the low byte of their
     * numbers. */
    uint8_t hops[256];

    /* On a full node, peers are numbered as they appear, and only the current arrival is known. */
    struct fc_key *keys;
    uint32_t key_count, key_cap;
    const struct fc_arrival *arrival;
};

extern const struct fedcat_calls fc_module_calls;

/* Ends the run; only the first failure of a module is reported. */
void fc_module_fail(struct fc_module_node *node, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
