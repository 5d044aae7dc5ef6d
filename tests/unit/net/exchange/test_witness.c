#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/witness.h"
#include "net/session/state_digest.h"
#include "tests/support/peers_case.h"

enum { SECOND_MS = 1000, MINUTE_MS = 60 * SECOND_MS };

static void pass(uint64_t for_ms)
{
    all.node.now_us += for_ms * 1000;
    core_node_tick(&all.node);
}

/* A node with one state behind it that lasted. */
static int begin(void **state)
{
    (void)state;
    core_peers_init(&all, 3, (struct fc_core_config){});
    pass(SECOND_MS);
    return 0;
}

static struct fc_hash held_now(void)
{
    struct fc_digest digest;
    assert_int_equal(fc_replica_digest(all.node.store.replica, &digest), FC_OK);
    return digest.hash;
}

static void publish(const char *key)
{
    fc_test_publish_one(&all.node.store, &all.self, key, "{}");
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
}

static uint64_t wall_ms(void)
{
    return FC_TEST_NOW_MS + all.node.now_us / 1000;
}

/* A node says that it holds this now, or did a while ago. */
static void say(const struct fc_test_party *party, const struct fc_hash *digest, uint64_t feeds,
                uint64_t ago_ms)
{
    struct fc_checkpoint checkpoint = {.federation = all.fed.id,
                                       .participant = party->id,
                                       .node_key = party->node.pub,
                                       .charter = all.fed.charter_hash,
                                       .digest = *digest,
                                       .feeds = feeds,
                                       .time_ms = wall_ms() - ago_ms};
    struct fc_buf body = {}, record = {};
    assert_int_equal(fc_checkpoint_body(&checkpoint, &body), FC_OK);
    fc_test_sign(FC_RECORD_CHECKPOINT, &body, &party->feed, 1, &record);
    assert_int_equal(fc_test_add(&all.node.store, &record), FC_OK);
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    fc_buf_finish(&body);
    fc_buf_finish(&record);
}

static uint64_t agreed(void)
{
    struct fc_core_status status;
    fc_core_get_status(all.node.core, &status);
    return status.witnessed;
}

/* The one that is listed. */
static struct fc_core_witness listed(void)
{
    struct fc_core_witness witness;
    assert_int_equal(fc_core_witness_count(all.node.core), 1);
    fc_core_witness_at(all.node.core, 0, &witness);
    return witness;
}

static void who_holds_the_same_agrees(void **state)
{
    (void)state;
    struct fc_hash before = held_now();
    say(&all.peers[0], &before, 0, 0);
    assert_int_equal(agreed(), 1);
    publish("urn:1");
    say(&all.peers[1], &before, 0, 0); /* it has not heard of it yet */
    assert_int_equal(agreed(), 2);
    say(&all.self, &before, 0, 0); /* this node itself */
    assert_int_equal(agreed(), 2);
    assert_int_equal(fc_core_witness_count(all.node.core), 0);
}

static void a_state_may_still_come_here(void **state)
{
    (void)state;
    struct fc_test_node elsewhere;
    fc_test_node_init(&elsewhere, FC_TEST_MEMORY, &all.fed, "self");
    fc_test_admit(&elsewhere, &all.fed, &all.self);
    fc_test_publish_one(&elsewhere, &all.self, "urn:1", "{}");
    struct fc_digest digest;
    assert_int_equal(fc_replica_digest(elsewhere.replica, &digest), FC_OK);
    say(&all.peers[0], &digest.hash, 1, 0);
    pass(FC_WITNESS_WAIT_MS - 1);
    assert_int_equal(fc_test_pass_delta(&elsewhere, &all.node.store, &all.self.id, true), FC_OK);
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    assert_int_equal(agreed(), 0); /* it is looked at again when the time is over */
    pass(1);
    assert_int_equal(agreed(), 1);
    fc_test_node_finish(&elsewhere);
}

static void another_catalogue_shows_the_third_time(void **state)
{
    (void)state;
    struct fc_hash other = {{7}}, same = held_now();
    uint64_t first_ms = 0;
    for (uint32_t i = 1; i <= FC_WITNESS_MISSES; i++) {
        assert_int_equal(fc_core_witness_count(all.node.core), 0);
        other.b[1] = (uint8_t)i;
        say(&all.peers[0], &other, 5, 0);
        first_ms = first_ms ? first_ms : wall_ms();
        pass(FC_WITNESS_WAIT_MS);
    }
    struct fc_core_witness witness = listed();
    assert_int_equal(witness.view, FC_WITNESS_OTHER);
    assert_int_equal(witness.since_ms, first_ms);
    assert_int_equal(witness.feeds, 5);
    assert_true(fc_key_eq(&witness.node_key, &all.peers[0].node.pub));
    say(&all.peers[0], &same, 0, 0); /* and is forgotten when it agrees */
    assert_int_equal(fc_core_witness_count(all.node.core), 0);
}

static void each_waits_its_own_time(void **state)
{
    (void)state;
    struct fc_hash other = {{7}};
    say(&all.peers[0], &other, 5, 0);
    pass(FC_WITNESS_WAIT_MS / 2);
    say(&all.peers[1], &other, 5, 0);
    for (uint32_t judged = 0; judged <= 2; judged++) {
        uint32_t waiting = 0;
        for (uint32_t i = 0; i < 2; i++)
            waiting += all.node.core->witness.list[i].waiting;
        assert_int_equal(waiting, 2 - judged);
        pass(FC_WITNESS_WAIT_MS / 2);
    }
    assert_int_equal(all.node.core->witness.due_ms, 0);
}

/* Fewer feeds than are held here for long: something is kept from that node. */
static void fewer_feeds_for_long_are_withheld(void **state)
{
    (void)state;
    struct fc_hash other = {{7}};
    publish("urn:1");
    pass(SECOND_MS);
    pass(FC_WITNESS_LATE_MS);
    for (uint32_t i = 0; i < FC_WITNESS_MISSES; i++) {
        other.b[1] = (uint8_t)i;
        say(&all.peers[0], &other, 0, 0);
        pass(FC_WITNESS_WAIT_MS);
    }
    assert_int_equal(listed().view, FC_WITNESS_WITHHELD);
    assert_int_equal(listed().own_feeds, 1);
}

static void who_stays_where_this_node_was_is_behind(void **state)
{
    (void)state;
    struct fc_hash before = held_now();
    publish("urn:1");
    uint64_t left_ms = wall_ms();
    pass(FC_WITNESS_LATE_MS);
    say(&all.peers[0], &before, 0, 0);
    assert_int_equal(agreed(), 1); /* news may take that long */
    pass(1);
    say(&all.peers[1], &before, 0, 0);
    assert_int_equal(agreed(), 1);
    assert_int_equal(listed().view, FC_WITNESS_BEHIND); /* at once: nothing to wait for */
    assert_int_equal(listed().as_of_ms, left_ms);
}

/* This node cannot say what it would have held before it was there. */
static void of_the_time_before_nothing_is_said(void **state)
{
    (void)state;
    struct fc_hash other = {{7}};
    say(&all.peers[0], &other, 9, 10 * MINUTE_MS);
    assert_int_equal(all.node.core->witness.count, 0);
    assert_int_equal(all.node.core->witness.due_ms, 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(who_holds_the_same_agrees),
        TEST(a_state_may_still_come_here),
        TEST(another_catalogue_shows_the_third_time),
        TEST(each_waits_its_own_time),
        TEST(fewer_feeds_for_long_are_withheld),
        TEST(who_stays_where_this_node_was_is_behind),
        TEST(of_the_time_before_nothing_is_said),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
