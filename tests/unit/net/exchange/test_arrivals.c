#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "net/exchange/arrivals.h"
#include "net/session/cursor.h"
#include "tests/support/peers_case.h"

enum { EPOCH = 1 }; /* of the peers' hellos */

static void a_push_moves_the_cursor(void **state)
{
    struct fc_session *session = *state;
    struct core_peers_hold hold;
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", "{}");
    struct fc_wire delta = core_peers_delta(&all, 0, &hold);
    delta.delta.mark = (struct fc_wire_mark){EPOCH, 0, 3};
    core_peers_hear(&all, 0, &delta);
    assert_int_equal(session->sync.reached, 3);
    assert_true(fc_cursor_is_synced(session));
    core_peers_hold_finish(&hold);
}

/* A head that must wait holds the cursor below it for the next session. */
static void a_push_that_waits_is_asked_for_again(void **state)
{
    struct fc_session *session = *state;
    struct fc_buf head = {};
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", "{}");
    fc_test_head_of(core_peers_store(&all, 0), &all.peers[0].id, &head);
    struct fc_wire record = {.kind = FC_WIRE_RECORD,
                             .record = {.mark = {EPOCH, 0, 3}, .record = fc_buf_span(&head)}};
    core_peers_hear(&all, 0, &record);
    assert_int_equal(session->sync.reached, 3);
    assert_false(fc_cursor_is_synced(session));
    assert_int_equal(fc_pending_cursor(session), 0);
    fc_buf_finish(&head);
}

static void malformed_deltas_cost_the_link(void **state)
{
    static const struct {
        const char *bytes;
        size_t len;
    } cases[] = {{"x", 1}, {"\x92\xc4\x01x\xc4\x01\x90", 7}, {"\x90", 1}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        peers_setup(state);
        struct fc_wire delta = {
            .kind = FC_WIRE_DELTA,
            .delta = {.mark = {EPOCH, 0, 1}, .delta = fc_span(cases[i].bytes, cases[i].len)}};
        core_peers_hear(&all, 0, &delta);
        assert_true(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
        peers_teardown(state);
    }
}

/* Whoever takes a link for active announces over it; where it is not, nobody reads that. */
static void an_announcement_that_nobody_reads_is_asked_for(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire announce = {.kind = FC_WIRE_ANNOUNCE,
                               .announce = {{EPOCH, 0, 2}, fc_span_str("anything")}};
    struct fc_wire message = {.kind = FC_WIRE_SPREAD, .opaque = {fc_span_str("anything")}};
    assert_true(session->active);
    core_peers_hear(&all, 0, &announce);
    core_peers_hear(&all, 0, &message);
    assert_int_equal(all.node.core->spread->announcements, 1);
    assert_int_equal(all.node.core->spread->messages, 1);
    assert_int_equal(session->sync.reached, 2);
    session->active = false;
    announce.announce.mark = (struct fc_wire_mark){EPOCH, 2, 4};
    core_peers_hear(&all, 0, &message);
    core_peers_hear(&all, 0, &announce);
    assert_int_equal(all.node.core->spread->announcements, 1);
    assert_int_equal(all.node.core->spread->messages, 1);
    assert_int_equal(session->sync.reached, 2);
    assert_int_equal(
        core_peers_messages(&all, FC_WIRE_COMPARE) + core_peers_messages(&all, FC_WIRE_SYNC), 1);
}

/* What one participant publishes beyond its rate is held, and not passed on: peers ask for it. */
static void a_participant_cannot_flood_the_others(void **state)
{
    (void)state;
    struct fc_test_batch batch = {.heartbeat = true};
    struct fc_spread *spread = all.node.core->spread;
    const struct fc_pending_source from = {.session = core_peers_session(&all, 0), .pushed = true};
    struct fc_core *core = core_peers_begin(&all);
    const uint32_t before = spread->told[FC_SPREAD_FETCHED];
    for (uint32_t i = 0; i < FC_RELAYED_BURST + 5; i++) {
        batch.heartbeat = true;
        assert_int_equal(fc_test_author(&all.node.store, &all.peers[0], &batch), FC_OK);
        fc_arrivals_tell(core, &from, nullptr);
    }
    assert_int_equal(spread->told[FC_SPREAD_FETCHED] - before, FC_RELAYED_BURST);
    batch.heartbeat = true;
    assert_int_equal(fc_test_author(&all.node.store, &all.peers[1], &batch), FC_OK);
    fc_arrivals_tell(core, &from, nullptr); /* another's are */
    assert_int_equal(spread->told[FC_SPREAD_FETCHED] - before, FC_RELAYED_BURST + 1);
    core->now_us += FC_SECOND_US;
    for (uint32_t i = 0; i < 2 * FC_RELAYED_PER_S; i++) {
        batch.heartbeat = true;
        assert_int_equal(fc_test_author(&all.node.store, &all.peers[0], &batch), FC_OK);
        fc_arrivals_tell(core, &from, nullptr);
    }
    assert_int_equal(spread->told[FC_SPREAD_FETCHED] - before,
                     FC_RELAYED_BURST + 1 + FC_RELAYED_PER_S);
    core_peers_end(&all);
}

/* Own users may publish as they like: nobody else makes up for what is not passed on here. */
static void what_is_new_is_told_once(void **state)
{
    (void)state;
    struct fc_spread *spread = all.node.core->spread;
    uint32_t told = spread->told[FC_SPREAD_OWN];
    fc_test_publish_one(&all.node.store, &all.self, "urn:1", "{}");
    for (int i = 0; i < 3; i++)
        assert_int_equal(core_node_step(&all.node, (struct fc_event){.kind = FC_EVENT_LOCAL}),
                         FC_OK);
    assert_int_equal(spread->told[FC_SPREAD_OWN], told + 1);
    assert_int_equal(spread->last.type, FC_RECORD_HEAD);
    assert_true(fc_hash_eq(&spread->last.subject, &all.self.id));
}

/* After a repair the log begins anew: all of it is told, and no cursor holds any more. */
static void a_new_epoch_tells_all_again(void **state)
{
    struct fc_session *session = *state;
    struct fc_spread *spread = all.node.core->spread;
    uint32_t told = spread->told[FC_SPREAD_OWN];
    session->sync.reached = session->sync.index = 5;
    struct fc_core *core = core_peers_begin(&all);
    assert_int_equal(fc_replica_new_epoch(all.node.store.replica), FC_OK);
    fc_arrivals_tell(core, nullptr, nullptr);
    core_peers_end(&all);
    struct fc_arrival_mark mark = fc_replica_arrival_mark(all.node.store.replica);
    assert_int_equal(spread->told[FC_SPREAD_OWN] - told, mark.index);
    assert_int_equal(core->seen_epoch, mark.epoch);
    assert_int_equal(session->sync.reached, 0);
    assert_true(session->sync.needed);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, peers_setup, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(a_push_moves_the_cursor),
        TEST(a_push_that_waits_is_asked_for_again),
        cmocka_unit_test(malformed_deltas_cost_the_link),
        TEST(an_announcement_that_nobody_reads_is_asked_for),
        TEST(a_participant_cannot_flood_the_others),
        TEST(what_is_new_is_told_once),
        TEST(a_new_epoch_tells_all_again),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
