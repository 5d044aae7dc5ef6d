#include "tests/support/tree_peers.h"

#include <assert.h>
#include <string.h>

struct tree_node tree;
const struct fc_spread_ops *const tree_ops = &fc_spread_plumtree;

static void must(enum fc_err err)
{
    assert(err == FC_OK);
}

struct fc_key tree_key(size_t at)
{
    return (struct fc_key){{(uint8_t)(at + 1), (uint8_t)((at + 1) >> 8)}};
}
static struct tree_peer *peer_of(const struct fc_key *key)
{
    return &tree.peers[(key->b[0] | key->b[1] << 8) - 1];
}
static bool push_item(void *ctx, const struct fc_key *key, const struct fc_spread_item *item,
                      uint32_t tag)
{
    struct tree_peer *peer = peer_of(key);
    (void)ctx;
    peer->pushes++;
    peer->pushed = *item;
    peer->tag = tag;
    return true;
}
static bool push(void *ctx, const struct fc_key *key, const struct fc_arrival *arrival,
                 uint32_t tag)
{
    struct fc_spread_item item = fc_spread_item_of(arrival);
    return push_item(ctx, key, &item, tag);
}
static void defer(void *ctx, const struct fc_key *key)
{
    (void)ctx;
    peer_of(key)->deferred++;
}
static void pass_over(void *ctx, const struct fc_key *key)
{
    (void)ctx, (void)key;
}
static bool announce(void *ctx, const struct fc_key *key, struct fc_span bytes, bool last)
{
    struct fc_spread_list list;
    struct fc_unpack at;
    (void)ctx;
    assert(last);
    must(fc_spread_decode_news(bytes, &list));
    fc_unpack_init(&at, list.bytes);
    fc_spread_get_news(&at, &peer_of(key)->news);
    peer_of(key)->news_count = list.count;
    peer_of(key)->announcements++;
    return true;
}
static void settle(void *ctx, const struct fc_key *key, bool known)
{
    (void)ctx, (void)key, (void)known;
}
static void send(void *ctx, const struct fc_key *key, struct fc_span bytes)
{
    struct fc_spread_message message;
    struct tree_peer *peer = peer_of(key);
    (void)ctx;
    must(fc_spread_decode(bytes, &message));
    peer->grafts += message.kind == FC_SPREAD_GRAFT;
    peer->prunes += message.kind == FC_SPREAD_PRUNE;
    peer->wants += message.kind == FC_SPREAD_WANT;
    if (message.kind == FC_SPREAD_GRAFT)
        peer->rest = message.rest;
    if (message.kind == FC_SPREAD_FAR) {
        peer->distances++;
        fc_spread_get_far(message.distances, 0, &peer->far);
    }
}
static bool holds(void *ctx, const struct fc_spread_item *item)
{
    (void)ctx;
    for (uint32_t i = 0; i < tree.held_count; i++)
        if (tree.held[i].id == item->id && tree.held[i].version >= item->version)
            return true;
    return false;
}
static void missing(void *ctx, const struct fc_key *key, const struct fc_spread_item *item)
{
    (void)ctx, (void)key, (void)item;
    tree.missing++;
}
static void ignored(void *ctx, const struct fc_key *key, const struct fc_spread_item *item)
{
    (void)ctx, (void)key, (void)item;
    tree.ignored++;
}
static uint64_t round_trip_us(void *ctx, const struct fc_key *key)
{
    (void)ctx, (void)key;
    return tree.round_us;
}
static void drop(void *ctx, const struct fc_key *key, const char *why)
{
    (void)ctx, (void)why;
    peer_of(key)->dropped++;
    tree_ops->on_closed(tree.spread, key, tree.now_us);
}
static void punish(void *ctx, const struct fc_key *key, const char *why)
{
    (void)ctx, (void)why;
    peer_of(key)->punished++;
    tree_ops->on_closed(tree.spread, key, tree.now_us);
}
static uint64_t below(void *ctx, uint64_t bound)
{
    (void)ctx;
    return fc_rng_below(&tree.rng, bound);
}

void tree_open(size_t from, size_t to)
{
    for (size_t i = from; i < to; i++) {
        struct fc_key key = tree_key(i);
        tree_ops->on_open(tree.spread, &key, tree.now_us);
    }
}

