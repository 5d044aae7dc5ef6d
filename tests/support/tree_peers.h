/* A node with trees whose peers the test plays: what it is told, and what it sends to whom. */
#ifndef FC_TESTS_SUPPORT_TREE_PEERS_H
#define FC_TESTS_SUPPORT_TREE_PEERS_H

#include "net/spread/internal.h"
#include "net/wire/rng.h"

enum { TREE_PEERS = FC_GROUPS_LINKS_MAX + 8, TREE_ROUND_US = 20000 };

struct tree_peer {
    uint32_t pushes, announcements, deferred, grafts, prunes, wants, dropped, punished;
    struct fc_spread_item pushed; /* the last, and its tag */
    uint32_t tag;
    struct fc_spread_news news; /* the first of the last announcement, which had so many */
    uint32_t news_count;
    bool rest; /* of the last graft */
    uint32_t distances;
    uint16_t far; /* the first of the last FAR */
};
struct tree_node {
    struct fc_spread *spread;
    struct tree_peer peers[TREE_PEERS];
    struct fc_spread_item held[8];
    uint32_t held_count, missing, ignored;
    struct fc_rng rng;
    uint64_t now_us, round_us; /* of the next event; of each link */
};
extern struct tree_node tree;
extern const struct fc_spread_ops *const tree_ops;

/* With links to the first three peers; for cmocka's setup and teardown. */
int tree_begin(void **state);
int tree_end(void **state);
struct fc_key tree_key(size_t peer);
static inline uint32_t tree_group(uint8_t feed)
{
    return (uint32_t)feed << 24 | (uint32_t)feed << 16;
}
void tree_open(size_t from, size_t to);
void tree_tick(uint64_t for_us);

/* Heads of a feed: the node's own users', or what a peer pushes or announces. */
void tree_publish(uint8_t feed, fc_version version);
void tree_pushed_by(size_t peer, uint8_t feed, fc_version version, uint32_t tag);
void tree_announced_by(size_t peer, uint8_t feed, fc_version version, uint32_t hops);
/* A message of one feed's group, and of one of its items unless the version is 0. */
void tree_hear(size_t peer, enum fc_spread_kind kind, uint8_t feed, fc_version version);
/* The peer says how far it is from a feed's source. */
void tree_hear_far(size_t peer, uint8_t feed, uint16_t far);

#endif
