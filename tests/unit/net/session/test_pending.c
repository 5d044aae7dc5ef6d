#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/session/cursor.h"
#include "net/session/pending.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    core_peers_init(&all, 2, (struct fc_core_config){});
    *state = core_peers_open(&all, 0);
    core_peers_open(&all, 1);
    core_peers_begin(&all);
    return 0;
}

/* A head of a feed that nobody has; its bytes may be anything here. */
static bool wait_for(struct fc_session *session, enum fc_wait wait, uint64_t index, uint32_t feed,
                     fc_version version, size_t len)
{
    static uint8_t bytes[FC_RECORD_BYTES_MAX];
    const struct fc_pending_source from = {.session = session};
    struct fc_record record = {.type = FC_RECORD_HEAD, .bytes = fc_span(bytes, len)};
    struct fc_head head = {.version = version, .time_ms = FC_TEST_NOW_MS};
    fc_put_be32(head.participant.b, feed);
    fc_put_be32(record.hash.b, feed);
    fc_put_be64(record.hash.b + 4, version);
    return fc_pending_add(all.node.core, &from, wait, index, &record, &head);
}

static struct fc_spread_item item_of(uint32_t feed, fc_version version)
{
    return (struct fc_spread_item){(uint64_t)feed << 32, version};
}

static void the_newest_head_of_a_feed_waits(void **state)
{
    struct fc_session *session = *state;
    assert_true(wait_for(session, FC_WAIT_LOAD, 5, 1, 3, 10));
    assert_true(wait_for(session, FC_WAIT_LOAD, 6, 1, 4, 20));
    assert_true(wait_for(session, FC_WAIT_LOAD, 7, 1, 2, 30)); /* older: nothing is added */
    assert_int_equal(session->pending[0].version, 4);
    assert_true(wait_for(session, FC_WAIT_LOAD, 6, 1, 4, 20)); /* the same */
    assert_int_equal(session->pending_count, 1);
    assert_int_equal(session->pending_bytes, 20);
    assert_true(wait_for(session, FC_WAIT_RECORD, 8, 1, 5, 10)); /* for something else */
    assert_true(wait_for(session, FC_WAIT_LOAD, 9, 2, 1, 10));
    assert_int_equal(session->pending_count, 3);
    assert_int_equal(session->pending_bytes, 40);
}

static void records_and_bytes_have_a_bound(void **state)
{
    struct fc_session *session = *state;
    for (uint32_t i = 0; i < FC_PENDING_MAX; i++) {
        assert_int_equal(fc_pending_has_room(session), i <= FC_PENDING_MAX / 2);
        assert_true(wait_for(session, FC_WAIT_LOAD, i + 1, i, 1, 10));
    }
    session->sync.needed = false;
    assert_false(wait_for(session, FC_WAIT_LOAD, 1, FC_PENDING_MAX, 1, 10));
    assert_true(session->no_room && session->sync.needed); /* so it is asked for again */
    assert_int_equal(session->pending_count, FC_PENDING_MAX);
    struct fc_spread_item item = item_of(FC_PENDING_MAX, 1);
    assert_false(fc_pending_add_news(all.node.core, session, &item));
    fc_pending_clear(session);
    assert_int_equal(session->pending_bytes, 0);
    const uint32_t whole = FC_PENDING_BYTES_MAX / FC_RECORD_BYTES_MAX;
    for (uint32_t i = 0; i < whole; i++) {
        assert_int_equal(fc_pending_has_room(session), i <= whole / 2);
        assert_true(wait_for(session, FC_WAIT_LOAD, 1, i, 1, FC_RECORD_BYTES_MAX));
    }
    assert_false(wait_for(session, FC_WAIT_LOAD, 1, whole, 1, 1));
    assert_int_equal(all.node.core->err, FC_OK);
    fc_pending_clear(session);
}

static void records_that_wait_for_others_give_way(void **state)
{
    struct fc_session *session = *state;
    assert_true(wait_for(session, FC_WAIT_LOAD, 1, 0, 1, 10));
    for (uint32_t i = 1; i < FC_PENDING_MAX; i++)
        assert_true(wait_for(session, FC_WAIT_RECORD, i + 1, i, 1, 10));
    assert_true(fc_pending_has_room(session));
    session->sync.needed = false;
    assert_true(wait_for(session, FC_WAIT_LOAD, FC_PENDING_MAX + 1, FC_PENDING_MAX, 1, 10));
    assert_int_equal(session->pending_count, 2);
    assert_true(session->evicted && session->sync.needed); /* so they are asked for again */
}

/* The next session knows nothing of what waits in this one: its cursor begins below all of it. */
static void the_cursor_to_keep_is_below_all_that_waits(void **state)
{
    struct fc_session *session = *state;
    session->sync.reached = 20;
    assert_int_equal(fc_pending_cursor(session), 20);
    wait_for(session, FC_WAIT_LOAD, 12, 1, 1, 1);
    wait_for(session, FC_WAIT_RECORD, 9, 2, 1, 1);
    wait_for(session, FC_WAIT_RECORD, 0, 3, 1, 1);  /* in no log */
    wait_for(session, FC_WAIT_RECORD, 30, 4, 1, 1); /* above it */
    assert_int_equal(fc_pending_cursor(session), 8);
}

