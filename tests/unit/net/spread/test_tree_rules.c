/* The rules of protocol.md, "Spreading", one by one: a node whose peers the test plays. What
 * comes of them among many is in test_spread_plumtree.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/tree_peers.h"

enum { MS = 1000, SECOND_US = 1000000 };

static void the_first_news_floods(void **state)
{
    (void)state;
    tree_publish(1, 1);
    for (int i = 0; i < 3; i++) {
        assert_int_equal(tree.peers[i].pushes, 1);
        assert_int_equal(tree.peers[i].tag, 1 | FC_TREE_TAG_FLOOD); /* one hop, from the source */
    }
    tree_pushed_by(0, 2, 1, fc_tree_tag(1, 0, FC_TREE_TAG_FLOOD));
    assert_int_equal(tree.peers[0].pushes, 1);
    for (int i = 1; i < 3; i++) {
        assert_int_equal(tree.peers[i].pushes, 2);
        assert_int_equal(fc_spread_hops(tree.peers[i].tag), 2);
        assert_int_equal(fc_tree_far_of(tree.peers[i].tag),
                         TREE_ROUND_US / 2 / FC_SPREAD_FAR_US + 1);
    }
}

/* Peer 0 is the parent of feed 2, peer 1 a lazy link, peer 2 a branch. */
static void grow(void)
{
    tree_pushed_by(0, 2, 1, fc_tree_tag(1, 0, FC_TREE_TAG_FLOOD));
    tree_pushed_by(1, 2, 1, fc_tree_tag(2, 20, 0));
    assert_int_equal(tree.peers[1].prunes, 1);
    memset(tree.peers, 0, sizeof tree.peers);
}

static void who_comes_second_is_only_told(void **state)
{
    (void)state;
    grow();
    tree_pushed_by(0, 2, 2, fc_tree_tag(1, 0, 0));
    assert_int_equal(tree.peers[2].pushes, 1);
    assert_int_equal(tree.peers[1].pushes, 0);
    assert_int_equal(tree.peers[1].deferred, 1);
    tree_pushed_by(0, 2, 3, fc_tree_tag(1, 0, 0)); /* it takes the place of the other */
    tree_tick(FC_TREE_BATCH_US - 1);
    assert_int_equal(tree.peers[1].announcements, 0);
    tree_tick(FC_TREE_BATCH_US + 1);
    assert_int_equal(tree.peers[1].announcements, 1);
    assert_int_equal(tree.peers[1].news_count, 1);
    assert_int_equal(tree.peers[1].news.item.version, 3);
    assert_int_equal(tree.peers[1].news.hops, 2);
    tree_pushed_by(0, 2, 4, fc_tree_tag(1, 0, 0));
    tree_tick(2 * FC_TREE_BATCH_US);
    assert_int_equal(tree.peers[1].announcements, 2);
}

static void grafts_and_prunes_change_the_tree(void **state)
{
    (void)state;
    grow();
    tree_hear(1, FC_SPREAD_GRAFT, 2, 0);
    tree_hear(2, FC_SPREAD_PRUNE, 2, 0);
    tree_pushed_by(0, 2, 2, fc_tree_tag(1, 0, 0));
    assert_int_equal(tree.peers[1].pushes, 1);
    assert_int_equal(tree.peers[2].pushes, 0);
    assert_int_equal(tree.peers[2].deferred, 1);
}

static void what_is_asked_for_is_pushed(void **state)
{
    (void)state;
    grow();
    tree_hear(1, FC_SPREAD_WANT, 2, 1); /* once, and no sign of a tree */
    assert_int_equal(tree.peers[1].pushes, 1);
    assert_true(tree.peers[1].tag & FC_TREE_TAG_WANTED);
    tree_pushed_by(0, 2, 2, fc_tree_tag(1, 0, 0));
    assert_int_equal(tree.peers[1].pushes, 1);
    tree_hear(1, FC_SPREAD_GRAFT, 2, 2); /* and from now on */
    assert_int_equal(tree.peers[1].pushes, 2);
    assert_false(tree.peers[1].tag & FC_TREE_TAG_WANTED);
    tree_pushed_by(0, 2, 3, fc_tree_tag(1, 0, 0));
    assert_int_equal(tree.peers[1].pushes, 3);
}

/* A push of what was announced is likely on its way; of what was caught up there is none. */
static void what_is_missing_is_asked_for_in_time(void **state)
{
    (void)state;
    grow();
    tree_tick(SECOND_US);
    memset(tree.peers, 0, sizeof tree.peers);
    tree_announced_by(1, 2, 5, 3);
    assert_int_equal(tree.missing, 1);
    const uint64_t wait_us = 16 * TREE_ROUND_US / 2;
    tree_tick(wait_us * 3 / 4 - 1);
    assert_int_equal(tree.peers[1].grafts, 0);
    tree_tick(wait_us / 2 + MS);
    assert_int_equal(tree.peers[1].grafts, 1);
    tree_announced_by(2, 3, 5, 0);
    tree_tick(FC_TREE_BATCH_US);
    assert_int_equal(tree.peers[2].wants, 1);
    assert_int_equal(tree.peers[2].grafts, 0);
}

