/* What becomes of each answer to a comparison, over a peer that the test plays. Whole comparisons
 * are in test_compare.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/compare.h"
#include "net/session/cursor.h"
#include "net/session/holding.h"
#include "tests/support/peers_case.h"

enum { EPOCH = 1 }; /* of the peers' hellos */

static struct fc_wire asked; /* the last COMPARE or FETCH; its runs are gone with the next step */

/* The peer's log goes further than the cursor: what is held is compared. */
static int begin(void **state)
{
    struct fc_wire ping = {.kind = FC_WIRE_PING, .ping = {.mark = {EPOCH, 0, 0}}};
    core_peers_init(&all, 2, (struct fc_core_config){});
    struct fc_session *session = core_peers_open(&all, 0);
    session->sync.needed = session->sync.compare_first = true;
    session->sync.index = 9;
    core_peers_hear(&all, 0, &ping);
    assert_true(core_node_sent(&all.node, FC_WIRE_COMPARE, &asked));
    *state = session;
    return 0;
}

static struct fc_wire sketch(void)
{
    return (struct fc_wire){.kind = FC_WIRE_SKETCH, .sketch = {.epoch = EPOCH, .index = 9}};
}

static void with_items(struct fc_wire *answer, const struct fc_riblt_item *items, uint32_t count)
{
    answer->sketch.count = count;
    answer->sketch.items = fc_span(items, count * sizeof *items);
}

static void who_lacks_nothing_is_in_sync(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire none = sketch();
    core_peers_hear(&all, 0, &none);
    assert_int_equal(session->sync.reached, 9);
    assert_true(fc_cursor_is_synced(session));
    struct fc_core_status status;
    fc_core_get_status(all.node.core, &status);
    assert_int_equal(status.audit.lacking, 0);
    assert_int_equal(status.audit.count, 1);
}

/* Commands wait for this count to reach zero before they say that a peer has a record. */
static void a_list_shows_what_the_peer_lacks(void **state)
{
    for (uint32_t omitted = 0; omitted < 2; omitted++) {
        struct fc_holding own = {};
        struct fc_core_status status;
        struct fc_wire answer = sketch();
        begin(state);
        assert_int_equal(fc_holding_make(all.node.core->config.replica, &asked.compare.key, &own),
                         FC_OK);
        assert_true(own.count > 1);
        qsort(own.items, own.count, sizeof *own.items, fc_holding_compare);
        with_items(&answer, own.items, own.count - omitted);
        core_peers_hear(&all, 0, &answer);
        fc_core_get_status(all.node.core, &status);
        assert_int_equal(status.audit.count, 1);
        assert_int_equal(status.audit.ahead, omitted);
        fc_holding_finish(&own);
        peers_teardown(state);
    }
}

static void the_log_may_have_begun_anew(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire other = sketch();
    other.sketch.epoch = 5;
    core_peers_hear(&all, 0, &other);
    assert_int_equal(session->sync.epoch, 5);
    assert_int_equal(session->sync.reached, 0);
    assert_int_equal(core_peers_messages(&all, FC_WIRE_COMPARE), 1);
}

/* A list goes on above its last item, or it would never end. */
static void items_ascend(void **state)
{
    static const struct fc_riblt_item items[] = {{{1}}, {{2}}, {{3}}};
    static const struct {
        uint8_t order[3];
        bool fits;
    } cases[] = {{{0, 1, 2}, true}, {{0, 2, 1}, false}, {{0, 1, 1}, false}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fc_riblt_item list[3];
        begin(state);
        for (int j = 0; j < 3; j++)
            list[j] = items[cases[i].order[j]];
        struct fc_wire answer = sketch();
        with_items(&answer, list, 3);
        core_peers_hear(&all, 0, &answer);
        assert_int_equal(core_peers_left(&all, 0, FC_GOODBYE_PROTOCOL), !cases[i].fits);
        assert_int_equal(core_peers_messages(&all, FC_WIRE_FETCH), cases[i].fits);
        peers_teardown(state);
    }
}

/* Every list leads to another: an honest peer's ends long before. */
static void lists_come_to_an_end(void **state)
{
    (void)state;
    for (uint32_t i = 1; i <= FC_COMPARE_LISTS_MAX; i++) {
        struct fc_riblt_item item = {{0}};
        struct fc_wire answer = sketch(),
                       none = {.kind = FC_WIRE_RECORDS, .records = {.looked = 1}};
        fc_put_be32(item.b, i);
        with_items(&answer, &item, 1);
        answer.sketch.more = true;
        core_peers_hear(&all, 0, &answer);
        assert_int_equal(core_peers_messages(&all, FC_WIRE_FETCH), 1);
        core_peers_hear(&all, 0, &none); /* it is not held there any more */
        assert_true(core_node_sent(&all.node, FC_WIRE_COMPARE, &asked));
        assert_int_equal(asked.compare.after.len, sizeof item);
        assert_memory_equal(asked.compare.after.data, item.b, sizeof item);
    }
    struct fc_riblt_item last = {{0xff}};
    struct fc_wire answer = sketch();
    with_items(&answer, &last, 1);
    core_peers_hear(&all, 0, &answer);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_PROTOCOL));
}

