/* Shortcuts for tests that use the simulated world. */
#ifndef FC_TESTS_SUPPORT_WORLD_H
#define FC_TESTS_SUPPORT_WORLD_H

#include "sim/world/world.h"

/* Prepares a node and starts it. */
static inline uint32_t fc_world_add(struct fc_world *world, const char *name, uint32_t bootstrap,
                                    bool dials_only)
{
    uint32_t node = fc_world_prepare(world, name, bootstrap, dials_only);
    fc_world_start(world, node);
    return node;
}

static inline enum fc_err fc_world_put(struct fc_world *world, uint32_t node, const char *key,
                                       const char *content)
{
    struct fc_world_op op = {.key = key, .content = content};
    return fc_world_publish(world, node, node, &op, 1);
}

/* Runs until the world has converged, which it reports, or the time is over. */
static inline bool fc_world_converge(struct fc_world *world, uint64_t within_us)
{
    const uint64_t stride_us = 100000;
    for (uint64_t spent_us = 0; spent_us < within_us; spent_us += stride_us) {
        if (fc_world_is_converged(world))
            return true;
        fc_world_run(world, stride_us);
    }
    return fc_world_is_converged(world);
}

#endif
