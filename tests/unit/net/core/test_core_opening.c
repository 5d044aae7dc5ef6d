/* How a session opens, or does not: docs/reference/protocol.md, section 12. */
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
    struct fc_bootstrap bootstrap; /* the peer: whom a node admits before it holds certificates */
    struct core_node node;
};

/* `lower`: the node's key is the lower of the two. */
static void begin(struct scene *scene, bool lower)
{
    memset(scene, 0, sizeof *scene);
    fc_test_federation_init(&scene->fed, "opening", 1);
    fc_test_party_init(&scene->self, &scene->fed, "one");
    fc_test_party_init(&scene->peer, &scene->fed, "another");
    if ((fc_key_cmp(&scene->self.node.pub, &scene->peer.node.pub) < 0) != lower) {
        struct fc_test_box box = scene->self.node;
        scene->self.node = scene->peer.node;
        scene->peer.node = box;
        scene->peer.certificate.node_key = box.pub;
        fc_test_certify(&scene->peer, &scene->fed);
    }
    scene->bootstrap.key = scene->peer.node.pub;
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

static void expect_goodbye(const struct core_node *node, fc_link link, enum fc_goodbye code)
{
    struct fc_wire goodbye;
    const struct fc_effect *closed = core_node_effect(node, FC_EFFECT_CLOSE);
    assert_true(core_node_sent(node, FC_WIRE_GOODBYE, &goodbye));
    assert_int_equal(goodbye.goodbye.code, code);
    assert_non_null(closed);
    assert_int_equal(closed->link, link);
}

static enum fc_peer_state state_of(const struct core_node *node)
{
    struct fc_peer_info info;
    assert_int_equal(fc_core_peer_count(node->core), 1);
    fc_core_peer_at(node->core, 0, &info);
    return info.state;
}

static void who_dialled_speaks_first(void **state)
{
    (void)state;
    struct fc_wire said;
    for (int inbound = 0; inbound < 2; inbound++) {
        struct scene scene;
        begin(&scene, true);
        struct fc_wire hello = core_node_hello(&scene.fed, &scene.peer);
        hello.hello.certificate = fc_buf_span(&scene.peer.certificate_record);
        core_node_link_up(&scene.node, 1, &scene.peer.node.pub, inbound);
        assert_int_equal(core_node_sent(&scene.node, FC_WIRE_HELLO, &said), !inbound);
        core_node_hear(&scene.node, 1, &hello);
        assert_int_equal(core_node_sent(&scene.node, FC_WIRE_HELLO, &said), inbound);
        assert_int_equal(state_of(&scene.node), FC_PEER_OPEN);
        end(&scene);
    }
}

static void a_hello_that_does_not_fit_ends_it(void **state)
{
    (void)state;
    for (int i = 0; i < 5; i++) {
        struct scene scene;
        begin(&scene, true);
        struct fc_wire hello = core_node_hello(&scene.fed, &scene.peer);
        const enum fc_goodbye codes[] = {FC_GOODBYE_PROTOCOL, FC_GOODBYE_PROTOCOL,
                                         FC_GOODBYE_FEDERATION, FC_GOODBYE_KEY,
                                         FC_GOODBYE_PROTOCOL};
        if (i == 0)
            hello.hello.version_min = hello.hello.version_max = FC_WIRE_VERSION + 1;
        if (i == 1)
            hello.hello.version_min = hello.hello.version_max = FC_WIRE_VERSION - 1;
        if (i == 2)
            hello.hello.federation.b[0] ^= 1;
        if (i == 3)
            hello.hello.node_key = scene.self.node.pub;
        core_node_link_up(&scene.node, 7, &scene.peer.node.pub, true);
        core_node_hear(&scene.node, 7, &hello);
        if (i == 4) /* nothing is wrong with it but that it comes twice */
            core_node_hear(&scene.node, 7, &hello);
        expect_goodbye(&scene.node, 7, codes[i]);
        end(&scene);
    }
}

static bool has_logged(const struct core_node *node, const char *text)
{
    for (size_t i = 0; i < node->effects.count; i++)
        if (node->effects.list[i].kind == FC_EFFECT_LOG &&
            fc_span_contains(node->effects.list[i].bytes, text))
            return true;
    return false;
}

static void an_older_version_is_refused_with_the_remedy(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, true);
    struct fc_wire hello = core_node_hello(&scene.fed, &scene.peer);
    hello.hello.version_min = 1;
    hello.hello.version_max = 2;
    core_node_link_up(&scene.node, 7, &scene.peer.node.pub, true);
    core_node_hear(&scene.node, 7, &hello);
    assert_true(has_logged(&scene.node, "upgrade fedcat"));
    expect_goodbye(&scene.node, 7, FC_GOODBYE_PROTOCOL);

    /* A peer that is dialled refuses first, in its own words. */
    const struct fc_wire refusal = {.kind = FC_WIRE_GOODBYE,
                                    .goodbye = {FC_GOODBYE_PROTOCOL, fc_span_str("no")}};
    core_node_link_up(&scene.node, 8, &scene.peer.node.pub, false);
    core_node_hear(&scene.node, 8, &refusal);
    assert_true(has_logged(&scene.node, "upgrade fedcat"));
    end(&scene);
}