int tree_begin(void **state)
{
    const uint8_t seed[32] = {5};
    (void)state;
    memset(&tree, 0, sizeof tree);
    fc_rng_init(&tree.rng, seed);
    tree.now_us = 1000000;
    tree.round_us = TREE_ROUND_US;
    const struct fc_spread_host calls = {.push = push,
                                         .defer = defer,
                                         .skip = pass_over,
                                         .push_item = push_item,
                                         .announce = announce,
                                         .settle = settle,
                                         .send = send,
                                         .holds = holds,
                                         .missing = missing,
                                         .ignored = ignored,
                                         .round_trip_us = round_trip_us,
                                         .drop = drop,
                                         .punish = punish,
                                         .random = below};
    if (tree_ops->create(&calls, &tree.spread) != FC_OK)
        return 1;
    tree_open(0, 3);
    return 0;
}

int tree_end(void **state)
{
    (void)state;
    tree_ops->destroy(tree.spread);
    return 0;
}

void tree_tick(uint64_t for_us)
{
    tree.now_us += for_us;
    tree_ops->on_tick(tree.spread, tree.now_us);
}

static struct fc_arrival head(uint8_t feed, fc_version version)
{
    return (struct fc_arrival){
        .type = FC_RECORD_HEAD, .subject = {{feed, feed}}, .version = version, .index = version};
}

static void hold(const struct fc_arrival *arrival)
{
    tree.held[tree.held_count++ % 8] = fc_spread_item_of(arrival);
}

void tree_publish(uint8_t feed, fc_version version)
{
    struct fc_arrival arrival = head(feed, version);
    hold(&arrival);
    tree_ops->on_accepted(tree.spread, &arrival, FC_SPREAD_OWN, nullptr, 0, tree.now_us);
}

void tree_pushed_by(size_t peer, uint8_t feed, fc_version version, uint32_t tag)
{
    struct fc_arrival arrival = head(feed, version);
    struct fc_spread_item item = fc_spread_item_of(&arrival);
    struct fc_key key = tree_key(peer);
    if (holds(nullptr, &item)) {
        tree_ops->on_duplicate(tree.spread, &arrival, &key, tag, tree.now_us);
        return;
    }
    hold(&arrival);
    tree_ops->on_accepted(tree.spread, &arrival, FC_SPREAD_PUSHED, &key, tag, tree.now_us);
}

void tree_announced_by(size_t peer, uint8_t feed, fc_version version, uint32_t hops)
{
    struct fc_arrival arrival = head(feed, version);
    struct fc_spread_news news = {fc_spread_item_of(&arrival), hops, FC_SPREAD_FAR_UNKNOWN};
    struct fc_key key = tree_key(peer);
    struct fc_buf items = {}, bytes = {};
    fc_spread_put_news(&items, &news);
    fc_spread_encode_news(&(struct fc_spread_list){1, fc_buf_span(&items)}, &bytes);
    tree_ops->on_announce(tree.spread, &key, fc_buf_span(&bytes), tree.now_us);
    fc_buf_finish(&items);
    fc_buf_finish(&bytes);
}

void tree_hear(size_t peer, enum fc_spread_kind kind, uint8_t feed, fc_version version)
{
    struct fc_arrival arrival = head(feed, version);
    struct fc_spread_item item = fc_spread_item_of(&arrival);
    struct fc_spread_message message = {.kind = kind};
    struct fc_key key = tree_key(peer);
    struct fc_buf groups = {}, items = {}, bytes = {};
    fc_spread_put_group(&groups, tree_group(feed));
    fc_spread_put_item(&items, &item);
    if (kind != FC_SPREAD_WANT)
        message.groups = (struct fc_spread_list){1, fc_buf_span(&groups)};
    if (version != 0)
        message.items = (struct fc_spread_list){1, fc_buf_span(&items)};
    fc_spread_encode(&message, &bytes);
    tree_ops->on_message(tree.spread, &key, fc_buf_span(&bytes), tree.now_us);
    fc_buf_finish(&groups);
    fc_buf_finish(&items);
    fc_buf_finish(&bytes);
}

void tree_hear_far(size_t peer, uint8_t feed, uint16_t far)
{
    struct fc_spread_message message = {.kind = FC_SPREAD_FAR};
    struct fc_key key = tree_key(peer);
    struct fc_buf distances = {}, bytes = {};
    fc_spread_put_far(&distances, tree_group(feed), far);
    message.distances = fc_buf_span(&distances);
    fc_spread_encode(&message, &bytes);
    tree_ops->on_message(tree.spread, &key, fc_buf_span(&bytes), tree.now_us);
    fc_buf_finish(&distances);
    fc_buf_finish(&bytes);
}
