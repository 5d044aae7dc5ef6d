/* Light nodes are simulated nodes without a store or cryptography, and identify nodes, feeds and
 * deltas by number. The real view and broadcast modules that they run expect keys and hashes. This
 * file converts between the two. */
#include "sim/light/internal.h"

/* A key or id is the number plus 1, times an odd factor, which scrambles the order. Multiplying by
 * the factor's inverse modulo 2^32 or 2^64 recovers the number. */
#define KEY_FACTOR  0x9e3779b1u
#define KEY_INVERSE 0x0e8b2f51u
#define ID_FACTOR   0x9e3779b97f4a7c15u
#define ID_INVERSE  0xf1de83e19937733du
static_assert((uint32_t)(KEY_FACTOR * KEY_INVERSE) == 1, "one undoes the other");
static_assert((uint64_t)(ID_FACTOR * ID_INVERSE) == 1, "one undoes the other");

struct fc_key fc_light_key(uint32_t node)
{
    struct fc_key key = {{0}};
    fc_put_be32(key.b, (node + 1) * KEY_FACTOR);
    return key;
}

uint32_t fc_light_node_of(const struct fc_light *light, const struct fc_key *key)
{
    uint32_t node = fc_get_be32(key->b) * KEY_INVERSE - 1;
    return node < light->config.nodes ? node : FC_LIGHT_NONE;
}

/* Finds the number of the delta that an item stands for: its id encodes the feed, and its version
 * counts that feed's deltas from 1. Returns FC_LIGHT_NONE if there is no such delta. */
uint32_t fc_light_delta_of(const struct fc_light *light, const struct fc_spread_item *item)
{
    uint64_t feed = item->id * ID_INVERSE - 1;
    if (feed >= light->config.feeds || item->version == 0 ||
        item->version > light->feeds[feed].count)
        return FC_LIGHT_NONE;
    return light->feeds[feed].deltas[item->version - 1];
}

/* Presents a delta to the broadcast modules as the arrival of a head, as on a full node. */
struct fc_arrival fc_light_arrival(uint32_t delta, uint32_t feed, uint64_t version)
{
    struct fc_arrival arrival = {
        .index = delta + UINT64_C(1), .type = FC_RECORD_HEAD, .version = version};
    fc_put_be64(arrival.subject.b, (feed + UINT64_C(1)) * ID_FACTOR);
    fc_put_be64(arrival.hash.b, (delta + UINT64_C(1)) * ID_FACTOR);
    return arrival;
}
