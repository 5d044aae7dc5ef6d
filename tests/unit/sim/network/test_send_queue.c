/* The links of full nodes block as those of net/transport do, so that a simulated hub drops the
 * requests that a real one drops. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "net/wire/wire.h"
#include "tests/support/world.h"

enum { HUB, ASKER, FEEDS = 128, QUEUE_MAX = 64, SECOND_US = 1000000, LATENCY_US = 200000 };

static uint32_t blocks_sent;

static void count_block(void *ctx, uint32_t from, uint32_t to, struct fc_span bytes)
{
    struct fc_wire message;
    (void)ctx, (void)to;
    if (from == HUB && fc_wire_decode(bytes, &message) == FC_OK && message.kind == FC_WIRE_BLOCK)
        blocks_sent++;
}

static struct fc_world *connect_two_nodes(uint64_t hub_up_bps, uint64_t asker_down_bps)
{
    const struct fc_world_member members[] = {
        [HUB] = {.name = "hub", .country = "DE", .entries = 1, .entry_bytes = 2000},
        [ASKER] = {.name = "asker", .country = "FR", .dials_only = true}};
    const struct fc_world_config config = {
        .seed = 1, .links.latency_same_us = LATENCY_US, .observer.sent = count_block};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    fc_world_seed(world, members, 2, 2);
    fc_network_set_access(fc_world_network(world), HUB,
                          &(struct fc_network_access){.up_bps = hub_up_bps});
    fc_network_set_access(fc_world_network(world), ASKER,
                          &(struct fc_network_access){.down_bps = asker_down_bps});
    fc_world_start(world, HUB);
    fc_world_start(world, ASKER);
    fc_world_run(world, 10 * SECOND_US);
    blocks_sent = 0;
    return world;
}

/* Asks for FEEDS transfers, one every `gap_us`, and returns how many the hub answers. */
static uint32_t count_answers(struct fc_world *world, uint64_t gap_us)
{
    for (uint64_t id = 1; id <= FEEDS; id++) {
        const struct fc_wire request = {
            .kind = FC_WIRE_FEED,
            .feed = {.id = id, .participant = fc_world_participant(world, HUB), .credit = 1}};
        struct fc_buf bytes = {};
        assert_int_equal(fc_wire_encode(&request, &bytes), FC_OK);
        fc_world_inject(world, ASKER, HUB, fc_buf_span(&bytes));
        fc_buf_finish(&bytes);
        fc_world_run(world, gap_us);
    }
    fc_world_run(world, 5 * SECOND_US);
    fc_world_destroy(world);
    return blocks_sent;
}

/* More than the queue holds are answered, because the hub keeps some until the link is writable. */
static void a_peer_that_asks_for_too_much_at_once_loses_requests(void **state)
{
    (void)state;
    assert_in_range(count_answers(connect_two_nodes(100000000, 0), 0), QUEUE_MAX + 2, FEEDS - 1);
    assert_in_range(count_answers(connect_two_nodes(0, 50000000), 0), QUEUE_MAX + 2, FEEDS - 1);
}

static void messages_in_flight_block_nothing(void **state)
{
    (void)state;
    assert_int_equal(count_answers(connect_two_nodes(0, 0), 0), FEEDS);
    /* Each block leaves before the next request comes, and all are in flight together. */
    assert_int_equal(count_answers(connect_two_nodes(100000000, 50000000), 1000), FEEDS);
}

static void large_messages_block_a_link_sooner_and_none_overtakes_them(void **state)
{
    (void)state;
    struct fc_world *world = connect_two_nodes(100000000, 0);
    struct fc_network *network = fc_world_network(world);
    const uint32_t link = fc_network_link(network, HUB, ASKER), bytes = 3 * 1024 * 1024;
    assert_int_equal(fc_network_post(network, HUB, link, 0, bytes), FC_OK);
    assert_int_equal(fc_network_post(network, HUB, link, 0, bytes), FC_OK);
    assert_int_equal(fc_network_post(network, HUB, link, 0, bytes), FC_E_AGAIN);
    assert_int_equal(fc_network_post(network, HUB, link, 0, 1), FC_E_AGAIN);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_peer_that_asks_for_too_much_at_once_loses_requests),
        cmocka_unit_test(messages_in_flight_block_nothing),
        cmocka_unit_test(large_messages_block_a_link_sooner_and_none_overtakes_them),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
