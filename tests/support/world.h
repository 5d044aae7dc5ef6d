/* Shortcuts for tests that use the simulated world. */
#ifndef FC_TESTS_SUPPORT_WORLD_H
#define FC_TESTS_SUPPORT_WORLD_H

#include "sim/world/world.h"

static inline void fc_world_run(struct fc_world *world, uint64_t for_us)
{
    fc_network_run(fc_world_network(world), fc_world_now_us(world) + for_us);
}

static inline void fc_world_restart(struct fc_world *world, uint32_t node)
{
    if (fc_world_is_up(world, node))
        return;
    fc_world_say(world, "%s starts again", fc_world_name(world, node));
    fc_world_start(world, node);
}

/* Nodes of different groups do not reach each other; all begin in group 0. */
static inline void fc_world_group(struct fc_world *world, uint32_t node, uint32_t group)
{
    fc_world_say(world, "%s is now in part %u", fc_world_name(world, node), group);
    fc_network_group(fc_world_network(world), node, group);
}

/* Puts all nodes back into group 0. */
static inline void fc_world_heal(struct fc_world *world)
{
    fc_world_say(world, "the parts are joined");
    fc_network_heal(fc_world_network(world), true);
}

/* Cuts the links between two nodes; they dial again when they see fit. */
static inline void fc_world_cut(struct fc_world *world, uint32_t a, uint32_t b)
{
    fc_world_say(world, "link %s - %s is cut", fc_world_name(world, a), fc_world_name(world, b));
    fc_network_cut(fc_world_network(world), a, b);
}

static inline enum fc_err fc_world_add_missing(void *ctx, const struct fc_feed *feed)
{
    uint64_t *missing = ctx;
    *missing += feed->missing;
    return FC_OK;
}

/* Whether all nodes that are up hold the same heads and records and miss no contents. */
static inline bool fc_world_is_converged(const struct fc_world *world)
{
    struct fc_digest first = {}, digest;
    size_t records = 0;
    bool any = false;
    for (uint32_t i = 0; i < fc_world_count(world); i++) {
        struct fc_replica *replica = fc_world_replica(world, i);
        uint64_t missing = 0;
        if (!fc_world_is_up(world, i))
            continue;
        if (fc_replica_digest(replica, &digest) != FC_OK ||
            fc_replica_feeds(replica, fc_world_add_missing, &missing) != FC_OK || missing != 0)
            return false;
        size_t held = fc_ledger_record_count(fc_replica_ledger(replica));
        if (any && (held != records || !fc_hash_eq(&first.hash, &digest.hash)))
            return false;
        first = digest;
        records = held;
        any = true;
    }
    return true;
}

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
