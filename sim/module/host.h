/* Adapts a protocol module (a plug-in, see module.h) to struct fc_spread_ops, the interface of the
 * built-in broadcast protocols. A simulated node can then run the module like any of those. */
#ifndef FC_SIM_MODULE_HOST_H
#define FC_SIM_MODULE_HOST_H

#include "net/spread/spread.h"
#include "sim/module/module.h"

struct fc_module_host_config {
    bool light;          /* the nodes are light nodes (sim/light), not full ones */
    uint64_t measure_us; /* when the module's counters start to count, by `now_us` */
    void *ctx;
    uint64_t (*now_us)(void *ctx); /* the network's clock */
    /* Called when the module reports that one of its own limits has changed its behaviour. */
    void (*limit)(void *ctx, const char *module, const char *text);
    /* Called when the module fails, after which it gets no more events. */
    void (*fail)(void *ctx, const char *module, const char *text);
};

/* The state that all nodes running one module share. It must not move while they exist. */
struct fc_module_host {
    struct fc_spread_ops ops; /* give these to each node that is to run the module */
    struct fc_module module;
    struct fc_module_host_config config;
    uint64_t counters[FC_MODULE_COUNTERS_MAX]; /* summed over all nodes */
    /* a hash of the protocol's name; packets with another hash are ignored */
    uint32_t protocol_hash;
    bool failed;
};

/* Copies `module` and `config`. The host owns no memory, and needs no cleanup. */
void fc_module_host_init(struct fc_module_host *host, const struct fc_module *module,
                         const struct fc_module_host_config *config);

#endif
