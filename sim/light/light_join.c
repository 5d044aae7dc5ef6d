/* The registry of light nodes, as each of them knows it. No node stores a copy. Depending on its
 * knowledge bits, it sees either all registered nodes (those numbered below `registered`), or only
 * the colluders, or nobody. `light->join` is NULL in a run without newcomers, where all nodes know
 * the whole registry. */
#include "sim/light/light_join.h"

#include <stdlib.h>

#include "sim/light/internal.h"
#include "store/util/sorted.h"

enum fc_err fc_light_allow_joining(struct fc_light *light, const struct fc_light_joining *joining)
{
    struct fc_light_join *join =
        calloc(1, sizeof *join + light->config.nodes * sizeof *join->members);
    if (!join)
        return FC_E_NOMEM;
    join->config = *joining;
    /* Every node starts as an established member. fc_light_bootstrap resets the newcomers. */
    for (uint32_t i = 0; i < light->config.nodes; i++)
        join->members[i].knowledge =
            FC_KNOWS_COLLUDERS | FC_KNOWS_REGISTRY | (joining->has_heads ? FC_KNOWS_HEAD : 0);
    light->join = join;
    light->registered = joining->members;
    return FC_OK;
}

void fc_light_bootstrap(struct fc_light *light, uint32_t node, const uint32_t *peers,
                        uint32_t count)
{
    light->join->members[node] = (struct fc_light_member){.peers = peers, .peer_count = count};
}

/* Returns the number of nodes to dial first. On entry, `*peers` points to the default contact, or
 * to FC_LIGHT_NONE. For a newcomer, it is redirected to the bootstrap list. */
uint32_t fc_light_contacts(const struct fc_light *light, uint32_t node, const uint32_t **peers)
{
    if (!light->join || !light->join->members[node].peers)
        return **peers == FC_LIGHT_NONE ? 0 : 1;
    *peers = light->join->members[node].peers;
    return light->join->members[node].peer_count;
}

unsigned fc_light_knowledge(const struct fc_light *light, uint32_t node)
{
    return light->join ? light->join->members[node].knowledge : FC_KNOWS_REGISTRY;
}

/* -- the registry ----------------------------------------------------------------------------- */

uint32_t fc_light_registry_count(const struct fc_light_node *node)
{
    unsigned knowledge = fc_light_knowledge(node->light, fc_light_index(node));
    if (knowledge & FC_KNOWS_REGISTRY)
        return node->light->registered;
    return knowledge & FC_KNOWS_COLLUDERS ? node->light->join->config.colluder_count : 0;
}

/* Returns the number of the node at position `index` in the registry as `node` sees it. */
uint32_t fc_light_registry_at(const struct fc_light_node *node, uint32_t index)
{
    if (fc_light_knowledge(node->light, fc_light_index(node)) & FC_KNOWS_REGISTRY)
        return index;
    return node->light->join->config.colluders[index];
}

bool fc_light_registry_has(const struct fc_light_node *node, uint32_t other)
{
    uint32_t count = fc_light_registry_count(node);
    if (fc_light_knowledge(node->light, fc_light_index(node)) & FC_KNOWS_REGISTRY)
        return other < count;
    const uint32_t *colluders = node->light->join->config.colluders;
    /* A binary search; the macro declares `i`. */
    size_t at = fc_lower_bound(i, count, colluders[i] < other);
    return at < count && colluders[at] == other;
}

/* A node accepts connections from the nodes in its registry and in its bootstrap list. */
bool fc_light_accepts(void *ctx, uint32_t from, uint32_t to)
{
    const struct fc_light *light = ctx;
    if (!light->join || fc_light_registry_has(&light->nodes[to], from))
        return true;
    const struct fc_light_member *member = &light->join->members[to];
    for (uint32_t i = 0; i < member->peer_count; i++)
        if (member->peers[i] == from)
            return true;
    return false;
}
