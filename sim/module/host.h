/* Runs a protocol module on nodes, as one more struct fc_spread_ops. */
#ifndef FC_SIM_MODULE_HOST_H
#define FC_SIM_MODULE_HOST_H

#include "net/spread/spread.h"
#include "sim/module/module.h"

struct fc_module_host_config {
    bool light;          /* the nodes are light nodes */
    uint64_t measure_us; /* counters count from this time, on the network's clock */
    void *ctx;
    uint64_t (*now_us)(void *ctx); /* the network's clock */
    /* Called when the module reports a limit. */
    void (*limit)(void *ctx, const char *module, const char *text);
    /* Called when the module fails, after which it gets no more events. */
    void (*fail)(void *ctx, const char *module, const char *text);
};

struct fc_module_host { /* shared by the module's nodes; must not move while they exist */
    struct fc_spread_ops ops;
    struct fc_module module;
    struct fc_module_host_config config;
    uint64_t counters[FC_MODULE_COUNTERS_MAX];
    uint32_t protocol_hash; /* of its name; packets with another hash are ignored */
    bool failed;
};

/* Copies `module` and `config`. The host owns no memory, and needs no cleanup. */
void fc_module_host_init(struct fc_module_host *host, const struct fc_module *module,
                         const struct fc_module_host_config *config);

#endif
