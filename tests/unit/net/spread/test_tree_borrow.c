/* Feeds without a tree of their own, and hubs: a node whose peers the test plays. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/tree_peers.h"

enum { SECOND_US = 1000000, NEAREST = 10, FEED = 200 };

static uint32_t short_id(uint8_t feed)
{
    return fc_group_short_id(tree_group(feed));
}

static void forget_counts(void)
{
    memset(tree.peers, 0, sizeof tree.peers);
}

/* In each tree peer 0 is the parent, peer 1 is lazy and peer 2 is a child. */
static void grow_trees(uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        uint8_t feed = (uint8_t)(NEAREST + i);
        tree_pushed_by(0, feed, 1, fc_tree_tag(1, (uint16_t)(100 + i), FC_TREE_TAG_FLOOD));
        tree_hear(1, FC_SPREAD_PRUNE, feed, 0);
    }
    forget_counts();
}

static void assert_pushes(uint32_t first, uint32_t second, uint32_t third)
{
    assert_int_equal(tree.peers[0].pushes, first);
    assert_int_equal(tree.peers[1].pushes, second);
    assert_int_equal(tree.peers[2].pushes, third);
}

static void with_few_trees_a_feed_builds_its_own(void **state)
{
    (void)state;
    grow_trees(FC_TREE_LENDERS_LEAST - 1);
    tree_publish(FEED, 1);
    assert_int_equal(tree.peers[1].tag, 1 | FC_TREE_TAG_FLOOD);
}

static void a_feed_borrows_the_nearest_tree_until_it_is_busy(void **state)
{
    (void)state;
    grow_trees(FC_TREE_LENDERS_LEAST);
    for (fc_version version = 1; version <= FC_TREE_BORROWS; version++)
        tree_publish(FEED, version);
    assert_pushes(FC_TREE_BORROWS, 0, FC_TREE_BORROWS);
    assert_int_equal(fc_tree_lender_of(tree.peers[0].tag), short_id(NEAREST));
    assert_true(tree.peers[0].tag & FC_TREE_TAG_WANTED);
    tree_publish(FEED, FC_TREE_BORROWS + 1);
    assert_int_equal(tree.peers[1].tag, 1 | FC_TREE_TAG_FLOOD);
}

static void old_trees_are_not_lent(void **state)
{
    (void)state;
    grow_trees(FC_TREE_LENDERS_LEAST);
    tree_tick((FC_TREE_LEND_S + 200) * (uint64_t)SECOND_US);
    tree_publish(FEED, 1);
    assert_int_equal(tree.peers[1].tag, 1 | FC_TREE_TAG_FLOOD);
}

static void a_relay_follows_the_lender_and_keeps_no_tree(void **state)
{
    (void)state;
    grow_trees(1);
    tree_pushed_by(2, FEED, 1, fc_tree_borrowed_tag(4, short_id(NEAREST), 0));
    assert_pushes(1, 0, 0);
    assert_int_equal(tree.peers[0].tag, fc_tree_borrowed_tag(5, short_id(NEAREST), 0));
    assert_int_equal(tree.peers[1].deferred, 1);
    tree_pushed_by(1, FEED, 1, fc_tree_borrowed_tag(4, short_id(NEAREST), 0));
    assert_int_equal(tree.peers[1].prunes, 0);
    assert_int_equal(tree.spread->groups.count, 1);
}

static void the_first_hops_go_over_all_links(void **state)
{
    (void)state;
    grow_trees(1);
    tree_pushed_by(0, FEED, 1, fc_tree_borrowed_tag(1, short_id(NEAREST), 2));
    assert_pushes(0, 1, 1);
    assert_int_equal(fc_tree_wide_of(tree.peers[1].tag), 1);
    tree_pushed_by(0, FEED, 2, fc_tree_borrowed_tag(2, short_id(NEAREST), 1));
    assert_pushes(0, 1, 2);
}

static void an_unknown_lender_causes_no_flood(void **state)
{
    (void)state;
    tree_pushed_by(0, FEED, 1, fc_tree_borrowed_tag(4, short_id(NEAREST), 0));
    assert_pushes(0, 0, 0);
    assert_int_equal(tree.peers[1].deferred + tree.peers[2].deferred, 2);
}

static void a_graft_bypasses_a_broken_lender_for_a_while(void **state)
{
    (void)state;
    const uint32_t tag = fc_tree_borrowed_tag(1, short_id(NEAREST), 0);
    grow_trees(1);
    tree_pushed_by(0, FEED, 1, tag);
    tree_hear(1, FC_SPREAD_GRAFT, FEED, 1);
    assert_int_equal(fc_tree_lender_of(tree.peers[1].tag), short_id(NEAREST));
    tree_pushed_by(0, FEED + 1, 1, tag);
    assert_pushes(0, 2, 2);
    tree_tick(FC_TREE_BYPASS_US);
    tree_pushed_by(0, FEED + 1, 2, tag);
    assert_pushes(0, 2, 3);
}

