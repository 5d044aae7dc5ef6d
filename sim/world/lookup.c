/* Accessors for a world of full nodes: its nodes, its clocks and its derived seeds. */
#include "sim/world/priv.h"

#include <string.h>

#include "sim/world/gate.h"

/* Derives a seed from the world's seed, a label that names its purpose, and two numbers. */
void fc_world_derive(const struct fc_world *world, const char *label, uint64_t a, uint64_t b,
                     uint8_t seed[32])
{
    uint8_t numbers[24];
    fc_put_be64(numbers, world->config.seed);
    fc_put_be64(numbers + 8, a);
    fc_put_be64(numbers + 16, b);
    struct fc_hash hash =
        fc_hash2("fedcat.sim.1", fc_span(numbers, sizeof numbers), fc_span_str(label));
    memcpy(seed, hash.b, 32);
}

uint32_t fc_world_count(const struct fc_world *world)
{
    return world->node_count;
}

const char *fc_world_name(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->name;
}

struct fc_replica *fc_world_replica(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->replica;
}

struct fc_core *fc_world_core(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->core;
}

struct fc_hash fc_world_participant(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->participant;
}

struct fc_key fc_world_node_key(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->node_key;
}

uint32_t fc_world_node_of(const struct fc_world *world, const struct fc_key *key)
{
    return fc_numbers_get(&world->by_key, key->b);
}

bool fc_world_is_up(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->up;
}

struct fc_network *fc_world_network(const struct fc_world *world)
{
    return world->network;
}

uint32_t fc_world_owner_of(const struct fc_world *world, const struct fc_hash *participant)
{
    return fc_numbers_get(&world->by_participant, participant->b);
}

const char *fc_world_owner_name(const struct fc_world *world, const struct fc_hash *participant)
{
    uint32_t owner = fc_world_owner_of(world, participant);
    return owner != FC_WORLD_NONE ? world->nodes[owner]->name : "?";
}

uint64_t fc_world_now_us(const struct fc_world *world)
{
    return fc_network_now_us(world->network);
}

/* Wall clocks run `pace` times as fast as simulated time. */
uint64_t fc_world_true_ms(const struct fc_world *world)
{
    uint64_t pace = world->config.pace ? world->config.pace : 1;
    return FC_WORLD_EPOCH_MS + (fc_world_now_us(world) / 1000 * pace);
}

uint64_t fc_world_wall_ms(const struct fc_world *world, const struct fc_world_node *node)
{
    return (uint64_t)((int64_t)fc_world_true_ms(world) + node->skew_ms + node->jump_ms);
}

bool fc_world_is_admitted(const struct fc_world *world, uint32_t node)
{
    return world->nodes[node]->up && world->nodes[node]->described;
}

uint32_t fc_world_seeded_head_bytes(const struct fc_world *world, uint32_t owner)
{
    struct fc_buf record = {};
    bool has_ops;
    enum fc_err err = fc_replica_head(world->seeded, &world->nodes[owner]->participant, &record,
                                      nullptr, &has_ops);
    const uint32_t bytes = err == FC_OK ? (uint32_t)record.len : 0;
    fc_buf_finish(&record);
    return bytes;
}