/* Symbols that never come out are given up for a list of all items. */
static void symbols_that_say_nothing_are_given_up(void **state)
{
    (void)state;
    uint8_t noise[8 * FC_RIBLT_SYMBOL_BYTES];
    uint32_t rounds = 0;
    memset(noise, 0x5a, sizeof noise);
    do {
        struct fc_wire answer = sketch();
        answer.sketch.count = 100000;
        answer.sketch.from = asked.compare.from;
        answer.sketch.symbols = fc_span(noise, sizeof noise);
        core_peers_hear(&all, 0, &answer);
        assert_true(core_node_sent(&all.node, FC_WIRE_COMPARE, &asked));
        rounds++;
    } while (asked.compare.after.len == 0 && rounds <= FC_COMPARE_ROUNDS_MAX);
    assert_int_equal(rounds, FC_COMPARE_ROUNDS_MAX);
    assert_int_equal(asked.compare.after.len, FC_RIBLT_ITEM_BYTES);
}

/* -- what was found lacking -------------------------------------------------------------------- */

static struct fc_test_party newcomer;

/* The peer holds the certificate of one more, and of nobody else. */
static struct fc_riblt_item lacks(void)
{
    struct fc_sip_key key = asked.compare.key;
    fc_test_party_init(&newcomer, &all.fed, "newcomer");
    struct fc_riblt_item item = fc_holding_record(&key, &newcomer.certificate_hash);
    struct fc_wire answer = sketch();
    with_items(&answer, &item, 1);
    core_peers_hear(&all, 0, &answer);
    assert_true(core_node_sent(&all.node, FC_WIRE_FETCH, &asked));
    assert_memory_equal(asked.fetch.key.b, key.b, sizeof key.b);
    assert_int_equal(asked.fetch.items.len, sizeof item);
    assert_memory_equal(asked.fetch.items.data, item.b, sizeof item);
    return item;
}

static struct fc_wire records_of(struct fc_buf *list, const struct fc_buf *record, uint32_t count,
                                 uint64_t looked)
{
    for (uint32_t i = 0; i < count; i++)
        fc_pack_bin(list, fc_buf_span(record));
    return (struct fc_wire){.kind = FC_WIRE_RECORDS,
                            .records = {looked, {count, fc_buf_span(list)}}};
}

static void what_is_lacking_is_fetched(void **state)
{
    struct fc_session *session = *state;
    struct fc_participant participant;
    struct fc_buf list = {};
    lacks();
    struct fc_wire answer = records_of(&list, &newcomer.certificate_record, 1, 1);
    core_peers_hear(&all, 0, &answer);
    assert_int_equal(fc_ledger_participant(fc_replica_ledger(all.node.store.replica), &newcomer.id,
                                           &participant),
                     FC_OK);
    assert_int_equal(session->sync.reached, 9);
    assert_true(fc_cursor_is_synced(session));
    fc_buf_finish(&list);
    fc_test_party_finish(&newcomer);
}

static void only_what_was_asked_for_may_come(void **state)
{
    static const struct {
        bool other;
        uint32_t count;
        uint64_t looked;
    } cases[] = {
        {true, 1, 1},  /* another record */
        {false, 2, 1}, /* more than were looked at */
        {false, 0, 0}, /* none looked at: it would be asked for ever */
        {false, 0, 2}, /* more looked at than were asked for */
        {false, 2, 2},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct fc_buf list = {};
        begin(state);
        lacks();
        const struct fc_buf *record =
            cases[i].other ? &all.peers[1].certificate_record : &newcomer.certificate_record;
        struct fc_wire answer = records_of(&list, record, cases[i].count, cases[i].looked);
        core_peers_hear(&all, 0, &answer);
        assert_true(core_peers_left(&all, 0, FC_GOODBYE_PROTOCOL));
        fc_buf_finish(&list);
        fc_test_party_finish(&newcomer);
        peers_teardown(state);
    }
}

static void answers_to_nothing_are_not_read(void **state)
{
    struct fc_session *session = *state;
    struct fc_wire none = sketch(), records = {.kind = FC_WIRE_RECORDS};
    core_peers_hear(&all, 0, &records); /* nothing was fetched */
    core_peers_hear(&all, 0, &none);
    static const struct fc_riblt_item twice[2];
    with_items(&none, twice, 2); /* it would not fit */
    core_peers_hear(&all, 0, &none);
    assert_int_equal(session->state, FC_SESSION_OPEN);
    assert_true(fc_cursor_is_synced(session));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown)
    const struct CMUnitTest tests[] = {
        TEST(who_lacks_nothing_is_in_sync),
        cmocka_unit_test(a_list_shows_what_the_peer_lacks),
        TEST(the_log_may_have_begun_anew),
        cmocka_unit_test(items_ascend),
        TEST(lists_come_to_an_end),
        TEST(symbols_that_say_nothing_are_given_up),
        TEST(what_is_lacking_is_fetched),
        cmocka_unit_test(only_what_was_asked_for_may_come),
        TEST(answers_to_nothing_are_not_read),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
