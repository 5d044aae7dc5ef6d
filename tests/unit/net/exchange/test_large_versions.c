/* Large versions between real cores: offered as heads, fetched once, and left if a peer stalls. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/block_cache.h"
#include "net/exchange/catchup.h"
#include "net/exchange/catchup_budget.h"
#include "net/exchange/serve.h"
#include "net/exchange/serve_large.h"
#include "net/spread/plumtree.h"
#include "tests/support/inside.h"
#include "tests/support/world.h"

enum { PUBLISHER, READER, LIAR, NODES_MAX = 80 };
enum { DOCUMENT_BYTES = 1000, LARGE = 100, SECOND_US = 1000000 };
enum lie { HONEST, SILENT, DRIPS, SENDS_RUBBISH };

static struct scene {
    struct fc_world *world;
    struct fc_rng rng;
    enum lie lie;
    bool publisher_avoids_reader; /* it offers the reader nothing, so that the liar is first */
    uint64_t lied_request;        /* the reader's, which the liar has left unanswered */
    struct fc_buf lied_head;
    uint32_t deltas, blocks[NODES_MAX]; /* those with entries, by receiver */
    uint64_t block_bytes[NODES_MAX];
    uint64_t bytes_from[NODES_MAX]; /* in blocks, by sender */
} scene;

static void count_sent(void *ctx, uint32_t from, uint32_t to, struct fc_span bytes)
{
    struct fc_wire message;
    (void)ctx;
    assert_int_equal(fc_wire_decode(bytes, &message), FC_OK);
    scene.deltas += message.kind == FC_WIRE_DELTA;
    if (message.kind != FC_WIRE_BLOCK || message.block.items.len == 0)
        return;
    scene.blocks[to]++;
    scene.block_bytes[to] += bytes.len;
    scene.bytes_from[from] += bytes.len;
}

static bool tamper(void *ctx, uint32_t from, uint32_t to, struct fc_buf *bytes)
{
    struct fc_wire message;
    (void)ctx;
    if (to != READER || fc_wire_decode(fc_buf_span(bytes), &message) != FC_OK)
        return true;
    if (from == PUBLISHER && scene.publisher_avoids_reader)
        return message.kind != FC_WIRE_RECORD;
    if (from != LIAR || scene.lie == HONEST || message.kind != FC_WIRE_BLOCK)
        return true;
    if (message.block.id != scene.lied_request) {
        scene.lied_request = message.block.id;
        fc_buf_clear(&scene.lied_head);
        fc_buf_append(&scene.lied_head, message.block.head.data, message.block.head.len);
    }
    return false;
}

static void begin(uint32_t nodes, uint64_t access_bps)
{
    const struct fc_world_config config = {.seed = 1,
                                           .links = {.access_bps = access_bps},
                                           .spread = &fc_spread_plumtree,
                                           .peers_active_max = NODES_MAX,
                                           .tamper = tamper,
                                           .observer = {.sent = count_sent}};
    struct fc_world_member members[NODES_MAX] = {};
    const uint8_t seed[32] = {1};
    scene = (struct scene){};
    fc_rng_init(&scene.rng, seed);
    assert_int_equal(fc_world_create(&config, &scene.world), FC_OK);
    for (uint32_t i = 0; i < nodes; i++) {
        (void)snprintf(members[i].name, sizeof members[i].name, "n%u", i);
        memcpy(members[i].country, "DE", sizeof members[i].country);
        /* Beyond the first three, nodes can reach only the publisher. */
        members[i].dials_only = nodes > 3 && i != PUBLISHER;
    }
    fc_world_seed(scene.world, members, nodes, nodes);
    if (nodes > 3) /* the publisher is a hub then, with a fast line */
        fc_network_set_access(fc_world_network(scene.world), PUBLISHER,
                              &(struct fc_network_access){});
    for (uint32_t i = 0; i < nodes; i++)
        fc_world_start(scene.world, i);
    fc_world_run(scene.world, UINT64_C(20) * SECOND_US);
    assert_true(fc_world_is_converged(scene.world));
    scene.deltas = 0;
}

static int finish(void **state)
{
    (void)state;
    fc_world_destroy(scene.world);
    fc_buf_finish(&scene.lied_head);
    return 0;
}

/* Publishes `count` documents from key number `first` on. All but `random_bytes` of each are the
 * same. */
