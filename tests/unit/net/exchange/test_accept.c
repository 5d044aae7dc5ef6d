#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "net/exchange/accept.h"
#include "tests/support/peers_case.h"

/* -- records ----------------------------------------------------------------------------------- */

enum fate {
    REFUSED, /* and the peer is avoided: no honest node sends it */
    SETTLED, /* nothing changes */
    TAKEN,
    WAITS_FOR_RECORD,
    WAITS_FOR_TIME,
    WAITS_FOR_LOAD,
};

static void garbage(struct fc_buf *out)
{
    fc_buf_append(out, "x", 1);
}

static void a_held_certificate(struct fc_buf *out)
{
    fc_buf_append(out, all.peers[1].certificate_record.data, all.peers[1].certificate_record.len);
}

static void certify(struct fc_test_federation *fed, struct fc_buf *out)
{
    struct fc_test_party party;
    fc_test_party_init(&party, fed, "newcomer");
    fc_buf_append(out, party.certificate_record.data, party.certificate_record.len);
    fc_test_party_finish(&party);
}

static void a_new_certificate(struct fc_buf *out)
{
    certify(&all.fed, out);
}

static void of_another_federation(struct fc_buf *out)
{
    struct fc_test_federation other;
    fc_test_federation_init(&other, "other", 1);
    certify(&other, out);
    fc_test_federation_finish(&other);
}

static void under_a_charter_nobody_has(struct fc_buf *out)
{
    struct fc_hash before = all.fed.charter_hash;
    all.fed.charter_hash.b[0] ^= 1;
    certify(&all.fed, out);
    all.fed.charter_hash = before;
}

static void signed_by_no_governor(struct fc_buf *out)
{
    struct fc_test_party party;
    struct fc_buf body = {};
    fc_test_party_init(&party, &all.fed, "newcomer");
    assert_int_equal(fc_certificate_body(&party.certificate, &body), FC_OK);
    fc_test_sign(FC_RECORD_CERTIFICATE, &body, &party.feed, 1, out);
    fc_buf_finish(&body);
    fc_test_party_finish(&party);
}

/* Applications travel by file. */
static void an_application(struct fc_buf *out)
{
    struct fc_test_party party;
    struct fc_buf body = {};
    fc_test_party_init(&party, &all.fed, "newcomer");
    struct fc_application application = {.wanted = party.certificate};
    application.wanted.g = 0;
    application.wanted.charter = (struct fc_hash){{0}};
    assert_int_equal(fc_application_body(&application, &body), FC_OK);
    fc_test_sign(FC_RECORD_APPLICATION, &body, &party.feed, 1, out);
    fc_buf_finish(&body);
    fc_test_party_finish(&party);
}

static struct fc_head some_head(void)
{
    return (struct fc_head){.federation = all.fed.id,
                            .certificate = all.peers[1].certificate_hash,
                            .participant = all.peers[1].id,
                            .version = fc_version_make(1, 1),
                            .time_ms = FC_TEST_NOW_MS,
                            .ops = {{1}},
                            .root = {{1}},
                            .entries = 1};
}

static void a_next_head(struct fc_buf *out)
{
    struct fc_head head = some_head();
    fc_test_head(&all.peers[1], &head, out);
}

static void a_head_from_the_future(struct fc_buf *out)
{
    struct fc_head head = some_head();
    head.time_ms += 2 * FC_SKEW_MS;
    fc_test_head(&all.peers[1], &head, out);
}

static void a_head_beyond_its_quota(struct fc_buf *out)
{
    struct fc_head head = some_head();
    head.entries = all.peers[1].certificate.quota_entries + 1;
    fc_test_head(&all.peers[1], &head, out);
}

static void a_head_under_an_unknown_certificate(struct fc_buf *out)
{
    struct fc_head head = some_head();
    head.certificate.b[0] ^= 1;
    fc_test_head(&all.peers[1], &head, out);
}

static void a_head_signed_by_somebody_else(struct fc_buf *out)
{
    struct fc_head head = some_head();
    fc_test_head(&all.peers[0], &head, out);
}

/* The right key made the signature, and another is named beside it. */
static void a_head_with_another_signers_name(struct fc_buf *out)
{
    struct fc_head head = some_head();
    fc_test_head(&all.peers[1], &head, out);
    uint8_t *signer = memmem(out->data, out->len, all.peers[1].feed.pub.b, 32);
    assert_non_null(signer);
    memcpy(signer, all.peers[0].feed.pub.b, 32);
}

static void a_head_that_nobody_signed(struct fc_buf *out)
{
    struct fc_head head = some_head();
    struct fc_buf body = {};
    assert_int_equal(fc_head_body(&head, &body), FC_OK);
    fc_test_sign(FC_RECORD_HEAD, &body, nullptr, 0, out);
    fc_buf_finish(&body);
}

