#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/exchange/retry_pending.h"
#include "net/session/cursor.h"
#include "net/session/pending.h"
#include "tests/support/peers_case.h"

enum { EPOCH = 1 }; /* of the peers' hellos */

static int begin(void **state)
{
    core_peers_init(&all, 2, (struct fc_core_config){.spread = &core_peers_spread});
    *state = core_peers_open(&all, 0);
    core_peers_open(&all, 1);
    return 0;
}

static void push(uint32_t at, const struct fc_buf *record)
{
    struct fc_wire message = {.kind = FC_WIRE_RECORD,
                              .record = {.mark = {EPOCH, 0, 1}, .record = fc_buf_span(record)}};
    core_peers_hear(&all, at, &message);
}

/* A node, then its operator, come before the certificate they rest on, over different links. */
static void what_waited_is_taken_when_it_can_be(void **state)
{
    struct fc_session *first = *state, *second = core_peers_session(&all, 1);
    struct fc_test_party newcomer;
    struct fc_test_box box = fc_test_box("newcomer", 7);
    struct fc_buf descriptor = {}, head = {};
    struct fc_wire feed;
    fc_test_party_init(&newcomer, &all.fed, "newcomer");
    fc_test_descriptor(&newcomer, &box, nullptr, 1, &descriptor);
    const struct fc_hash root = {{1}};
    fc_test_next_head(&newcomer, fc_span_str("\x90"), &root, 1, 2, &head);
    push(0, &descriptor);
    push(1, &head);
    assert_int_equal(first->pending_count, 1);
    assert_int_equal(second->pending_count, 1);
    first->synced_ms = 0;
    push(1, &newcomer.certificate_record);
    assert_int_equal(first->pending_count, 0);
    assert_true(fc_cursor_is_synced(first));
    assert_int_equal(first->synced_ms, all.node.core->wall_ms);
    assert_int_equal(second->pending[0].wait, FC_WAIT_LOAD); /* for something else now */
    assert_true(core_node_sent(&all.node, FC_WIRE_FEED, &feed));
    assert_true(fc_hash_eq(&feed.feed.participant, &newcomer.id));
    fc_buf_finish(&descriptor);
    fc_buf_finish(&head);
    fc_test_party_finish(&newcomer);
}

/* What turns out to be a lie once it can be judged costs the link, however late. */
static void a_lie_is_found_out_later(void **state)
{
    (void)state;
    struct fc_test_party newcomer;
    struct fc_buf head = {};
    fc_test_party_init(&newcomer, &all.fed, "newcomer");
    struct fc_head said = {.federation = all.fed.id,
                           .certificate = newcomer.certificate_hash,
                           .participant = newcomer.id,
                           .version = fc_version_make(1, 1),
                           .time_ms = FC_TEST_NOW_MS,
                           .ops = {{1}}};
    fc_test_head(&all.peers[0], &said, &head); /* by another key */
    push(0, &head);
    assert_non_null(core_peers_session(&all, 0));
    push(1, &newcomer.certificate_record);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
    assert_non_null(core_peers_session(&all, 1));
    fc_buf_finish(&head);
    fc_test_party_finish(&newcomer);
}

static void a_head_comes_of_age(void **state)
{
    struct fc_session *session = *state;
    struct fc_buf head = {};
    struct fc_test_batch batch = {.heartbeat = true, .now_ms = FC_TEST_NOW_MS + FC_SKEW_MS + 9000};
    assert_int_equal(fc_test_publish(core_peers_store(&all, 0), &all.peers[0], &batch, nullptr),
                     FC_OK);
    fc_test_head_of(&all.stores[0], &all.peers[0].id, &head);
    push(0, &head);
    assert_int_equal(session->pending[0].wait, FC_WAIT_TIME);
    uint64_t due_us = session->pending[0].due_us;
    assert_int_equal(due_us, 9000000);
    assert_true(fc_core_deadline_us(all.node.core) <= due_us);
    all.node.now_us = due_us - 1000;
    core_node_tick(&all.node);
    assert_int_equal(session->pending[0].wait, FC_WAIT_TIME);
    all.node.now_us = due_us;
    core_node_tick(&all.node);
    assert_int_equal(session->pending[0].wait, FC_WAIT_LOAD);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_FEED), 1);
    fc_buf_finish(&head);
}

static void news_that_never_came_is_asked_for(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item item = {77, 1};
    struct fc_wire sync;
    session->sync = (struct fc_sync){.epoch = EPOCH, .reached = 9, .index = 9};
    session->news_index = 6;
    core_peers_begin(&all);
    assert_true(fc_pending_add_news(all.node.core, session, &item));
    core_peers_end(&all);
    all.node.now_us += FC_NEWS_US - 1;
    core_node_tick(&all.node);
    assert_int_equal(session->news_count, 1);
    all.node.now_us++;
    core_node_tick(&all.node);
    assert_int_equal(session->news_count, 0);
    assert_true(core_node_sent(&all.node, FC_WIRE_SYNC, &sync));
    assert_int_equal(sync.sync.after, 5); /* from below where it was announced */
}

static void each_waits_for_its_own_time(void **state)
{
    struct fc_session *session = *state;
    for (uint64_t id = 1; id <= 2; id++) {
        struct fc_spread_item item = {id, 1};
        core_peers_begin(&all);
        assert_true(fc_pending_add_news(all.node.core, session, &item));
        core_peers_end(&all);
        all.node.now_us += FC_SECOND_US;
    }
    uint64_t due_us = all.node.now_us + FC_NEWS_US - 2 * FC_SECOND_US;
    for (uint32_t left = 1; left != UINT32_MAX; left--, due_us += FC_SECOND_US) {
        all.node.now_us = due_us;
        core_node_tick(&all.node);
        assert_int_equal(session->news_count, left);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(what_waited_is_taken_when_it_can_be),
        TEST(a_lie_is_found_out_later),
        TEST(a_head_comes_of_age),
        TEST(news_that_never_came_is_asked_for),
        TEST(each_waits_for_its_own_time),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