static void publish(uint32_t owner, uint32_t first, uint32_t count, size_t random_bytes)
{
    struct fc_world_op *ops = calloc(count, sizeof *ops);
    char (*keys)[FC_WORLD_KEY_SIZE] = calloc(count, sizeof *keys);
    char (*documents)[DOCUMENT_BYTES] = calloc(count, sizeof *documents);
    uint8_t common[DOCUMENT_BYTES];
    assert_true(ops && keys && documents);
    fc_world_random_content(&scene.rng, common, sizeof common);
    for (uint32_t i = 0; i < count; i++) {
        fc_world_entry_key(owner, first + i, keys[i]);
        memcpy(documents[i], common, sizeof common);
        fc_world_random_content(&scene.rng, (uint8_t *)documents[i], random_bytes);
        ops[i] = (struct fc_world_op){keys[i], documents[i], DOCUMENT_BYTES};
    }
    assert_int_equal(fc_world_publish(scene.world, owner, owner, ops, count), FC_OK);
    free(ops);
    free(keys);
    free(documents);
}

static struct fc_feed feed_at(uint32_t node, uint32_t owner)
{
    const struct fc_hash participant = fc_world_participant(scene.world, owner);
    struct fc_feed feed;
    assert_int_equal(fc_replica_feed(fc_world_replica(scene.world, node), &participant, &feed),
                     FC_OK);
    return feed;
}

static bool is_current(uint32_t node, uint32_t owner)
{
    return feed_at(node, owner).version == feed_at(owner, owner).version;
}

static enum fc_err count_with_ops(void *ctx, struct fc_span head, struct fc_span ops)
{
    (void)head;
    *(uint32_t *)ctx += ops.data != nullptr;
    return FC_OK;
}

static uint32_t versions_with_ops(uint32_t node)
{
    const struct fc_hash participant = fc_world_participant(scene.world, PUBLISHER);
    uint32_t count = 0;
    assert_int_equal(fc_replica_history(fc_world_replica(scene.world, node), &participant, 0,
                                        count_with_ops, &count),
                     FC_OK);
    return count;
}

/* -- offering and fetching --------------------------------------------------------------------- */

static void a_large_version_arrives_once_and_compressed(void **state)
{
    (void)state;
    begin(3, 0);
    publish(PUBLISHER, 0, LARGE, 20);
    assert_true(fc_world_converge(scene.world, SECOND_US));
    fc_world_run(scene.world, UINT64_C(30) * SECOND_US);
    assert_int_equal(scene.deltas, 0);
    for (uint32_t node = READER; node <= LIAR; node++) {
        assert_int_equal(scene.blocks[node], 1);
        assert_in_range(scene.block_bytes[node], 1, LARGE * DOCUMENT_BYTES / 10);
        assert_int_equal(versions_with_ops(node), versions_with_ops(PUBLISHER));
    }
}

static void a_version_at_the_threshold_is_still_pushed(void **state)
{
    (void)state;
    begin(3, 0);
    publish(PUBLISHER, 0, FC_LARGE_VERSION_BYTES / DOCUMENT_BYTES, 20);
    assert_true(fc_world_converge(scene.world, SECOND_US));
    assert_true(scene.deltas >= 2);
    assert_int_equal(scene.blocks[READER] + scene.blocks[LIAR], 0);
}

static void versions_in_quick_succession_keep_their_heads(void **state)
{
    (void)state;
    begin(3, 0);
    publish(PUBLISHER, 0, LARGE, 20);
    publish(PUBLISHER, LARGE, LARGE, 20);
    publish(PUBLISHER, 2 * LARGE, 1, 20);
    assert_true(fc_world_converge(scene.world, SECOND_US));
    assert_int_equal(versions_with_ops(READER), versions_with_ops(PUBLISHER));
}

static void a_version_that_was_overwritten_is_not_fetched(void **state)
{
    (void)state;
    begin(3, 0);
    publish(PUBLISHER, 0, LARGE, DOCUMENT_BYTES);
    publish(PUBLISHER, 0, LARGE, DOCUMENT_BYTES);
    assert_true(fc_world_converge(scene.world, SECOND_US));
    assert_in_range(scene.block_bytes[READER], 1, LARGE * DOCUMENT_BYTES * 11 / 10);
}

static void a_change_during_the_transfer_is_caught_up(void **state)
{
    (void)state;
    const uint32_t count = 5000; /* more blocks than the first credit */
    begin(2, 10000000);
    publish(PUBLISHER, 0, count, DOCUMENT_BYTES);
    fc_world_run(scene.world, SECOND_US / 10);
    assert_in_range(scene.blocks[READER], 1, FC_CREDIT);
    publish(PUBLISHER, 0, 50, DOCUMENT_BYTES);
    assert_true(fc_world_converge(scene.world, UINT64_C(10) * SECOND_US));
    assert_in_range(scene.block_bytes[READER], 1, count * DOCUMENT_BYTES * 11 / 10);
}

