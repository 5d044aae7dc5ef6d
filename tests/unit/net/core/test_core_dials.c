/* When a node dials whom its view wants, and whom it leaves alone. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tests/support/core_node.h"

enum { SECOND_US = 1000000 };

struct scene {
    struct fc_test_federation fed;
    struct fc_test_party self, peer;
    struct fc_bootstrap bootstrap;
    struct core_node node;
};

static void begin(struct scene *scene)
{
    memset(scene, 0, sizeof *scene);
    fc_test_federation_init(&scene->fed, "dials", 1);
    fc_test_party_init(&scene->self, &scene->fed, "one");
    fc_test_party_init(&scene->peer, &scene->fed, "another");
    scene->bootstrap =
        (struct fc_bootstrap){scene->peer.node.pub, fc_span_str("tcp://192.0.2.1:7400")};
    core_node_init(&scene->node, &scene->fed, &scene->self,
                   (struct fc_core_config){.bootstrap = &scene->bootstrap, .bootstrap_count = 1});
}

static void end(struct scene *scene)
{
    core_node_finish(&scene->node);
    fc_test_party_finish(&scene->self);
    fc_test_party_finish(&scene->peer);
    fc_test_federation_finish(&scene->fed);
}

/* Steps at each deadline until the node dials. Returns how long that took. */
static uint64_t until_dial_us(struct scene *scene)
{
    uint64_t begun_us = scene->node.now_us;
    const struct fc_effect *dial;
    core_node_tick(&scene->node);
    while ((dial = core_node_effect(&scene->node, FC_EFFECT_DIAL)) == nullptr) {
        uint64_t next_us = fc_core_deadline_us(scene->node.core);
        assert_int_not_equal(next_us, UINT64_MAX);
        scene->node.now_us = next_us > scene->node.now_us ? next_us : scene->node.now_us + 1;
        assert_true(scene->node.now_us - begun_us < 3600 * (uint64_t)SECOND_US);
        core_node_tick(&scene->node);
    }
    assert_true(fc_key_eq(&dial->key, &scene->bootstrap.key));
    assert_true(fc_span_eq(dial->bytes, scene->bootstrap.endpoint));
    return scene->node.now_us - begun_us;
}

static void expect_near(uint64_t waited_us, uint64_t expected_s)
{
    assert_in_range(waited_us, expected_s * SECOND_US * 3 / 4, expected_s * SECOND_US * 5 / 4 + 1);
}

static void dial_failed(struct scene *scene)
{
    struct fc_event event = {.kind = FC_EVENT_DIAL_FAILED, .key = scene->bootstrap.key};
    assert_int_equal(core_node_step(&scene->node, event), FC_OK);
}

static void failed_dials_come_less_and_less_often(void **state)
{
    (void)state;
    struct scene scene;
    static const uint64_t waits_s[] = {1, 2, 4, 8, 16, 32, 60, 60, 60};
    begin(&scene);
    assert_int_equal(until_dial_us(&scene), 0);
    for (size_t i = 0; i < sizeof waits_s / sizeof *waits_s; i++) {
        dial_failed(&scene);
        expect_near(until_dial_us(&scene), waits_s[i]);
    }
    end(&scene);
}

/* Whoever carries dials out may lose one: the peer must not be lost with it. */
static void a_dial_without_an_end_is_given_up(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene);
    until_dial_us(&scene);
    scene.node.now_us++;
    assert_in_range(until_dial_us(&scene), 30 * SECOND_US, 32 * SECOND_US);
    end(&scene);
}

/* Brings a link up and down; it was open for so long. */
static void lose_link(struct scene *scene, fc_link link, uint64_t after_us)
{
    struct fc_wire hello = core_node_hello(&scene->fed, &scene->peer);
    hello.hello.certificate = fc_buf_span(&scene->peer.certificate_record);
    core_node_link_up(&scene->node, link, &scene->bootstrap.key, false);
    core_node_hear(&scene->node, link, &hello);
    scene->node.now_us += after_us;
    struct fc_event event = {.kind = FC_EVENT_LINK_DOWN, .link = link};
    assert_int_equal(core_node_step(&scene->node, event), FC_OK);
}

static void a_link_that_held_makes_up_for_failures(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene);
    until_dial_us(&scene);
    for (int i = 0; i < 4; i++) {
        dial_failed(&scene);
        until_dial_us(&scene);
    }
    lose_link(&scene, 1, SECOND_US); /* that is one failure more */
    expect_near(until_dial_us(&scene), 16);
    lose_link(&scene, 2, 31 * SECOND_US);
    expect_near(until_dial_us(&scene), 1);
    end(&scene);
}

static void who_lies_is_avoided_longer_each_time(void **state)
{
    (void)state;
    struct scene scene;
    struct fc_wire goodbye;
    begin(&scene);
    until_dial_us(&scene);
    for (fc_link i = 0; i < 3; i++) {
        core_node_link_up(&scene.node, 2 * i + 1, &scene.bootstrap.key, false);
        struct fc_event garbage = {
            .kind = FC_EVENT_MESSAGE, .link = 2 * i + 1, .bytes = fc_span_str("\xff")};
        assert_int_equal(core_node_step(&scene.node, garbage), FC_OK);
        assert_non_null(core_node_effect(&scene.node, FC_EFFECT_CLOSE));
        core_node_link_up(&scene.node, 2 * i + 2, &scene.bootstrap.key, true);
        assert_true(core_node_sent(&scene.node, FC_WIRE_GOODBYE, &goodbye));
        assert_int_equal(goodbye.goodbye.code, FC_GOODBYE_AVOIDED);
        uint64_t avoided_us = 60 * (uint64_t)SECOND_US << i;
        assert_in_range(until_dial_us(&scene), avoided_us, avoided_us + 5 * SECOND_US);
    }
    end(&scene);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(failed_dials_come_less_and_less_often),
        cmocka_unit_test(a_dial_without_an_end_is_given_up),
        cmocka_unit_test(a_link_that_held_makes_up_for_failures),
        cmocka_unit_test(who_lies_is_avoided_longer_each_time),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
