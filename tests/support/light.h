/* Access to the internals of light nodes, for tests and benchmarks. */
#ifndef FC_TESTS_SUPPORT_LIGHT_H
#define FC_TESTS_SUPPORT_LIGHT_H

#include "sim/light/internal.h"

static inline bool fc_light_has(const struct fc_light *light, uint32_t node, uint32_t delta)
{
    return fc_light_holds(&light->nodes[node], delta);
}

/* The node's view, for what a module offers beside fc_view_ops; NULL: it is down. */
static inline struct fc_view *fc_light_view_of(const struct fc_light *light, uint32_t node)
{
    return light->nodes[node].view;
}

/* From now on, of all. */
static inline void fc_light_reset_counts(struct fc_light *light)
{
    for (uint32_t i = 0; i < light->config.nodes; i++) {
        struct fc_light_node *node = &light->nodes[i];
        node->counts = (struct fc_light_counts){};
        node->sent = node->sent_bytes = node->received = node->received_bytes = 0;
        node->deltas = node->duplicates = 0;
    }
}

#endif
