/* The line model against closed-form times. Every link has a latency of 10 ms. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/network/network.h"

enum { MS = 1000, LATENCY = 10 * MS, NODES = 12, NEWS_MAX = 512, MBIT = 1000000 };
enum { MEGABIT_BYTES = 125000, CHEAP = 1000 }; /* tags from CHEAP on need no verification */

struct scene {
    struct fc_network *network;
    uint32_t links[NODES]; /* between node 0 and each other node */
    uint64_t start_us;
    uint64_t tags[NEWS_MAX], after_us[NEWS_MAX];
    uint32_t count, count_at_close;
};

static void happen(void *ctx, const struct fc_network_news *news)
{
    struct scene *scene = ctx;
    if (news->kind == FC_NEWS_UP && news->node == 0)
        scene->links[news->peer] = news->link;
    if (news->kind == FC_NEWS_DOWN)
        scene->count_at_close = scene->count;
    if (news->kind != FC_NEWS_MESSAGE)
        return;
    assert_true(scene->count < NEWS_MAX);
    scene->tags[scene->count] = news->tag;
    scene->after_us[scene->count++] = fc_network_now_us(scene->network) - scene->start_us;
}

static bool needs_verifying(void *ctx, uint32_t node, uint64_t tag, struct fc_span bytes)
{
    (void)ctx, (void)node, (void)bytes;
    return tag < CHEAP;
}

/* A star: every other node dials node 0. */
static void begin(struct scene *scene, struct fc_network_config config,
                  struct fc_network_access centre, struct fc_network_access leaf)
{
    *scene = (struct scene){.start_us = 10000 * MS};
    config.ctx = scene;
    config.happen = happen;
    config.needs_verifying = needs_verifying;
    config.node_count = NODES;
    assert_int_equal(fc_network_create(&config, &scene->network), FC_OK);
    for (uint32_t i = 0; i < NODES; i++) {
        fc_network_set_access(scene->network, i, i == 0 ? &centre : &leaf);
        fc_network_up(scene->network, i);
    }
    for (uint32_t i = 1; i < NODES; i++)
        fc_network_dial(scene->network, i, 0);
    fc_network_run(scene->network, scene->start_us);
}

static void send_in(struct scene *scene, uint32_t from, uint64_t tag, uint32_t bytes)
{
    assert_int_equal(fc_network_post(scene->network, from, scene->links[from], tag, bytes), FC_OK);
}

static void end(struct scene *scene)
{
    fc_network_run(scene->network, UINT64_MAX / 2000);
    fc_network_destroy(scene->network);
}

static const struct fc_network_config plain = {};
static const struct fc_network_access unlimited = {};

static void the_slower_of_uplink_and_downlink_decides(void **state)
{
    (void)state;
    static const struct {
        uint32_t up_mbit, down_mbit;
        uint64_t each_us;
    } cases[] = {{10, 100, 100 * MS},
                 {100, 10, 100 * MS},
                 {50, 50, 20 * MS},
                 {0, 8, 125 * MS},
                 {8, 0, 125 * MS}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct scene scene;
        begin(&scene, plain,
              (struct fc_network_access){.down_bps = (uint64_t)cases[i].down_mbit * MBIT},
              (struct fc_network_access){.up_bps = (uint64_t)cases[i].up_mbit * MBIT});
        for (uint64_t tag = 0; tag < 5; tag++)
            send_in(&scene, 1, tag, MEGABIT_BYTES);
        end(&scene);
        assert_int_equal(scene.count, 5);
        for (uint32_t k = 0; k < 5; k++)
            assert_int_equal(scene.after_us[k], LATENCY + (k + 1) * cases[i].each_us);
    }
}

/* Senders of 10 Mbit/s need 100 ms each, and a downlink of 50 Mbit/s 20 ms for each. */
static void senders_share_a_downlink(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, plain, (struct fc_network_access){.down_bps = UINT64_C(50) * MBIT},
          (struct fc_network_access){.up_bps = UINT64_C(10) * MBIT});
    for (uint32_t from = 1; from <= 10; from++)
        send_in(&scene, from, from, MEGABIT_BYTES);
    end(&scene);
    assert_int_equal(scene.count, 10);
    for (uint32_t k = 1; k <= 10; k++)
        assert_int_equal(scene.after_us[k - 1], LATENCY + (k < 5 ? 5 : k) * 20 * MS);
}

