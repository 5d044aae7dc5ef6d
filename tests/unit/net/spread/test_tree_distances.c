/* How a node chooses from whom to have a feed's news: by what its peers say of their distance. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/tree_peers.h"

enum { MS = 1000, SECOND_US = 1000000, FEED = 2, WAY = TREE_ROUND_US / 2 / FC_SPREAD_FAR_US + 1 };

static void forget_counts(void)
{
    memset(tree.peers, 0, sizeof tree.peers);
}

/* Peer 0 is the parent, 200 from the source; peers 1 and 2 are only told of news. */
static int begin(void **state)
{
    if (tree_begin(state) != 0)
        return 1;
    tree_pushed_by(0, FEED, 1, fc_tree_tag(1, 200, FC_TREE_TAG_FLOOD));
    tree_hear(1, FC_SPREAD_PRUNE, FEED, 0);
    tree_hear(2, FC_SPREAD_PRUNE, FEED, 0);
    tree_tick(SECOND_US);
    forget_counts();
    return 0;
}

static struct fc_group *group(void)
{
    return fc_groups_find(&tree.spread->groups, tree_group(FEED), tree.now_us);
}

static void a_closer_end_becomes_the_parent(void **state)
{
    static const struct {
        uint16_t far;
        bool taken;
    } cases[] = {
        {50, true},
        {200, false}, /* as far */
        {190, false}, /* closer by less than a millisecond and 1/32 */
        {189, true},
        {200 + WAY, false}, /* as far as this node is: it may be behind this one */
        {FC_SPREAD_FAR_UNKNOWN, false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        begin(state);
        assert_int_equal(group()->far, 200 + WAY);
        tree_hear_far(1, FEED, cases[i].far);
        tree_tick(1);
        assert_int_equal(tree.peers[1].grafts, cases[i].taken);
        assert_int_equal(group()->parent, cases[i].taken);
        assert_int_equal(group()->far, (cases[i].taken ? cases[i].far : 200) + WAY);
        tree_end(state);
    }
}

/* This node was closer than that since the last news: the peer may have its news from here. */
static void who_may_be_behind_is_not_taken(void **state)
{
    (void)state;
    tree_hear_far(0, FEED, 500); /* the parent's own way has grown longer */
    assert_int_equal(group()->far, 500 + WAY);
    tree_hear_far(1, FEED, 200 + WAY);
    tree_tick(1);
    assert_int_equal(group()->parent, 0);
    tree_hear_far(1, FEED, 200 + WAY - 1);
    tree_tick(1);
    assert_int_equal(group()->parent, 1);
}

/* News that passes meanwhile comes from one of the two. */
static void the_former_parent_is_pruned_later(void **state)
{
    (void)state;
    tree_hear_far(1, FEED, 50);
    tree_tick(1);
    uint64_t begun_us = tree.now_us;
    while (tree.peers[0].prunes == 0) {
        uint64_t next_us = tree_ops->deadline_us(tree.spread);
        assert_true(next_us > tree.now_us && next_us <= begun_us + 2 * FC_TREE_OVERLAP_US);
        tree_tick(next_us - tree.now_us);
    }
    assert_true(tree.now_us >= begun_us + FC_TREE_OVERLAP_US);
    assert_int_equal(tree.peers[1].prunes, 0);
}

/* Trees that change one after the other share a timer, and none is cut short by it. */
static void each_change_has_its_time(void **state)
{
    (void)state;
    const uint8_t other = FEED + 1;
    tree_pushed_by(2, other, 1, fc_tree_tag(1, 200, FC_TREE_TAG_FLOOD));
    tree_hear(1, FC_SPREAD_PRUNE, other, 0);
    forget_counts();
    tree_hear_far(1, FEED, 50);
    tree_tick(1);
    tree_tick(FC_TREE_OVERLAP_US - 10);
    tree_hear_far(1, other, 50);
    tree_tick(1);
    uint64_t begun_us = tree.now_us;
    while (tree.peers[2].prunes == 0)
        tree_tick(tree_ops->deadline_us(tree.spread) - tree.now_us);
    assert_int_equal(tree.peers[0].prunes, 1);
    assert_true(tree.now_us >= begun_us + FC_TREE_OVERLAP_US - 10);
}

static void a_former_parent_that_is_a_child_now_is_not(void **state)
{
    (void)state;
    tree_hear_far(1, FEED, 50);
    tree_tick(1);
    tree_hear(0, FC_SPREAD_GRAFT, FEED, 0);
    for (int i = 0; i < 4; i++)
        tree_tick(FC_TREE_OVERLAP_US);
    assert_int_equal(tree.peers[0].prunes, 0);
}

/* An unmeasured link may be any length: it is looked at again once pings have told. */
static void a_new_link_is_measured_first(void **state)
{
    (void)state;
    tree.round_us = 0;
    tree_tick(1);
    tree_pushed_by(1, FEED, 1, fc_tree_tag(1, 0, 0)); /* from the source itself */
    tree_hear_far(1, FEED, 50);
    tree_tick(1);
    assert_int_equal(tree.peers[1].grafts, 0);
    tree.round_us = TREE_ROUND_US;
    tree_tick(FC_TREE_LOOK_US);
    assert_int_equal(tree.peers[1].grafts, 1);
}

static void lose_parent(void)
{
    struct fc_key key = tree_key(0);
    tree_ops->on_closed(tree.spread, &key, tree.now_us);
    tree_tick(1);
}

static void a_lost_parent_is_replaced_by_the_closest(void **state)
{
    (void)state;
    tree_hear_far(1, FEED, 198);
    tree_hear_far(2, FEED, 199);
    tree_tick(1);
    assert_int_equal(group()->parent, 0);
    lose_parent();
    assert_int_equal(group()->parent, 1);
    assert_int_equal(tree.peers[1].grafts, 1 + tree.peers[1].rest);
    assert_int_equal(group()->far, 198 + WAY);
}

/* Whoever had its news from here must look elsewhere first; then one that still has it is taken. */
static void without_one_it_withdraws_and_asks(void **state)
{
    (void)state;
    tree_hear_far(1, FEED, 200 + WAY + 5); /* behind this node, as it seems */
    tree_tick(1);
    forget_counts();
    lose_parent();
    assert_int_equal(group()->parent, FC_GROUP_NONE);
    for (int i = 1; i < 3; i++) {
        assert_int_equal(tree.peers[i].distances, 1);
        assert_int_equal(tree.peers[i].far, FC_SPREAD_FAR_UNKNOWN);
    }
    tree_hear_far(2, FEED, 300); /* it has another way */
    for (int i = 0; i < 4; i++)
        tree_tick(FC_TREE_SETTLE_US);
    assert_int_equal(group()->parent, 2);
    assert_int_equal(tree.peers[1].far, 300 + WAY);
}

/* Where the source itself has gone, all that is told comes from nodes behind one another. */
static void a_way_much_longer_than_the_usual_is_none(void **state)
{
    (void)state;
    lose_parent();
    for (uint32_t i = 0; i < FC_TREE_REPAIRS_MAX; i++) {
        tree_hear_far(2, FEED, 5000);
        tree_tick(10 * SECOND_US);
        assert_int_equal(group()->parent, FC_GROUP_NONE);
    }
    tree_tick(10 * SECOND_US);
    assert_false(group()->orphan); /* it is left to what is announced */
}

/* It still pushes, and must not be a parent any more: its link closes before long. */
static void who_leaves_is_no_parent(void **state)
{
    (void)state;
    struct fc_key key = tree_key(0);
    tree_hear_far(1, FEED, 195);
    tree_tick(1);
    assert_int_equal(group()->parent, 0);
    tree_ops->on_leaving(tree.spread, &key, tree.now_us);
    tree_tick(1);
    assert_int_equal(group()->parent, 1);
    tree_pushed_by(0, FEED, 2, fc_tree_tag(1, 0, 0));
    assert_int_equal(group()->parent, 1);
}

static void until_there_is_another_it_serves_on(void **state)
{
    (void)state;
    struct fc_key key = tree_key(0);
    tree_ops->on_leaving(tree.spread, &key, tree.now_us);
    tree_tick(1);
    tree_pushed_by(0, FEED, 2, fc_tree_tag(1, 200, 0));
    assert_int_equal(group()->parent, FC_GROUP_NONE);
    assert_int_equal(group()->before, 0);
    assert_true(group()->orphan);
    tree_hear_far(2, FEED, 150);
    tree_tick(SECOND_US);
    assert_int_equal(group()->parent, 2);
}

static void those_that_ask_are_answered(void **state)
{
    (void)state;
    tree_hear_far(1, FEED, FC_SPREAD_FAR_UNKNOWN); /* it lost its way */
    tree_tick(1);
    assert_int_equal(tree.peers[1].distances,
                     0); /* it may be behind this node, which may be next */
    tree_tick(2 * TREE_ROUND_US + FC_TREE_SETTLE_US);
    assert_int_equal(tree.peers[1].distances, 1);
    assert_int_equal(tree.peers[1].far, 200 + WAY);
    assert_int_equal(tree.peers[2].distances, 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, tree_end)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_closer_end_becomes_the_parent), TEST(who_may_be_behind_is_not_taken),
        TEST(the_former_parent_is_pruned_later),           TEST(each_change_has_its_time),
        TEST(a_former_parent_that_is_a_child_now_is_not),  TEST(a_new_link_is_measured_first),
        TEST(a_lost_parent_is_replaced_by_the_closest),    TEST(without_one_it_withdraws_and_asks),
        TEST(a_way_much_longer_than_the_usual_is_none),    TEST(who_leaves_is_no_parent),
        TEST(until_there_is_another_it_serves_on),         TEST(those_that_ask_are_answered),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
