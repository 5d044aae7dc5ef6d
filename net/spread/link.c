#include "net/spread/plumtree_priv.h"

uint8_t fc_tree_link_of(const struct fc_spread *spread, const struct fc_key *key)
{
    for (uint32_t i = 0; key && i < spread->link_cap; i++)
        if (spread->links[i].open && fc_key_eq(&spread->links[i].key, key))
            return (uint8_t)i;
    return FC_GROUP_NONE;
}

/* Looked up once per event: one message can cover thousands of groups. */
uint64_t fc_tree_round_us(struct fc_spread *spread, uint8_t link)
{
    struct fc_tree_link *of = &spread->links[link];
    if (of->round_at_us != spread->now_us) {
        of->round_us = spread->host.round_trip_us(spread->host.ctx, &of->key);
        of->round_at_us = spread->now_us;
    }
    return of->round_us;
}

uint64_t fc_tree_hop_us(struct fc_spread *spread)
{
    uint64_t sum_us = 0, count = 0;
    if (spread->hop_us != 0 && spread->now_us < spread->hop_at_us)
        return spread->hop_us;
    for (uint32_t i = 0; i < spread->link_cap; i++) {
        uint64_t round_us = spread->links[i].open ? fc_tree_round_us(spread, (uint8_t)i) : 0;
        sum_us += round_us / 2;
        count += round_us != 0;
    }
    spread->hop_us = count ? sum_us / count + 1 : FC_TREE_HOP_US;
    spread->hop_at_us = spread->now_us + 1000000;
    return spread->hop_us;
}

/* An unmeasured link is assumed to have the average latency of the others. */
uint32_t fc_tree_way(struct fc_spread *spread, uint8_t link)
{
    uint64_t round_us = fc_tree_round_us(spread, link);
    uint64_t way_us = round_us ? round_us / 2 : fc_tree_hop_us(spread);
    uint64_t way = way_us / FC_SPREAD_FAR_US + 1; /* never 0: each hop is farther */
    return way < FC_SPREAD_FAR_UNKNOWN ? (uint32_t)way : FC_SPREAD_FAR_UNKNOWN;
}

void fc_tree_send(struct fc_spread *spread, uint8_t link, const struct fc_spread_message *message)
{
    struct fc_buf bytes = {0};
    fc_spread_encode(message, &bytes);
    if (!bytes.failed && fc_tree_is_open(spread, link))
        spread->host.send(spread->host.ctx, &spread->links[link].key, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
}