static void a_gibibyte_takes_its_time_at_an_odd_rate(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, plain, unlimited, (struct fc_network_access){.up_bps = 1500});
    send_in(&scene, 1, 0, 1u << 30);
    end(&scene);
    assert_int_equal(scene.after_us[0], LATENCY + ((UINT64_C(8000000) << 30) + 1499) / 1500);
}

static void a_node_verifies_one_message_at_a_time(void **state)
{
    (void)state;
    static const uint64_t tags[] = {CHEAP, 1, 2, CHEAP + 1, 3}, done_ms[] = {0, 7, 14, 14, 21};
    struct scene scene;
    begin(&scene, plain, (struct fc_network_access){.verify_us = 7000}, unlimited);
    for (uint32_t i = 0; i < 5; i++)
        send_in(&scene, 1 + i, tags[i], 100);
    end(&scene);
    assert_int_equal(scene.count, 5);
    for (uint32_t i = 0; i < 5; i++) {
        assert_int_equal(scene.tags[i], tags[i]);
        assert_int_equal(scene.after_us[i], LATENCY + done_ms[i] * MS);
    }
}

static void order_survives_jitter_queues_and_a_close(void **state)
{
    (void)state;
    for (enum fc_jitter_kind kind = FC_JITTER_UNIFORM; kind <= FC_JITTER_PARETO; kind++) {
        struct scene scene;
        begin(&scene, (struct fc_network_config){.jitter_us = 30000, .jitter_kind = kind},
              (struct fc_network_access){.down_bps = UINT64_C(5) * MBIT, .verify_us = 9000},
              (struct fc_network_access){.up_bps = UINT64_C(20) * MBIT});
        for (uint32_t i = 0; i < 300; i++)
            send_in(&scene, 1, i, i % 7 == 0 ? 30000 : 20);
        fc_network_close(scene.network, 1, scene.links[1]);
        end(&scene);
        assert_int_equal(scene.count_at_close, 300);
        for (uint32_t i = 0; i < 300; i++)
            assert_int_equal(scene.tags[i], i);
    }
}

static void a_crash_loses_what_waits_for_verification(void **state)
{
    (void)state;
    struct scene scene;
    struct fc_network_stats stats;
    begin(&scene, plain, (struct fc_network_access){.verify_us = 10000}, unlimited);
    for (uint32_t i = 0; i < 5; i++)
        send_in(&scene, 1, i, 100);
    fc_network_run(scene.network, scene.start_us + LATENCY + 25000);
    fc_network_down(scene.network, 0);
    fc_network_up(scene.network, 0);
    fc_network_run(scene.network, 2 * scene.start_us);
    fc_network_get_stats(scene.network, &stats);
    end(&scene);
    assert_int_equal(scene.count, 2);
    assert_int_equal(stats.dropped, 3);
    assert_int_equal(stats.links, 0);
}

static void each_link_draws_its_bandwidth_from_the_range(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene,
          (struct fc_network_config){.bandwidth_bps = UINT64_C(10) * MBIT,
                                     .bandwidth_bps_max = UINT64_C(20) * MBIT},
          unlimited, unlimited);
    for (uint32_t from = 1; from < NODES; from++)
        send_in(&scene, from, from, MEGABIT_BYTES);
    end(&scene);
    assert_int_equal(scene.count, NODES - 1);
    assert_in_range(scene.after_us[0] - LATENCY, 50 * MS, 65 * MS);
    assert_in_range(scene.after_us[NODES - 2] - LATENCY, 75 * MS, 100 * MS);
}

static void a_node_that_only_dials_out_cannot_be_dialled(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, plain, unlimited, (struct fc_network_access){.dials_only = true});
    fc_network_dial(scene.network, 1, 2);
    fc_network_run(scene.network, 2 * scene.start_us);
    assert_int_not_equal(fc_network_link(scene.network, 1, 0), 0);
    assert_int_equal(fc_network_link(scene.network, 1, 2), 0);
    end(&scene);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_slower_of_uplink_and_downlink_decides),
        cmocka_unit_test(senders_share_a_downlink),
        cmocka_unit_test(a_gibibyte_takes_its_time_at_an_odd_rate),
        cmocka_unit_test(a_node_verifies_one_message_at_a_time),
        cmocka_unit_test(order_survives_jitter_queues_and_a_close),
        cmocka_unit_test(a_crash_loses_what_waits_for_verification),
        cmocka_unit_test(each_link_draws_its_bandwidth_from_the_range),
        cmocka_unit_test(a_node_that_only_dials_out_cannot_be_dialled),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
