/* Charters, where the two ends of a new link know different ones. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/support/peers_case.h"

enum { VERSIONS = 3 };

static struct fc_hash charters[VERSIONS + 1]; /* by version */

/* The next charter carries certificates over, but not that of peer 1. */
static void rotate(uint64_t version)
{
    const struct fc_hash carried[] = {all.self.certificate_hash, all.peers[0].certificate_hash};
    fc_test_rotate(&all.fed, version % 2 ? "odd" : "even", 1, carried, 2);
    assert_int_equal(fc_test_add(&all.node.store, &all.fed.charter_record), FC_OK);
    assert_int_equal(fc_test_add(&all.node.store, &all.fed.carry_record), FC_OK);
    charters[version] = all.fed.charter_hash;
}

static int begin(void **state)
{
    (void)state;
    core_peers_init(&all, 2, (struct fc_core_config){});
    charters[1] = all.fed.charter_hash;
    for (uint64_t version = 2; version <= VERSIONS; version++)
        rotate(version);
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    return 0;
}

/* Peer 0 says hello, and that this charter is in force there. */
static void greet(uint64_t version, const struct fc_hash *charter)
{
    struct fc_wire hello = core_node_hello(&all.fed, &all.peers[0]);
    hello.hello.charter_version = version;
    hello.hello.charter = *charter;
    core_node_link_up(&all.node, 1, &all.peers[0].node.pub, true);
    core_peers_hear(&all, 0, &hello);
}

/* The charters that the last step sent, which must end with the one in force. */
static uint64_t first_sent(void)
{
    uint64_t first = 0, next = 0;
    for (size_t i = 0; i < all.node.effects.count; i++) {
        const struct fc_effect *effect = &all.node.effects.list[i];
        struct fc_wire message;
        struct fc_unpack at;
        struct fc_record record;
        struct fc_charter charter;
        if (effect->kind != FC_EFFECT_SEND || fc_wire_decode(effect->bytes, &message) != FC_OK ||
            message.kind != FC_WIRE_CHARTERS)
            continue;
        fc_wire_items(&at, &message.charters.records);
        assert_int_equal(fc_record_parse(fc_wire_get_record(&at), &record), FC_OK);
        assert_int_equal(fc_charter_parse(&record, &charter), FC_OK);
        assert_true(next == 0 || charter.version == next);
        assert_int_equal(message.charters.records.count, charter.version == 1 ? 1 : 2);
        assert_int_equal(message.charters.last, charter.version == VERSIONS);
        first = first ? first : charter.version;
        next = charter.version + 1;
    }
    assert_true(first == 0 || next == VERSIONS + 1);
    return first;
}

static void those_the_other_cannot_have_are_sent(void **state)
{
    const struct fc_hash none = {{0}}, other = {{7}};
    const struct {
        uint64_t version;
        const struct fc_hash *charter;
        uint64_t first;
    } cases[] = {
        {0, &none, 1},                                              /* a newcomer */
        {1, &charters[1], 2}, {2, &charters[2], 3}, {2, &other, 2}, /* a rival's */
        {3, &other, 3},       {9, &other, 3}, /* it is ahead, or says so: it may lack this one */
        {3, &charters[3], 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        begin(state);
        greet(cases[i].version, cases[i].charter);
        assert_int_equal(first_sent(), cases[i].first);
        enum fc_session_state expected = cases[i].first ? FC_SESSION_CHARTERS : FC_SESSION_OPEN;
        assert_int_equal(core_peers_session(&all, 0)->state, expected);
        peers_teardown(state);
    }
}

static void it_opens_when_both_are_through(void **state)
{
    (void)state;
    const struct fc_hash other = {{7}};
    struct fc_wire some = {.kind = FC_WIRE_CHARTERS}, last = {.kind = FC_WIRE_CHARTERS};
    last.charters.last = true;
    greet(2, &other);
    core_peers_hear(&all, 0, &some);
    assert_int_equal(core_peers_session(&all, 0)->state, FC_SESSION_CHARTERS);
    core_peers_hear(&all, 0, &last);
    assert_int_equal(core_peers_session(&all, 0)->state, FC_SESSION_OPEN);
    core_peers_hear(&all, 0, &last); /* once more, out of place */
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_PROTOCOL));
}

static void a_charter_that_is_none_costs_the_link(void **state)
{
    (void)state;
    const struct fc_hash other = {{7}};
    struct fc_buf list = {};
    fc_pack_bin(&list, fc_span_str("x"));
    struct fc_wire garbage = {.kind = FC_WIRE_CHARTERS,
                              .charters = {.records = {1, fc_buf_span(&list)}}};
    greet(2, &other);
    core_peers_hear(&all, 0, &garbage);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
    fc_buf_finish(&list);
}

/* What a new charter does not carry over is over: the link goes with the membership. */
static void who_is_not_carried_over_is_shown_out(void **state)
{
    (void)state;
    core_peers_finish(&all);
    core_peers_init(&all, 2, (struct fc_core_config){});
    core_peers_open(&all, 0);
    core_peers_open(&all, 1);
    rotate(2);
    assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}), FC_OK);
    assert_true(core_peers_left(&all, 1, FC_GOODBYE_MEMBER));
    assert_non_null(core_peers_session(&all, 0));
    assert_false(fc_core_admits(all.node.core, &all.peers[1].node.pub));
    assert_true(fc_core_admits(all.node.core, &all.peers[0].node.pub));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(those_the_other_cannot_have_are_sent),
        TEST(it_opens_when_both_are_through),
        TEST(a_charter_that_is_none_costs_the_link),
        TEST(who_is_not_carried_over_is_shown_out),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
