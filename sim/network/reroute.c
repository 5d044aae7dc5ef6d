/* The physical network under the links, and what happens to them when its routes change. */
#include "sim/network/priv.h"

void fc_network_set_underlay(struct fc_network *network, const struct fc_network_underlay *underlay)
{
    network->underlay = *underlay;
}

void fc_network_reroute(struct fc_network *network)
{
    const struct fc_network_config *config = &network->config;
    const struct fc_network_underlay *underlay = &network->underlay;
    for (uint32_t i = 0; i < network->link_count; i++) {
        struct fc_network_end *end = network->links[i].end;
        if (end[0].node == FC_NONE || end[0].cut)
            continue;
        if (!underlay->connected(underlay->ctx, end[0].node, end[1].node)) {
            fc_network_lose_link(network, i, config->silence_us);
            continue;
        }
        end[0].latency_us = (uint32_t)config->latency_us(config->ctx, end[1].node, end[0].node);
        end[1].latency_us = (uint32_t)config->latency_us(config->ctx, end[0].node, end[1].node);
    }
}
