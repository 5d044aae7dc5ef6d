#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/want.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    (void)state;
    core_peers_init(&all, 2, (struct fc_core_config){});
    core_peers_open(&all, 0);
    core_peers_open(&all, 1);
    return 0;
}

/* Peer 0 publishes so many entries and pushes them without their contents. */
static void push_bare(uint32_t count)
{
    struct core_peers_hold hold;
    struct fc_test_batch batch = {};
    static char keys[FC_TEST_BATCH_MAX][12];
    static uint32_t next;
    for (uint32_t i = 0; i < count; i++) {
        snprintf(keys[i], sizeof keys[i], "urn:%u", next++);
        fc_test_batch_put(&batch, keys[i], "{}");
    }
    assert_int_equal(fc_test_publish(core_peers_store(&all, 0), &all.peers[0], &batch, nullptr),
                     FC_OK);
    struct fc_wire message = core_peers_delta(&all, 0, &hold);
    message.delta.contents = (struct fc_wire_list){};
    core_peers_hear(&all, 0, &message);
    core_peers_hold_finish(&hold);
    fc_test_batch_finish(&batch);
}

/* The request that the last step sent; `*link` is to whom. */
static bool asked(struct fc_wire *want, fc_link *link)
{
    for (size_t i = 0; i < all.node.effects.count; i++) {
        const struct fc_effect *effect = &all.node.effects.list[i];
        if (effect->kind == FC_EFFECT_SEND && fc_wire_decode(effect->bytes, want) == FC_OK &&
            want->kind == FC_WIRE_WANT) {
            *link = effect->link;
            return true;
        }
    }
    return false;
}

/* As peer 0 would answer; `skip`: it lacks them. */
static void answer(uint32_t at, const struct fc_wire *want, bool skip)
{
    struct fc_wire message = {.kind = FC_WIRE_CONTENTS, .contents = {.id = want->want.id}};
    struct fc_buf list = {};
    struct fc_unpack in;
    fc_wire_items(&in, &want->want.wants);
    while (fc_wire_more_items(&in)) {
        struct fc_hash participant, key_hash;
        struct fc_content content;
        struct fc_buf frame = {};
        fc_wire_get_want(&in, &participant, &key_hash);
        message.contents.looked++;
        if (skip)
            continue;
        assert_int_equal(fc_replica_content_frame(core_peers_store(&all, 0)->replica, &participant,
                                                  &key_hash, &frame, &content),
                         FC_OK);
        fc_wire_put_content(&list, &participant, &content);
        message.contents.contents.count++;
        fc_buf_finish(&frame);
    }
    message.contents.contents.bytes = fc_buf_span(&list);
    core_peers_hear(&all, at, &message);
    fc_buf_finish(&list);
}

static uint64_t missing(void)
{
    struct fc_core_status status;
    fc_core_get_status(all.node.core, &status);
    return status.contents_wanted;
}

static void who_pushed_is_asked_first(void **state)
{
    (void)state;
    struct fc_wire want;
    fc_link link;
    for (int i = 0; i < 8; i++) { /* by chance it would be the other now and then */
        push_bare(1);
        assert_true(asked(&want, &link));
        assert_int_equal(link, 1);
        assert_int_equal(want.want.wants.count, 1);
        assert_int_equal(missing(), 1);
        answer(0, &want, false);
        assert_int_equal(missing(), 0);
        assert_false(asked(&want, &link));
    }
}

/* So many at once and no more, and none of them twice. */
static void requests_are_bounded_and_share_nothing(void **state)
{
    (void)state;
    uint32_t requests = 0, wanted = 0;
    push_bare(FC_WANTS_MAX * FC_WANT_MAX + 100);
    for (size_t i = 0; i < all.node.effects.count; i++) {
        const struct fc_effect *effect = &all.node.effects.list[i];
        struct fc_wire want;
        if (effect->kind != FC_EFFECT_SEND || fc_wire_decode(effect->bytes, &want) != FC_OK ||
            want.kind != FC_WIRE_WANT)
            continue;
        requests++;
        wanted += want.want.wants.count;
        assert_in_range(want.want.wants.count, 1, FC_WANT_MAX);
    }
    assert_int_equal(requests, FC_WANTS_MAX);
    assert_int_equal(wanted, FC_WANTS_MAX * FC_WANT_MAX);
}