static void a_flood_passes_a_group_without_a_tree_once(void **state)
{
    (void)state;
    tree_hear(2, FC_SPREAD_GRAFT, FEED, 0);
    tree_pushed_by(0, FEED, 1, fc_tree_tag(1, 0, FC_TREE_TAG_FLOOD));
    assert_pushes(0, 1, 1);
    tree_hear(1, FC_SPREAD_PRUNE, FEED, 0);
    tree_pushed_by(0, FEED, 2, fc_tree_tag(1, 0, FC_TREE_TAG_FLOOD));
    assert_pushes(0, 1, 2);
}

static void a_link_that_leaves_carries_borrowed_updates(void **state)
{
    (void)state;
    const struct fc_key key = tree_key(1);
    grow_trees(1);
    tree_ops->on_leaving(tree.spread, &key, tree.now_us);
    tree_pushed_by(2, FEED, 1, fc_tree_borrowed_tag(4, short_id(NEAREST), 0));
    assert_pushes(1, 1, 0);
}

static void a_node_without_a_parent_takes_none_from_farther_away(void **state)
{
    (void)state;
    const struct fc_key key = tree_key(0);
    tree_ops->on_leaving(tree.spread, &key, tree.now_us);
    tree_pushed_by(0, FEED, 1, fc_tree_tag(1, 100, FC_TREE_TAG_FLOOD));
    tree_pushed_by(1, FEED, 1, fc_tree_tag(1, 5000, FC_TREE_TAG_FLOOD));
    tree_pushed_by(2, FEED, 1, fc_tree_tag(1, 90, FC_TREE_TAG_FLOOD));
    assert_int_equal(tree.peers[1].prunes, 1);
    assert_int_equal(tree.peers[2].prunes, 0);
}

static void a_much_shorter_or_longer_route_is_passed_on(void **state)
{
    (void)state;
    tree_pushed_by(0, FEED, 1, fc_tree_tag(1, 1000, FC_TREE_TAG_FLOOD));
    tree_tick(SECOND_US);
    forget_counts();
    tree_hear_far(0, FEED, 900);
    tree_tick(SECOND_US);
    assert_int_equal(tree.peers[2].distances, 0);
    tree_hear_far(0, FEED, 300);
    tree_tick(SECOND_US);
    assert_int_equal(tree.peers[2].distances, 1);
    tree_hear_far(0, FEED, 600);
    tree_tick(SECOND_US);
    assert_int_equal(tree.peers[2].distances, 2);
}

/* The tree is older than the links, and the closest offer comes over the last of them. */
static void a_hub_takes_any_link_as_its_parent(void **state)
{
    (void)state;
    enum { LINKS = 600 };
    grow_trees(1);
    tree_open(3, LINKS);
    for (size_t i = 3; i < LINKS; i++)
        tree_hear_far(i, NEAREST, i == LINKS - 1 ? 150 : 900);
    struct fc_key key = tree_key(0);
    tree_ops->on_closed(tree.spread, &key, tree.now_us);
    tree_tick(1);
    assert_int_equal(tree.peers[LINKS - 1].grafts, 1);
    tree_pushed_by(LINKS - 1, NEAREST, 2, fc_tree_tag(1, 150, 0));
    assert_pushes(0, 0, 1);
    tree_tick(2 * (uint64_t)FC_TREE_BATCH_US);
    for (size_t i = 3; i < LINKS; i++)
        assert_int_equal(tree.peers[i].announcements, i != LINKS - 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, tree_begin, tree_end)
    const struct CMUnitTest tests[] = {
        TEST(with_few_trees_a_feed_builds_its_own),
        TEST(a_feed_borrows_the_nearest_tree_until_it_is_busy),
        TEST(old_trees_are_not_lent),
        TEST(a_relay_follows_the_lender_and_keeps_no_tree),
        TEST(the_first_hops_go_over_all_links),
        TEST(an_unknown_lender_causes_no_flood),
        TEST(a_graft_bypasses_a_broken_lender_for_a_while),
        TEST(a_flood_passes_a_group_without_a_tree_once),
        TEST(a_link_that_leaves_carries_borrowed_updates),
        TEST(a_node_without_a_parent_takes_none_from_farther_away),
        TEST(a_much_shorter_or_longer_route_is_passed_on),
        TEST(a_hub_takes_any_link_as_its_parent),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