/* The mark may have moved on between an announcement and the push: the lower place holds. */
static void what_was_announced_keeps_its_place(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item item = item_of(1, 4), newer = item_of(1, 6);
    session->news_index = 15;
    assert_true(fc_pending_add_news(all.node.core, session, &item));
    session->news_index = 18;
    assert_true(fc_pending_add_news(all.node.core, session, &newer));
    assert_int_equal(session->pending_count, 1);
    assert_int_equal(session->news_count, 1);
    assert_int_equal(session->pending[0].version, 6);
    assert_int_equal(session->pending[0].index, 15);
    assert_int_equal(session->pending[0].due_us, all.node.now_us + FC_NEWS_US);
    assert_true(wait_for(session, FC_WAIT_LOAD, 19, 1, 6, 1));
    assert_int_equal(session->pending[1].index, 15);
}

static void news_is_over_when_it_is_here(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread_item item = item_of(1, 4), older = item_of(1, 3), other = item_of(2, 9);
    session->news_index = 1;
    assert_true(fc_pending_add_news(all.node.core, session, &item));
    fc_pending_drop_news(all.node.core, session, &older);
    fc_pending_drop_news(all.node.core, session, &other);
    assert_int_equal(session->news_count, 1);
    fc_pending_drop_news(all.node.core, session, &item);
    assert_int_equal(session->news_count, 0);
    assert_int_equal(session->pending_count, 0);
}

static void a_feed_that_was_caught_up_waits_nowhere(void **state)
{
    struct fc_session *session = *state, *other = core_peers_session(&all, 1);
    struct fc_hash participant = {{0}};
    fc_put_be32(participant.b, 1);
    wait_for(session, FC_WAIT_LOAD, 1, 1, 3, 1);
    wait_for(session, FC_WAIT_LOAD, 1, 2, 1, 1);
    wait_for(other, FC_WAIT_LOAD, 1, 1, 5, 1);
    fc_pending_drop_feed(all.node.core, &participant, 4);
    assert_int_equal(session->pending_count, 1);
    assert_int_equal(other->pending_count, 1); /* a newer head */
    fc_pending_drop_feed(all.node.core, &participant, 5);
    assert_int_equal(other->pending_count, 0);
    assert_true(fc_cursor_is_synced(other));
}

static void a_peer_that_lacks_a_feed_has_told_nothing_of_it(void **state)
{
    struct fc_session *session = *state;
    struct fc_hash participant = {{0}};
    struct fc_spread_item head = item_of(1, 9), record = item_of(1, 0);
    fc_put_be32(participant.b, 1);
    wait_for(session, FC_WAIT_LOAD, 1, 1, 3, 1);
    wait_for(session, FC_WAIT_LOAD, 1, 2, 1, 1);
    assert_true(fc_pending_add_news(all.node.core, session, &head));
    fc_pending_drop_here(all.node.core, session, &participant);
    assert_int_equal(session->pending_count, 1);
    assert_int_equal(session->pending[0].participant.b[3], 2);
    /* A record whose hash happens to begin like the participant is something else. */
    assert_true(fc_pending_add_news(all.node.core, session, &record));
    fc_pending_drop_here(all.node.core, session, &participant);
    assert_int_equal(session->pending_count, 2);
}

/* A link over which no news goes tells of a head just before another link pushes it. */
static void a_push_that_is_likely_is_waited_for(void **state)
{
    struct fc_session *quiet = *state, *active = core_peers_session(&all, 1);
    quiet->active = active->active = false;
    wait_for(quiet, FC_WAIT_LOAD, 1, 1, 1, 1);
    assert_int_equal(quiet->pending[0].due_us, 0); /* there is no other link */
    active->active = true;
    wait_for(quiet, FC_WAIT_LOAD, 1, 2, 1, 1);
    wait_for(active, FC_WAIT_LOAD, 1, 2, 1, 1);
    assert_int_equal(quiet->pending[1].due_us, all.node.now_us + FC_PUSH_US);
    assert_int_equal(active->pending[0].due_us, 0);
}

static void a_head_from_the_future_waits_for_its_time(void **state)
{
    struct fc_session *session = *state;
    const struct fc_pending_source from = {.session = session};
    const uint64_t day_us = 24 * 3600 * (uint64_t)FC_SECOND_US;
    static const struct {
        uint64_t ahead_ms, wait_ms;
    } cases[] = {{FC_SKEW_MS + 5000, 5000},
                 {FC_SKEW_MS, 1}, /* it came of age meanwhile: at the next look */
                 {FC_SKEW_MS + 90 * 24 * 3600 * 1000ull, 24 * 3600 * 1000}};
    for (uint32_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fc_record record = {.type = FC_RECORD_HEAD, .bytes = fc_span_str("head")};
        struct fc_head head = {.version = 1, .time_ms = all.node.core->wall_ms + cases[i].ahead_ms};
        all.node.core->pending_at_us = FC_NEVER;
        record.hash.b[0] = head.participant.b[0] = (uint8_t)(i + 1);
        assert_true(fc_pending_add(all.node.core, &from, FC_WAIT_TIME, 1, &record, &head));
        assert_int_equal(session->pending[i].due_us, all.node.now_us + cases[i].wait_ms * 1000);
        assert_int_equal(all.node.core->pending_at_us, session->pending[i].due_us);
        assert_true(session->pending[i].due_us <= all.node.now_us + day_us);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown_in_step)
    const struct CMUnitTest tests[] = {
        TEST(the_newest_head_of_a_feed_waits),
        TEST(records_and_bytes_have_a_bound),
        TEST(records_that_wait_for_others_give_way),
        TEST(the_cursor_to_keep_is_below_all_that_waits),
        TEST(what_was_announced_keeps_its_place),
        TEST(news_is_over_when_it_is_here),
        TEST(a_feed_that_was_caught_up_waits_nowhere),
        TEST(a_peer_that_lacks_a_feed_has_told_nothing_of_it),
        TEST(a_push_that_is_likely_is_waited_for),
        TEST(a_head_from_the_future_waits_for_its_time),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