static void an_answer_to_nothing_changes_nothing(void **state)
{
    (void)state;
    struct fc_wire want, other;
    fc_link link;
    push_bare(1);
    assert_true(asked(&want, &link));
    other = want;
    other.want.id++;
    struct fc_buf kept = {}; /* the request is gone with the next step */
    fc_buf_append(&kept, want.want.wants.bytes.data, want.want.wants.bytes.len);
    want.want.wants.bytes = other.want.wants.bytes = fc_buf_span(&kept);
    answer(0, &other, false); /* of no request */
    answer(1, &want, false);  /* of a request to somebody else */
    assert_int_equal(missing(), 1);
    assert_int_equal(core_peers_effects(&all, FC_EFFECT_CLOSE), 0);
    answer(0, &want, false);
    assert_int_equal(missing(), 0);
    fc_buf_finish(&kept);
}

/* Nobody has it: all are asked in turn, less and less often. */
static void what_nobody_has_is_asked_for_ever_more_rarely(void **state)
{
    (void)state;
    enum { PEERS = 2 };
    struct fc_wire want;
    fc_link link, before;
    push_bare(1);
    assert_true(asked(&want, &link));
    for (uint32_t i = 0; i < PEERS * (FC_WANT_DOUBLINGS_MAX + 2); i++) {
        uint32_t rounds = i / PEERS;
        uint32_t doublings = rounds < FC_WANT_DOUBLINGS_MAX ? rounds : FC_WANT_DOUBLINGS_MAX;
        uint64_t wait_us = (uint64_t)FC_WANT_BACKOFF_US << doublings;
        const struct fc_wire_contents none = {.id = want.want.id};
        struct fc_core *core = core_peers_begin(&all);
        fc_want_contents(core, core_peers_session(&all, link - 1), &none);
        fc_want_run(core); /* not yet */
        assert_int_equal(core_peers_messages(&all, FC_WIRE_WANT), 0);
        uint64_t due_us = fc_want_deadline_us(core);
        assert_in_range(due_us - core->now_us, wait_us * 3 / 4, wait_us * 5 / 4);
        core->now_us = all.node.now_us = due_us;
        fc_want_run(core);
        before = link;
        assert_true(asked(&want, &link));
        assert_true(link != before);
        core_peers_end(&all);
    }
}

static void take_down(const char *key, bool on)
{
    struct fc_replica *replica = all.node.store.replica;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    assert_int_equal(fc_replica_begin(replica), FC_OK);
    assert_int_equal(
        fc_replica_takedown_local(replica, &all.self.id, &key_hash, fc_span_str("test"), on),
        FC_OK);
    assert_int_equal(fc_replica_commit(replica), FC_OK);
}

/* A lifted takedown leaves a document missing, as a repair does. */
static void a_newly_lost_document_does_not_wait(void **state)
{
    (void)state;
    const struct fc_event local = {.kind = FC_EVENT_LOCAL};
    struct fc_wire want;
    fc_link link;
    push_bare(1);
    assert_true(asked(&want, &link));
    answer(0, &want, true);
    fc_test_publish_one(&all.node.store, &all.self, "urn:own", "{}");
    assert_int_equal(core_node_step(&all.node, local), FC_OK);
    assert_false(asked(&want, &link));

    take_down("urn:own", true);
    take_down("urn:own", false);
    assert_int_equal(core_node_step(&all.node, local), FC_OK);
    assert_true(asked(&want, &link));
    assert_int_equal(want.want.wants.count, 2);
}

static void silence_is_an_answer_too(void **state)
{
    (void)state;
    push_bare(1);
    struct fc_core *core = core_peers_begin(&all);
    uint64_t due_us = fc_want_deadline_us(core);
    /* The second place for requests looks whether more is missing. */
    assert_in_range(due_us, core->now_us, core->now_us + FC_ANSWER_US);
    core->now_us += FC_ANSWER_US;
    fc_want_run(core);
    assert_in_range(core->want_at_us, core->now_us + 1, core->now_us + FC_WANT_BACKOFF_US * 5 / 4);
    core->now_us = core->want_at_us;
    fc_want_run(core);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_WANT), 1);
    core_peers_end(&all);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(who_pushed_is_asked_first),
        TEST(requests_are_bounded_and_share_nothing),
        TEST(an_answer_to_nothing_changes_nothing),
        TEST(what_nobody_has_is_asked_for_ever_more_rarely),
        TEST(a_newly_lost_document_does_not_wait),
        TEST(silence_is_an_answer_too),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