static const struct {
    void (*make)(struct fc_buf *out);
    enum fate fate;
} records[] = {
    {garbage, REFUSED},
    {of_another_federation, REFUSED},
    {signed_by_no_governor, REFUSED},
    {an_application, REFUSED},
    {a_head_signed_by_somebody_else, REFUSED},
    {a_head_with_another_signers_name, REFUSED},
    {a_head_that_nobody_signed, REFUSED},
    {a_held_certificate, SETTLED},
    {a_head_beyond_its_quota, SETTLED},
    {a_new_certificate, TAKEN},
    {under_a_charter_nobody_has, WAITS_FOR_RECORD},
    {a_head_under_an_unknown_certificate, WAITS_FOR_RECORD},
    {a_head_from_the_future, WAITS_FOR_TIME},
    {a_next_head, WAITS_FOR_LOAD},
};

static enum fate fate_of(const struct fc_session *session, uint64_t arrivals)
{
    static const enum fate waits[] = {[FC_WAIT_RECORD] = WAITS_FOR_RECORD,
                                      [FC_WAIT_TIME] = WAITS_FOR_TIME,
                                      [FC_WAIT_LOAD] = WAITS_FOR_LOAD};
    if (session->state == FC_SESSION_CLOSED)
        return REFUSED;
    if (session->pending_count != 0)
        return waits[session->pending[0].wait];
    uint64_t now = fc_replica_arrival_mark(all.node.store.replica).index;
    return now == arrivals ? SETTLED : TAKEN;
}

static void each_record_meets_its_fate(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof records / sizeof *records; i++) {
        struct fc_buf record = {};
        peers_setup(state);
        struct fc_session *session = *state;
        const struct fc_pending_source from = {.session = session, .pushed = true, .tag = 1};
        uint64_t arrivals = fc_replica_arrival_mark(all.node.store.replica).index;
        records[i].make(&record);
        struct fc_core *core = core_peers_begin(&all);
        bool open = fc_accept_record(core, &from, 5, fc_buf_span(&record));
        assert_int_equal(core->err, FC_OK);
        assert_int_equal(open, records[i].fate != REFUSED);
        assert_int_equal(fate_of(session, arrivals), records[i].fate);
        assert_int_equal(core_peers_left(&all, 0, FC_GOODBYE_INVALID), !open);
        assert_int_equal(core->spread->told[FC_SPREAD_PUSHED], records[i].fate == TAKEN);
        core_peers_end(&all);
        fc_buf_finish(&record);
        peers_teardown(state);
    }
}

/* Not even the participant's recovery key, or a governor's. */
static void only_the_feed_key_signs_heads(void **state)
{
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        struct fc_buf body = {}, record = {};
        peers_setup(state);
        const struct fc_test_key signers[] = {all.peers[1].feed, all.peers[1].recovery,
                                              all.peers[0].feed, all.fed.governors[0]};
        const struct fc_pending_source from = {.session = *state};
        struct fc_head head = some_head();
        assert_int_equal(fc_head_body(&head, &body), FC_OK);
        fc_test_sign(FC_RECORD_HEAD, &body, &signers[i], 1, &record);
        struct fc_core *core = core_peers_begin(&all);
        assert_int_equal(fc_accept_record(core, &from, 5, fc_buf_span(&record)), i == 0);
        assert_int_equal(from.session->pending_count, i == 0);
        core_peers_end(&all);
        fc_buf_finish(&body);
        fc_buf_finish(&record);
        peers_teardown(state);
    }
}

/* One forged signature in a batch costs the link, and none of its heads is believed. */
static void a_batch_is_taken_whole_or_not_at_all(void **state)
{
    struct fc_session *session = *state;
    struct fc_buf good = {}, forged = {};
    struct fc_head head = some_head();
    a_next_head(&good);
    head.certificate = all.self.certificate_hash;
    head.participant = all.self.id;
    fc_test_head(&all.peers[0], &head, &forged);
    const uint64_t indexes[] = {1, 2};
    const struct fc_span bytes[] = {fc_buf_span(&good), fc_buf_span(&forged)};
    struct fc_core *core = core_peers_begin(&all);
    assert_false(fc_accept_records(core, session, indexes, bytes, 2));
    assert_int_equal(session->pending_count, 0);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
    core_peers_end(&all);
    fc_buf_finish(&good);
    fc_buf_finish(&forged);
}

/* -- deltas ------------------------------------------------------------------------------------ */

static void push(const struct fc_wire *message)
{
    core_peers_hear(&all, 0, message);
}

static fc_version held(uint32_t at)
{
    struct fc_feed feed;
    enum fc_err err = fc_replica_feed(all.node.store.replica, &all.peers[at].id, &feed);
    return err == FC_OK ? feed.version : 0;
}