static void nothing_is_answered_before_it_is_open(void **state)
{
    (void)state;
    struct scene scene;
    struct fc_wire sync = {.kind = FC_WIRE_SYNC, .sync = {.epoch = 1}}, page;
    begin(&scene, true);
    core_node_link_up(&scene.node, 1, &scene.peer.node.pub, true);
    core_node_hear(&scene.node, 1, &sync);
    assert_false(core_node_sent(&scene.node, FC_WIRE_PAGE, &page));
    expect_goodbye(&scene.node, 1, FC_GOODBYE_PROTOCOL);
    end(&scene);
}

static void strangers_are_shown_out(void **state)
{
    (void)state;
    struct scene scene;
    struct fc_key stranger = fc_test_box("stranger", 0).pub;
    begin(&scene, true);
    core_node_link_up(&scene.node, 1, &stranger, true);
    expect_goodbye(&scene.node, 1, FC_GOODBYE_MEMBER);
    assert_false(fc_core_admits(scene.node.core, &stranger));
    assert_true(fc_core_admits(scene.node.core, &scene.peer.node.pub));
    end(&scene);
}

/* Both ends must come to the same answer, or no link is left: the one stays that the lower key
 * dialled, whichever came first. */
static void of_two_links_one_stays(void **state)
{
    (void)state;
    for (int i = 0; i < 8; i++) {
        bool lower = i & 1, first_inbound = i & 2, second_inbound = i & 4;
        struct scene scene;
        begin(&scene, lower);
        core_node_link_up(&scene.node, 1, &scene.peer.node.pub, first_inbound);
        core_node_link_up(&scene.node, 2, &scene.peer.node.pub, second_inbound);
        bool second_stays = first_inbound == second_inbound || second_inbound != lower;
        expect_goodbye(&scene.node, second_stays ? 1 : 2, FC_GOODBYE_DUPLICATE);
        assert_int_equal(fc_core_peer_count(scene.node.core), 1);
        end(&scene);
    }
}

static void a_hello_must_come_in_time(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, true);
    uint64_t begun_us = scene.node.now_us;
    core_node_link_up(&scene.node, 1, &scene.peer.node.pub, true);
    for (int i = 0; i < 100 && fc_core_peer_count(scene.node.core) == 1 &&
                    !core_node_effect(&scene.node, FC_EFFECT_CLOSE);
         i++) {
        uint64_t next_us = fc_core_deadline_us(scene.node.core);
        assert_true(next_us > scene.node.now_us || i == 0);
        scene.node.now_us = next_us;
        core_node_tick(&scene.node);
    }
    assert_int_equal(scene.node.now_us, begun_us + 10 * SECOND_US);
    expect_goodbye(&scene.node, 1, FC_GOODBYE_SILENT);
    end(&scene);
}

/* A newcomer holds no charter: it is brought the one in force before anything else. */
static void charters_come_first(void **state)
{
    (void)state;
    struct scene scene;
    struct fc_wire said;
    begin(&scene, true);
    struct fc_wire hello = core_node_hello(&scene.fed, &scene.peer);
    hello.hello.certificate = fc_buf_span(&scene.peer.certificate_record);
    hello.hello.charter_version = 0;
    hello.hello.charter = (struct fc_hash){{0}};
    core_node_link_up(&scene.node, 1, &scene.peer.node.pub, true);
    core_node_hear(&scene.node, 1, &hello);
    assert_true(core_node_sent(&scene.node, FC_WIRE_CHARTERS, &said));
    assert_true(said.charters.last);
    assert_int_equal(said.charters.records.count, 1);
    assert_int_equal(state_of(&scene.node), FC_PEER_CHARTERS);
    struct fc_wire none = {.kind = FC_WIRE_CHARTERS, .charters = {.last = true}};
    core_node_hear(&scene.node, 1, &none);
    assert_int_equal(state_of(&scene.node), FC_PEER_OPEN);
    end(&scene);
}

static void links_have_a_bound(void **state)
{
    (void)state;
    struct scene scene;
    static struct fc_bootstrap peers[FC_LINKS_MAX + 1];
    begin(&scene, true);
    core_node_finish(&scene.node);
    for (unsigned i = 0; i <= FC_LINKS_MAX; i++)
        fc_test_seed("crowd", i, peers[i].key.b);
    core_node_init(
        &scene.node, &scene.fed, &scene.self,
        (struct fc_core_config){.bootstrap = peers, .bootstrap_count = FC_LINKS_MAX + 1});
    for (fc_link i = 0; i < FC_LINKS_MAX; i++) {
        core_node_link_up(&scene.node, i + 1, &peers[i].key, true);
        assert_null(core_node_effect(&scene.node, FC_EFFECT_CLOSE));
    }
    core_node_link_up(&scene.node, FC_LINKS_MAX + 1, &peers[FC_LINKS_MAX].key, true);
    expect_goodbye(&scene.node, FC_LINKS_MAX + 1, FC_GOODBYE_BUSY);
    end(&scene);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_dialled_speaks_first),
        cmocka_unit_test(an_older_version_is_refused_with_the_remedy),
        cmocka_unit_test(a_hello_that_does_not_fit_ends_it),
        cmocka_unit_test(nothing_is_answered_before_it_is_open),
        cmocka_unit_test(strangers_are_shown_out),
        cmocka_unit_test(of_two_links_one_stays),
        cmocka_unit_test(a_hello_must_come_in_time),
        cmocka_unit_test(charters_come_first),
        cmocka_unit_test(links_have_a_bound),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
