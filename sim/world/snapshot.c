#include "sim/world/snapshot.h"

#include <assert.h>
#include <stdlib.h>

#include "sim/world/priv.h"
#include "store/kv/core/mem.h"
#include "store/util/list.h"

struct saved_counter {
    uint32_t owner;
    struct fc_key feed_key;
    fc_version version;
};

struct fc_snapshot {
    uint32_t node;
    struct fc_kv *store; /* in memory */
    bool is_described;
    struct fc_gate_memory gate_memory;
    struct saved_counter *counters;
    uint32_t counter_count;
};

static void save_counters(struct fc_snapshot *snapshot, const struct fc_world *world)
{
    for (uint32_t i = 0; i < world->node_count; i++) {
        const struct fc_world_node *owner = world->nodes[i];
        if ((owner->hosted ? owner->host : i) != snapshot->node)
            continue;
        if (!fc_list_room_of(snapshot->counters, snapshot->counter_count))
            abort();
        snapshot->counters[snapshot->counter_count++] =
            (struct saved_counter){i, owner->feed_public, owner->counter};
    }
}

static enum fc_err save_store(struct fc_snapshot *snapshot, const struct fc_world *world)
{
    struct fc_world_node *node = world->nodes[snapshot->node];
    if (!world->config.lmdb_dir)
        return fc_kv_mem_clone(node->kv, &snapshot->store);
    enum fc_err err = fc_world_open_store(world, node);
    if (err == FC_OK)
        err = fc_kv_mem_create(&snapshot->store);
    return err == FC_OK ? fc_world_copy_store(node->kv, snapshot->store) : err;
}

struct fc_snapshot *fc_snapshot_create(struct fc_world *world, uint32_t node)
{
    if (node >= world->node_count || world->nodes[node]->life == 0)
        return nullptr;
    struct fc_snapshot *snapshot = malloc(sizeof *snapshot);
    if (!snapshot)
        abort();
    *snapshot = (struct fc_snapshot){.node = node,
                                     .is_described = world->nodes[node]->described,
                                     .gate_memory = world->nodes[node]->gate_memory};
    if (save_store(snapshot, world) != FC_OK)
        abort();
    save_counters(snapshot, world);
    return snapshot;
}

void fc_snapshot_restore(const struct fc_snapshot *snapshot, struct fc_world *world)
{
    struct fc_world_node *node = world->nodes[snapshot->node];
    assert(!node->up);
    fc_world_say(world, "%s is rolled back to its snapshot", node->name);
    if (node->kv)
        fc_kv_close(node->kv);
    node->kv = nullptr;
    node->rollbacks++;
    if (fc_world_give_store(world, node, snapshot->store) != FC_OK)
        abort();
    node->described = snapshot->is_described;
    node->gate_memory = snapshot->gate_memory;

    for (uint32_t i = 0; i < snapshot->counter_count; i++) {
        const struct saved_counter *saved = &snapshot->counters[i];
        struct fc_world_node *owner = world->nodes[saved->owner];
        if (fc_key_eq(&owner->feed_public, &saved->feed_key)) {
            owner->counter = saved->version;
            owner->was_counter_restored = true;
        }
    }
}

void fc_snapshot_destroy(struct fc_snapshot *snapshot)
{
    if (!snapshot)
        return;
    fc_kv_close(snapshot->store);
    free(snapshot->counters);
    free(snapshot);
}