/* -- the cache --------------------------------------------------------------------------------- */

static bool is_cached(uint32_t node)
{
    const struct fc_feed feed = feed_at(node, PUBLISHER);
    const struct fc_block_id id = {feed.participant, feed.head_hash, feed.version};
    return fc_block_cache_find(fc_world_core(scene.world, node), &id) != nullptr;
}

static void a_document_that_was_taken_down_is_not_served_from_the_cache(void **state)
{
    (void)state;
    begin(3, 0);
    fc_world_crash(scene.world, LIAR);
    publish(PUBLISHER, 0, LARGE, DOCUMENT_BYTES);
    assert_true(fc_world_converge(scene.world, SECOND_US));
    assert_true(is_cached(PUBLISHER));

    fc_world_takedown(scene.world, PUBLISHER, PUBLISHER);
    fc_world_crash(scene.world, READER);
    fc_world_restart(scene.world, LIAR);
    assert_true(fc_world_converge(scene.world, UINT64_C(30) * SECOND_US));
    assert_in_range(scene.block_bytes[LIAR], 1, scene.block_bytes[READER] - DOCUMENT_BYTES / 2);
    assert_false(is_cached(PUBLISHER));
}

/* -- turns ------------------------------------------------------------------------------------- */

static uint32_t count_served(uint32_t nodes)
{
    uint32_t served = 0;
    for (uint32_t i = 0; i < nodes; i++)
        served += scene.blocks[i] != 0;
    return served;
}

static void peers_take_turns_and_keep_their_links_while_they_wait(void **state)
{
    (void)state;
    begin(NODES_MAX, 0);
    for (uint32_t i = 1; i < NODES_MAX; i++)
        assert_non_null(fc_test_session(scene.world, PUBLISHER, i));
    publish(PUBLISHER, 0, LARGE, 20);
    fc_world_run(scene.world, 25000); /* a message takes 10 ms: the requests have arrived */
    assert_int_equal(count_served(NODES_MAX), FC_TURNS);
    fc_world_run(scene.world, 20000); /* and now the acknowledgements */
    assert_int_equal(count_served(NODES_MAX), NODES_MAX - 1);
}

static void a_cancellation_does_not_pass_the_turn_on(void **state)
{
    (void)state;
    begin(NODES_MAX, 0);
    struct fc_core *core = fc_world_core(scene.world, PUBLISHER);
    struct fc_session *session = fc_test_session(scene.world, PUBLISHER, READER);
    session->turn_until_us = core->now_us + FC_TURN_US;
    fc_serve_more(core, session, &(struct fc_wire_more){.id = 1, .credit = 0});
    assert_true(session->turn_until_us > core->now_us);
    fc_serve_more(core, session, &(struct fc_wire_more){.id = 1, .credit = 1});
    assert_int_equal(session->turn_until_us, 0);
}

static void a_waiting_peer_gets_empty_blocks(void **state)
{
    (void)state;
    begin(NODES_MAX, 0);
    struct fc_core *core = fc_world_core(scene.world, PUBLISHER);
    const uint64_t wait_us = UINT64_C(3) * FC_BLOCK_US;
    for (uint32_t i = 0; i < FC_TURNS; i++) /* as if their turns followed each other without end */
        fc_test_session(scene.world, PUBLISHER, NODES_MAX - 1 - i)->turn_until_us =
            core->now_us + wait_us;
    core->turns.taken = FC_TURNS;
    for (uint32_t i = 0; i < FC_TURNS; i++)
        fc_world_group(scene.world, NODES_MAX - 1 - i, 1);
    const struct fc_session *waiting = fc_test_session(scene.world, READER, PUBLISHER);
    publish(PUBLISHER, 0, LARGE, 20);
    fc_world_run(scene.world, FC_BLOCK_US + SECOND_US);
    assert_false(is_current(READER, PUBLISHER));
    assert_int_equal(waiting->loads_lost, 0);
    fc_world_run(scene.world, wait_us);
    assert_true(is_current(READER, PUBLISHER));
}

/* -- peers that stall -------------------------------------------------------------------------- */

static void send_lie(bool is_first)
{
    struct fc_wire message = {.kind = FC_WIRE_BLOCK,
                              .block = {.id = scene.lied_request, .mode = FC_MODE_CHANGES}};
    static uint8_t rubbish[200000];
    struct fc_buf bytes = {};
    if (is_first)
        message.block.head = fc_buf_span(&scene.lied_head);
    if (scene.lie == SENDS_RUBBISH && !is_first) { /* for a transfer that does not exist */
        message.block.id = 0;
        message.block.frames = fc_span(rubbish, sizeof rubbish);
    }
    assert_int_equal(fc_wire_encode(&message, &bytes), FC_OK);
    fc_world_inject(scene.world, LIAR, READER, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);
}