static void a_delta_is_applied_once(void **state)
{
    (void)state;
    struct core_peers_hold hold;
    struct fc_core_status status;
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", "{\"a\":1}");
    struct fc_wire message = core_peers_delta(&all, 0, &hold);
    push(&message);
    push(&message);
    assert_int_equal(held(0), fc_version_make(1, 1));
    fc_test_expect(&all.node.store, &all.peers[0].id, "urn:1", "{\"a\":1}");
    fc_core_get_status(all.node.core, &status);
    assert_int_equal(status.deltas_in, 2);
    assert_int_equal(status.deltas_duplicate, 1);
    assert_int_equal(all.node.core->spread->told[FC_SPREAD_PUSHED], 1);
    assert_int_equal(all.node.core->spread->duplicates, 1);
    core_peers_hold_finish(&hold);
}

/* What was signed counts, what came beside it does not; and who sent that is avoided. */
static void contents_that_were_not_signed_are_left_out(void **state)
{
    (void)state;
    struct core_peers_hold hold;
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", "{\"a\":1}");
    struct fc_wire message = core_peers_delta(&all, 0, &hold);
    hold.contents.data[hold.contents.len - 1] ^= 1;
    push(&message);
    assert_int_equal(held(0), fc_version_make(1, 1));
    fc_test_expect(&all.node.store, &all.peers[0].id, "urn:1", nullptr);
    assert_true(core_peers_left(&all, 0, FC_GOODBYE_INVALID));
    core_peers_hold_finish(&hold);
}

/* The entries it was made on may be others than are held here. */
static void the_first_delta_of_an_incarnation_is_caught_up_to(void **state)
{
    (void)state;
    struct core_peers_hold hold;
    struct fc_wire feed;
    struct fc_test_party *party = &all.peers[0];
    fc_test_publish_one(core_peers_store(&all, 0), party, "urn:1", "{}");
    struct fc_wire message = core_peers_delta(&all, 0, &hold);
    push(&message);
    core_peers_hold_finish(&hold);
    fc_test_recover(party, 1, 1);
    assert_int_equal(fc_test_add(&all.node.store, &party->certificate_record), FC_OK);
    assert_int_equal(fc_test_add(&all.stores[0], &party->certificate_record), FC_OK);
    fc_test_publish_one(&all.stores[0], party, "urn:2", "{}");
    fc_test_expect(&all.stores[0], &party->id, "urn:1", "{}"); /* it carries over */
    message = core_peers_delta(&all, 0, &hold);
    push(&message);
    assert_int_equal(held(0), fc_version_make(1, 1));
    assert_true(core_node_sent(&all.node, FC_WIRE_FEED, &feed));
    assert_int_equal(feed.feed.since, fc_version_make(1, 1));
    core_peers_hold_finish(&hold);
}

/* Two heads of one version: nobody need be asked, the two are evidence. */
static void a_feed_that_signs_twice_is_contested(void **state)
{
    (void)state;
    struct core_peers_hold first, second;
    struct fc_participant participant;
    struct fc_test_node other;
    fc_test_node_init(&other, FC_TEST_MEMORY, &all.fed, "elsewhere");
    fc_test_admit(&other, &all.fed, &all.peers[0]);
    fc_test_publish_one(core_peers_store(&all, 0), &all.peers[0], "urn:1", "{\"a\":1}");
    fc_test_publish_one(&other, &all.peers[0], "urn:1", "{\"a\":2}");
    struct fc_wire message = core_peers_delta(&all, 0, &first);
    push(&message);
    struct fc_test_node kept = all.stores[0];
    all.stores[0] = other;
    message = core_peers_delta(&all, 0, &second);
    push(&message);
    all.stores[0] = kept;
    assert_int_equal(fc_ledger_participant(fc_replica_ledger(all.node.store.replica),
                                           &all.peers[0].id, &participant),
                     FC_OK);
    assert_true(participant.contested);
    assert_int_equal(all.node.core->spread->last.type, FC_RECORD_EVIDENCE);
    fc_test_expect(&all.node.store, &all.peers[0].id, "urn:1", "{\"a\":1}");
    assert_non_null(core_peers_session(&all, 0)); /* who passes it on did no wrong */
    core_peers_hold_finish(&first);
    core_peers_hold_finish(&second);
    fc_test_node_finish(&other);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, peers_setup, peers_teardown)
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_record_meets_its_fate),
        cmocka_unit_test(only_the_feed_key_signs_heads),
        TEST(a_batch_is_taken_whole_or_not_at_all),
        TEST(a_delta_is_applied_once),
        TEST(contents_that_were_not_signed_are_left_out),
        TEST(the_first_delta_of_an_incarnation_is_caught_up_to),
        TEST(a_feed_that_signs_twice_is_contested),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