static void what_never_comes_is_left_to_the_cursor(void **state)
{
    (void)state;
    uint32_t asked = 0;
    grow();
    tree_tick(SECOND_US);
    memset(tree.peers, 0, sizeof tree.peers);
    tree_announced_by(1, 2, 5, 3);
    for (int i = 0; i < 60; i++)
        tree_tick(SECOND_US / 2);
    for (int i = 0; i < 3; i++)
        asked += tree.peers[i].grafts;
    assert_int_equal(asked, FC_TREE_ASKS_MAX);
    assert_int_equal(tree.peers[1].grafts, FC_TREE_ASKS_MAX); /* nobody else said to have it */
    assert_int_equal(tree.spread->wanted, 0);
}

static void one_late_batch_does_not_cost_the_link(void **state)
{
    (void)state;
    grow();
    for (uint8_t feed = 10; feed < 110; feed++)
        tree_announced_by(1, feed, 1, 0);
    for (int i = 0; i < 20; i++)
        tree_tick(FC_TREE_BATCH_US);
    assert_true(tree.spread->links[1].unserved > 0);
    assert_true(tree.spread->links[1].ignore_until_us <= tree.now_us);
    assert_false(tree.peers[1].dropped);
}

/* A peer that announces and does not serve is asked no more, and in the end is none. */
static void empty_words_cost_the_link(void **state)
{
    (void)state;
    grow();
    for (uint8_t feed = 10; feed < 100 && !tree.peers[1].dropped; feed++) {
        tree_announced_by(1, feed, 1, 0);
        for (int i = 0; i < 10; i++)
            tree_tick(2 * SECOND_US);
        uint32_t unserved = tree.spread->links[1].unserved;
        bool ignored = tree.spread->links[1].ignore_until_us > tree.now_us;
        assert_true(tree.peers[1].dropped || ignored == (unserved >= FC_TREE_UNSERVED_MAX));
        if (ignored) {
            uint32_t wants = tree.peers[1].wants;
            tree_announced_by(1, (uint8_t)(feed + 100), 1, 0);
            tree_tick(FC_TREE_BATCH_US);
            assert_int_equal(tree.peers[1].wants, wants);
            tree_tick(FC_TREE_IGNORE_US);
        }
    }
    assert_int_equal(tree.peers[1].dropped, 1);
}

/* A link without trees asks for those that its other end has. */
static void a_newcomer_asks_for_the_rest(void **state)
{
    (void)state;
    uint32_t rest = 0;
    tree_tick(SECOND_US);
    for (int i = 0; i < 3; i++)
        rest += tree.peers[i].grafts == 1 && tree.peers[i].rest;
    assert_int_equal(rest, 1); /* of one peer: from two each news would come twice */
}

static void links_beyond_the_last_are_left_to_the_cursor(void **state)
{
    (void)state;
    tree_open(3, TREE_PEERS);
    tree_publish(1, 1);
    for (size_t i = 0; i < TREE_PEERS; i++)
        assert_int_equal(tree.peers[i].pushes, i < FC_GROUPS_LINKS_MAX);
    assert_int_equal(tree.spread->link_cap, FC_GROUPS_LINKS_MAX);
    struct fc_key key = tree_key(TREE_PEERS - 1);
    tree_announced_by(TREE_PEERS - 1, 4, 1, 1); /* it is heard all the same */
    assert_int_equal(tree.missing, 1);
    tree_ops->on_closed(tree.spread, &key, tree.now_us);
}

static void bytes_that_are_no_message_are_punished(void **state)
{
    (void)state;
    struct fc_key first = tree_key(0), second = tree_key(1);
    tree_ops->on_message(tree.spread, &first, fc_span_str("x"), tree.now_us);
    tree_ops->on_announce(tree.spread, &second, fc_span_str("x"), tree.now_us);
    assert_int_equal(tree.peers[0].punished, 1);
    assert_int_equal(tree.peers[1].punished, 1);
    tree_publish(1, 1);
    assert_int_equal(tree.peers[0].pushes + tree.peers[1].pushes, 0);
    assert_int_equal(tree.peers[2].pushes, 1);
}

/* Only the host knows whether a freeze has made the older head the better one. */
static void the_host_is_told_of_an_older_announcement(void **state)
{
    (void)state;
    tree_pushed_by(0, 7, 3, 1);
    tree_announced_by(1, 7, 1, 0);
    assert_int_equal(tree.ignored, 1);
    tree_announced_by(1, 7, 4, 0);
    assert_int_equal(tree.ignored, 1);
    assert_int_equal(tree.missing, 1);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, tree_begin, tree_end)
    const struct CMUnitTest tests[] = {
        TEST(the_first_news_floods),
        TEST(the_host_is_told_of_an_older_announcement),
        TEST(who_comes_second_is_only_told),
        TEST(grafts_and_prunes_change_the_tree),
        TEST(what_is_asked_for_is_pushed),
        TEST(what_is_missing_is_asked_for_in_time),
        TEST(what_never_comes_is_left_to_the_cursor),
        TEST(empty_words_cost_the_link),
        TEST(one_late_batch_does_not_cost_the_link),
        TEST(a_newcomer_asks_for_the_rest),
        TEST(links_beyond_the_last_are_left_to_the_cursor),
        TEST(bytes_that_are_no_message_are_punished),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