/* Returns how long the reader waits for a version that the liar offers first. */
static uint64_t delay_us(uint32_t first_key)
{
    const uint64_t start_us = fc_world_now_us(scene.world), stride_us = SECOND_US / 20;
    scene.lied_request = 0;
    scene.publisher_avoids_reader = true;
    publish(PUBLISHER, first_key, LARGE, 20);
    fc_world_run(scene.world, 2 * stride_us);
    assert_int_not_equal(scene.lied_request, 0);

    /* The publisher's offer arrives late. */
    const struct fc_wire offer = {
        .kind = FC_WIRE_RECORD,
        .record = {.tag = fc_spread_plumtree.offer_tag, .record = fc_buf_span(&scene.lied_head)}};
    struct fc_buf bytes = {};
    scene.publisher_avoids_reader = false;
    assert_int_equal(fc_wire_encode(&offer, &bytes), FC_OK);
    fc_world_inject(scene.world, PUBLISHER, READER, fc_buf_span(&bytes));
    fc_buf_finish(&bytes);

    for (uint32_t i = 0; i < 2000 && !is_current(READER, PUBLISHER); i++) {
        if (scene.lie != SILENT)
            send_lie(i == 0);
        fc_world_run(scene.world, stride_us);
    }
    return fc_world_now_us(scene.world) - start_us;
}

static void check_delays(enum lie lie)
{
    /* Rubbish earns time for the feed's signed size, which is 100 kB and then 200 kB. */
    const uint64_t earned_us = lie == SENDS_RUBBISH ? SECOND_US * 8 / 10 : 0;
    const uint64_t slack_us = SECOND_US * 3 / 10;
    begin(3, 0);
    scene.lie = lie;
    assert_in_range(delay_us(0), FC_STALL_US, FC_STALL_US + earned_us + slack_us);
    assert_in_range(delay_us(LARGE), FC_STALL_SUSPECT_US,
                    FC_STALL_SUSPECT_US + 2 * earned_us + slack_us);
}

static void a_silent_peer_costs_five_seconds_and_then_half_a_second(void **state)
{
    (void)state;
    check_delays(SILENT);
}

static void dripping_gains_nothing(void **state)
{
    (void)state;
    check_delays(DRIPS);
}

static void rubbish_earns_time_only_for_the_signed_size(void **state)
{
    (void)state;
    check_delays(SENDS_RUBBISH);
}

/* Each provider has 256 kbit/s and needs 16 s, and together they have more than the hub's first
 * budget. */
static void many_slow_publishers_get_through_at_once(void **state)
{
    (void)state;
    const uint32_t nodes = 16;
    begin(nodes, 256000);
    for (uint32_t i = 1; i < nodes; i++)
        publish(i, 0, 5 * LARGE, DOCUMENT_BYTES);
    fc_world_run(scene.world, UINT64_C(20) * SECOND_US);
    for (uint32_t i = 1; i < nodes; i++)
        assert_true(is_current(PUBLISHER, i));
}

static void one_document_may_take_longer_than_the_timeout(void **state)
{
    (void)state;
    static uint8_t document[600000]; /* 19 s at 256 kbit/s */
    const struct fc_world_op op = {"urn:large", (const char *)document, sizeof document};
    begin(2, 256000);
    fc_world_random_content(&scene.rng, document, sizeof document);
    assert_int_equal(fc_world_publish(scene.world, PUBLISHER, PUBLISHER, &op, 1), FC_OK);
    assert_true(fc_world_converge(scene.world, UINT64_C(60) * SECOND_US));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_teardown(name, finish)
    const struct CMUnitTest tests[] = {
        TEST(a_large_version_arrives_once_and_compressed),
        TEST(a_version_at_the_threshold_is_still_pushed),
        TEST(versions_in_quick_succession_keep_their_heads),
        TEST(a_version_that_was_overwritten_is_not_fetched),
        TEST(a_change_during_the_transfer_is_caught_up),
        TEST(a_document_that_was_taken_down_is_not_served_from_the_cache),
        TEST(peers_take_turns_and_keep_their_links_while_they_wait),
        TEST(a_cancellation_does_not_pass_the_turn_on),
        TEST(a_waiting_peer_gets_empty_blocks),
        TEST(a_silent_peer_costs_five_seconds_and_then_half_a_second),
        TEST(dripping_gains_nothing),
        TEST(rubbish_earns_time_only_for_the_signed_size),
        TEST(many_slow_publishers_get_through_at_once),
        TEST(one_document_may_take_longer_than_the_timeout),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
