/* The Plumtree broadcast module's table of links: lookup by key, latencies, and sending.
 *
 * A link is identified by its index in the table, and FC_GROUP_NONE means "no link". The first
 * FC_TREE_FEW_LINKS entries are searched linearly. Any further ones, which a hub has, are found
 * through a hash table. A group (groups.h) is this node's state for one broadcast tree. */
#include "net/spread/internal.h"

/* Fibonacci hashing of the key's first eight bytes. */
static uint32_t hash_of(const struct fc_key *key)
{
    uint64_t bits = fc_get_be64(key->b);
    return (uint32_t)((bits ^ bits >> 32) * 0x9e3779b97f4a7c15u >> 32);
}

uint16_t fc_tree_link_of(const struct fc_spread *spread, const struct fc_key *key)
{
    if (!key)
        return FC_GROUP_NONE;
    if (spread->by_key) {
        struct fc_hash_probe probe = fc_hash_table_probe(spread->by_key, hash_of(key));
        while (fc_hash_probe_next(&probe))
            if (fc_key_eq(&spread->links[probe.value].key, key))
                return (uint16_t)probe.value;
    }
    for (uint32_t i = 0; i < fc_tree_few_links(spread); i++)
        if (spread->links[i].open && fc_key_eq(&spread->links[i].key, key))
            return (uint16_t)i;
    return FC_GROUP_NONE;
}

static bool grow_table(struct fc_spread *spread)
{
    uint32_t cap = spread->link_cap ? 2 * spread->link_cap : 8;
    if (cap > FC_GROUPS_LINKS_MAX) {
        fc_tree_limit(spread, "plumtree-link-limit", FC_GROUPS_LINKS_MAX);
        return false;
    }
    /* Each group and each recent update has bit sets of links, which must grow too. */
    if (!fc_groups_widen(&spread->groups, cap - 1) || !fc_recents_widen(&spread->recents, cap - 1))
        return false;
    struct fc_tree_link *links = realloc(spread->links, cap * sizeof *links);
    if (!links)
        return false;
    memset(links + spread->link_cap, 0, (cap - spread->link_cap) * sizeof *links);
    spread->links = links;
    spread->link_cap = cap;
    return true;
}

/* Adds a link in the first free entry. Returns FC_GROUP_NONE if the table is full or memory runs
 * out. */
uint16_t fc_tree_add_link(struct fc_spread *spread, const struct fc_key *key)
{
    uint16_t link = 0;
    while (fc_tree_is_open(spread, link))
        link++;
    if (link == spread->link_cap && !grow_table(spread))
        return FC_GROUP_NONE;
    if (link >= FC_TREE_FEW_LINKS) {
        if (!spread->by_key)
            spread->by_key = calloc(1, sizeof *spread->by_key);
        if (!spread->by_key || fc_hash_table_reserve(spread->by_key, 1) != FC_OK)
            return FC_GROUP_NONE;
        fc_hash_table_add(spread->by_key, hash_of(key), link);
    }
    spread->links[link] = (struct fc_tree_link){
        .open = true, .key = *key, .flush_at_us = FC_TREE_NEVER, .round_at_us = FC_TREE_NEVER};
    spread->open_count++;
    return link;
}

void fc_tree_remove_link(struct fc_spread *spread, uint16_t link)
{
    if (link >= FC_TREE_FEW_LINKS)
        fc_hash_table_remove(spread->by_key, hash_of(&spread->links[link].key), link);
    spread->links[link].open = false;
    spread->open_count--;
}

/* Chooses the "eager" links of a new tree, over which its updates are sent in full. With `all`,
 * every open link is eager. Otherwise only those are whose peers have asked for the updates of all
 * trees that are not yet known here (`rest`). */
void fc_tree_start_group(const struct fc_spread *spread, struct fc_group *group, bool all)
{
    for (uint32_t i = 0; i < spread->link_cap; i++)
        if (spread->links[i].open && (all || spread->links[i].rest))
            fc_group_set_eager(group, i);
}

/* Returns the link's round-trip time, or 0 if it is not measured. It is looked up once per event,
 * because one message can cover thousands of groups. */
uint64_t fc_tree_round_us(struct fc_spread *spread, uint16_t link)
{
    struct fc_tree_link *peer = &spread->links[link];
    if (peer->round_at_us != spread->now_us) {
        peer->round_us = spread->host.round_trip_us(spread->host.ctx, &peer->key);
        peer->round_at_us = spread->now_us;
    }
    return peer->round_us;
}

/* Returns the mean one-way latency of the measured links, or FC_TREE_HOP_US if none is measured.
 * The result is cached for a second, until `hop_at_us`. It is never 0, which stands for an empty
 * cache. */
uint64_t fc_tree_hop_us(struct fc_spread *spread)
{
    uint64_t sum_us = 0, count = 0;
    if (spread->hop_us != 0 && spread->now_us < spread->hop_at_us)
        return spread->hop_us;
    for (uint32_t i = 0; i < spread->link_cap; i++) {
        uint64_t round_us = spread->links[i].open ? fc_tree_round_us(spread, (uint16_t)i) : 0;
        sum_us += round_us / 2;
        if (round_us != 0)
            count++;
    }
    spread->hop_us = count ? sum_us / count + 1 : FC_TREE_HOP_US;
    spread->hop_at_us = spread->now_us + 1000000;
    return spread->hop_us;
}

/* Returns the link's one-way latency in units of FC_SPREAD_FAR_US. An unmeasured link is assumed to
 * have the average of the others. */
uint32_t fc_tree_way(struct fc_spread *spread, uint16_t link)
{
    uint64_t round_us = fc_tree_round_us(spread, link);
    uint64_t one_way_us = round_us ? round_us / 2 : fc_tree_hop_us(spread);
    uint64_t distance = one_way_us / FC_SPREAD_FAR_US + 1; /* never 0: each hop is farther */
    return distance < FC_SPREAD_FAR_UNKNOWN ? (uint32_t)distance : FC_SPREAD_FAR_UNKNOWN;
}

void fc_tree_send(struct fc_spread *spread, uint16_t link, const struct fc_spread_message *message)
{
    struct fc_buf bytes = {};
    fc_spread_encode(message, &bytes);
    if (!bytes.failed && fc_tree_is_open(spread, link))
        spread->host.send(spread->host.ctx, &spread->links[link].key, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
}

/* Sends a control message of this kind about the one tree with this id. */
void fc_tree_send_group(struct fc_spread *spread, enum fc_spread_kind kind, uint16_t link,
                        uint32_t id)
{
    struct fc_buf groups = {};
    fc_spread_put_group(&groups, id);
    struct fc_spread_message message = {.kind = kind, .groups = {1, fc_buf_span(&groups)}};
    if (!groups.failed)
        fc_tree_send(spread, link, &message);
    fc_buf_finish(&groups);
}
