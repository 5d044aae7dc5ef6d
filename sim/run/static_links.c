/* The links of `view: static`: the topology's edges join the first nodes of their sites, and every
 * other node is linked to the first node of its site. */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/run/fleet.h"

static enum fc_err refuse(const struct fc_fleet *fleet, uint32_t empty_site,
                          struct fc_run_error *error)
{
    const struct fc_topology *topology = fleet->topology;
    if (fleet->nodes < topology->node_count)
        snprintf(error->text, sizeof error->text,
                 "federation.view static: federation.nodes must equal the topology's %u nodes, not "
                 "%u, or exceed them; '%s' has no node",
                 topology->node_count, fleet->nodes, topology->sites[empty_site].name);
    else
        snprintf(error->text, sizeof error->text,
                 "federation.view static needs a node at every site, but '%s' has none; place the "
                 "nodes by site",
                 topology->sites[empty_site].name);
    return FC_E_ARG;
}

static void add_link(struct fc_fleet *fleet, uint32_t a, uint32_t b)
{
    fleet->static_links[fleet->static_link_count][0] = a;
    fleet->static_links[fleet->static_link_count++][1] = b;
}

enum fc_err fc_fleet_find_static_links(struct fc_fleet *fleet, struct fc_run_error *error)
{
    const struct fc_topology *topology = fleet->topology;
    uint32_t *first = malloc(topology->node_count * sizeof *first);
    fleet->static_links = calloc(topology->edge_count + fleet->nodes, sizeof *fleet->static_links);
    enum fc_err err = first && fleet->static_links ? FC_OK : FC_E_NOMEM;
    if (first)
        memset(first, 0xff, topology->node_count * sizeof *first);
    for (uint32_t i = 0; err == FC_OK && i < fleet->nodes; i++) {
        uint32_t site = fc_underlay_site(fleet->config.underlay, i);
        if (first[site] == FC_TOPOLOGY_NONE)
            first[site] = i;
        else
            add_link(fleet, first[site], i);
    }
    for (uint64_t i = 0; err == FC_OK && i < topology->edge_count; i++) {
        const struct fc_edge *edge = &topology->edges[i];
        bool has_a = first[edge->a] != FC_TOPOLOGY_NONE, has_b = first[edge->b] != FC_TOPOLOGY_NONE;
        if (has_a && has_b)
            add_link(fleet, first[edge->a], first[edge->b]);
        else if (has_a || has_b)
            err = refuse(fleet, has_a ? edge->b : edge->a, error);
    }
    free(first);
    return err;
}

void fc_fleet_set_static_contacts(struct fc_fleet *fleet)
{
    size_t *end = calloc(fleet->nodes + 1u, sizeof *end); /* of each node's part of `peers` */
    uint32_t *peers = calloc(2 * fleet->static_link_count + 1, sizeof *peers);
    assert(end && peers);
    for (size_t i = 0; i < 2 * fleet->static_link_count; i++)
        end[fleet->static_links[i / 2][i % 2] + 1]++;
    for (uint32_t i = 0; i < fleet->nodes; i++)
        end[i + 1] += end[i];
    for (size_t i = 0; i < 2 * fleet->static_link_count; i++)
        peers[end[fleet->static_links[i / 2][i % 2]]++] = fleet->static_links[i / 2][1 - i % 2];
    for (uint32_t i = 0; i < fleet->nodes; i++) {
        size_t begin = i > 0 ? end[i - 1] : 0;
        fc_world_contacts(fleet->world, i, peers + begin, (uint32_t)(end[i] - begin));
    }
    free(peers);
    free(end);
}
