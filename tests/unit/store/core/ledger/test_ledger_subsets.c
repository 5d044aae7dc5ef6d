/* The same records and pins give the same outcome in every order: every subset of several universes
 * (tests/support/ledger_subsets.h). Each lists its pins early, as on a node that has settled. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "store/core/ledger/cut_off.h"
#include "store/core/record/rule.h"
#include "store/util/append.h"
#include "tests/support/ledger_subsets.h"
#include "tests/support/sanitized.h"

/* The sanitizers are ten times slower. With an odd stride, half of the subsets have each item. */
enum { STRIDE = SANITIZED ? 23 : 1, CHARTERS_MAX = 5, PARTIES_MAX = 12 };

static struct {
    struct fc_test_universe universe;
    struct fc_test_federation charters[CHARTERS_MAX];
    size_t charter_count;
    struct fc_test_party parties[PARTIES_MAX]; /* a member, as each of its certificates has it */
    size_t party_count;
} world;

static const struct fc_test_federation *const founded = &world.universe.founded;

static int setup(void **state)
{
    (void)state;
    memset(&world, 0, sizeof world);
    fc_test_federation_init(&world.universe.founded, "subsets", 1);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    for (size_t i = 0; i < world.universe.count; i++)
        fc_buf_finish(&world.universe.items[i].record);
    for (size_t i = 0; i < world.universe.head_count; i++)
        fc_buf_finish(&world.universe.heads[i]);
    for (size_t i = 0; i < world.charter_count; i++)
        fc_test_federation_finish(&world.charters[i]);
    for (size_t i = 0; i < world.party_count; i++)
        fc_test_party_finish(&world.parties[i]);
    fc_test_federation_finish(&world.universe.founded);
    return 0;
}

/* -- items ------------------------------------------------------------------------------------- */

static struct fc_test_item *add_item(const char *name)
{
    assert_true(world.universe.count < FC_TEST_ITEMS_MAX);
    struct fc_test_item *item = &world.universe.items[world.universe.count++];
    item->name = name;
    return item;
}

static void add_record(const char *name, const struct fc_buf *record)
{
    fc_buf_put(&add_item(name)->record, fc_buf_span(record));
}

/* Adds a charter and, if it carries anything, its list. */
static const struct fc_test_federation *add_charter(const char *name,
                                                    const struct fc_test_federation *previous,
                                                    const struct fc_hash *carried, uint32_t count)
{
    assert_true(world.charter_count < CHARTERS_MAX);
    struct fc_test_federation *next = &world.charters[world.charter_count++];
    *next = *previous;
    next->charter_record = next->carry_record = (struct fc_buf){};
    fc_test_rotate(next, name, 1, carried, count);
    add_record(name, &next->charter_record);
    if (count > 0)
        add_record("the list of that charter", &next->carry_record);
    return next;
}

static void add_pin(const char *name, const struct fc_test_federation *charter)
{
    add_item(name)->pin = charter->charter_hash;
}

static struct fc_test_party *next_party(void)
{
    assert_true(world.party_count < PARTIES_MAX);
    return &world.parties[world.party_count++];
}

static struct fc_test_party *copy_of(const struct fc_test_party *party)
{
    struct fc_test_party *copy = next_party();
    *copy = *party;
    copy->certificate_record = (struct fc_buf){};
    return copy;
}

static const struct fc_test_party *add_admission(const char *name, const char *label,
                                                 const struct fc_test_federation *charter)
{
    struct fc_test_party *party = next_party();
    fc_test_party_init(party, charter, label);
    add_record(name, &party->certificate_record);
    return party;
}

/* The governors certify the keys that `party` has. */
static const struct fc_test_party *add_certificate(const char *name,
                                                   const struct fc_test_party *party, uint64_t g,
                                                   const struct fc_test_federation *charter)
{
    struct fc_test_party *renewed = copy_of(party);
    renewed->certificate.g = g;
    renewed->certificate.r = 0;
    fc_test_certify(renewed, charter);
    add_record(name, &renewed->certificate_record);
    return renewed;
}

static const struct fc_test_party *add_recovery(const char *name, const struct fc_test_party *party,
                                                unsigned key_number)
{
    struct fc_test_party *recovered = copy_of(party);
    fc_test_recover(recovered, key_number, 3);
    add_record(name, &recovered->certificate_record);
    return recovered;
}

static void add_descriptor(const char *name, const struct fc_test_party *party)
{
    const struct fc_test_box node = fc_test_box(name, 0);
    fc_test_descriptor(party, &node, nullptr, 1, &add_item(name)->record);
}

static void add_cut_off(const char *name, const struct fc_test_party *party)
{
    char region[FC_TEXT_BYTES_MAX];
    struct fc_descriptor cut_off = fc_cut_off_make(&party->feed.pub, 0, region);
    struct fc_buf body = {};
    cut_off.federation = founded->id;
    cut_off.participant = party->id;
    cut_off.time_ms = FC_TEST_NOW_MS + 1;
    assert_int_equal(fc_descriptor_body(&cut_off, &body), FC_OK);
    fc_test_sign(FC_RECORD_DESCRIPTOR, &body, &party->feed, 1, &add_item(name)->record);
    fc_buf_finish(&body);
}

static void add_revocation(const char *name, const struct fc_test_party *party,
                           enum fc_revocation_mode mode, const struct fc_test_federation *charter)
{
    fc_test_revocation(party, charter, 0, mode, &add_item(name)->record);
}

/* Adds a rule about `subject`, which is a member or the federation. Returns its hash. */
static struct fc_hash add_rule(const char *name, const struct fc_hash *subject, struct fc_rule rule,
                               const struct fc_test_federation *charter)
{
    struct fc_buf reason = {};
    struct fc_buf body = {};
    assert_int_equal(fc_rule_write(&rule, &reason), FC_OK);
    struct fc_takedown takedown = {.federation = founded->id,
                                   .charter = charter->charter_hash,
                                   .participant = *subject,
                                   .key = fc_key_hash(fc_span_str("an entry")),
                                   .commitment = fc_key_hash(fc_span_str(name)),
                                   .reason = fc_buf_span(&reason)};
    if (rule.kind == FC_RULE_SECTION)
        takedown.key = fc_key_hash(rule.section);
    assert_int_equal(fc_takedown_body(&takedown, &body), FC_OK);
    struct fc_buf *record = &add_item(name)->record;
    fc_test_sign(FC_RECORD_TAKEDOWN, &body, charter->governors, charter->charter.admit, record);
    fc_buf_finish(&body);
    fc_buf_finish(&reason);
    return fc_test_parse(record).hash;
}

static struct fc_rule section(const char *name, uint64_t serial)
{
    return (struct fc_rule){
        .kind = FC_RULE_SECTION, .serial = serial, .section = fc_span_str(name)};
}

static void sign_first_head(const struct fc_test_party *party, uint64_t variant, struct fc_buf *out)
{
    const struct fc_certificate *certificate = &party->certificate;
    const struct fc_head head = {
        .federation = founded->id,
        .certificate = party->certificate_hash,
        .participant = party->id,
        .version = fc_version_make(certificate->incarnation, certificate->floor + 1),
        .time_ms = FC_TEST_NOW_MS + variant,
        .ops = fc_ops_hash(fc_span(nullptr, 0))};
    fc_test_head_by(&head, &party->feed, out);
}

static void add_evidence(const char *name, const struct fc_test_party *party)
{
    struct fc_buf one = {};
    struct fc_buf other = {};
    sign_first_head(party, 1, &one);
    sign_first_head(party, 2, &other);
    fc_test_evidence(founded, &one, &other, &add_item(name)->record);
    fc_buf_finish(&one);
    fc_buf_finish(&other);
}

static void ask_head(const struct fc_test_party *party)
{
    assert_true(world.universe.head_count < FC_TEST_HEADS_MAX);
    sign_first_head(party, 0, &world.universe.heads[world.universe.head_count++]);
}

static struct fc_test_subsets check(void)
{
    const struct fc_test_subsets result = fc_test_check_subsets(&world.universe, STRIDE);
    print_message("%zu subsets, %zu failed; exceptions %zu, %zu, %zu, %zu; %zu repaired\n",
                  result.checked, result.failed, result.excepted[FC_TEST_FIRST_CERTIFICATE],
                  result.excepted[FC_TEST_REPLACED_KEY], result.excepted[FC_TEST_EVIDENCE],
                  result.excepted[FC_TEST_HEAD], result.repaired);
    assert_int_equal(result.failed, 0);
    return result;
}

static void check_without_exceptions(void)
{
    const struct fc_test_subsets result = check();
    for (size_t i = 0; i < FC_TEST_EXCEPTIONS; i++)
        assert_int_equal(result.excepted[i], 0);
}

/* -- universes --------------------------------------------------------------------------------- */

static void rival_charters_and_pins(void **state)
{
    (void)state;
    const struct fc_test_party *acme = add_admission("Acme under charter 1", "acme", founded);
    const struct fc_test_federation *second =
        add_charter("charter 2", founded, &acme->certificate_hash, 1);
    add_pin("the pin of charter 2", second);
    const struct fc_test_federation *third = add_charter("charter 3", second, nullptr, 0);
    add_pin("the pin of charter 3", third);
    add_charter("a rival of charter 3", second, &acme->certificate_hash, 1);
    const struct fc_test_federation *rival =
        add_charter("a rival of charter 2", founded, nullptr, 0);
    const struct fc_test_federation *beyond = add_charter("its successor", rival, nullptr, 0);
    const struct fc_test_party *bolt = add_admission("Bolt under the rival", "bolt", rival);
    ask_head(add_certificate("Bolt renewed under charter 3", bolt, 2, third));
    add_revocation("Acme removed under that successor", acme, FC_REVOKE_REMOVE, beyond);
    ask_head(acme);
    ask_head(bolt);
    check_without_exceptions();
}

static void member_admitted_beyond_a_rival(void **state)
{
    (void)state;
    const struct fc_test_federation *second = add_charter("charter 2", founded, nullptr, 0);
    add_pin("the pin of charter 2", second);
    const struct fc_test_federation *rival =
        add_charter("a rival of charter 2", founded, nullptr, 0);
    const struct fc_test_federation *beyond = add_charter("its successor", rival, nullptr, 0);
    const struct fc_test_party *first = add_admission("Bolt under that successor", "bolt", beyond);
    const struct fc_test_party *recovered = add_recovery("its recovery", first, 1);
    add_recovery("a conflicting recovery", first, 2);
    const struct fc_test_party *reissued =
        add_certificate("the recovered key under charter 2", recovered, 2, second);
    add_certificate("the first key under charter 2", first, 1, second);
    add_descriptor("a node of the recovered key", recovered);
    add_evidence("two heads under the first certificate", first);
    add_revocation("Bolt removed", reissued, FC_REVOKE_REMOVE, second);
    ask_head(first);
    ask_head(recovered);
    ask_head(reissued);
    world.universe.governors = second;

    const struct fc_test_subsets result = check();
    for (size_t i = 0; i < FC_TEST_EXCEPTIONS && !SANITIZED; i++)
        assert_true(result.excepted[i] > 0); /* so the check fails without it */
    assert_true(SANITIZED || result.repaired > 0);
}

static void member_renewed_beyond_a_rival(void **state)
{
    (void)state;
    const struct fc_test_party *acme = add_admission("Acme under charter 1", "acme", founded);
    const struct fc_test_federation *second =
        add_charter("charter 2", founded, &acme->certificate_hash, 1);
    add_pin("the pin of charter 2", second);
    const struct fc_test_federation *rival =
        add_charter("a rival of charter 2", founded, nullptr, 0);
    const struct fc_test_federation *beyond = add_charter("its successor", rival, nullptr, 0);
    const struct fc_test_party *renewed = add_certificate("a renewal under it", acme, 2, beyond);
    const struct fc_test_party *once = add_recovery("a recovery of that", renewed, 1);
    const struct fc_test_party *twice = add_recovery("a second recovery", once, 2);
    add_certificate("the second key under charter 2", once, 2, second);
    ask_head(add_certificate("the third key under charter 2", twice, 3, second));
    add_cut_off("the cut-off of the third key", twice);
    add_descriptor("a node of the first key", acme);
    ask_head(acme);
    ask_head(renewed);
    ask_head(twice);
    world.universe.governors = second;
    (void)check();
}

static void recoveries_and_imposed_keys(void **state)
{
    (void)state;
    const struct fc_test_party *acme = add_admission("Acme", "acme", founded);
    const struct fc_test_party *once = add_recovery("a recovery", acme, 1);
    add_recovery("a conflicting recovery", acme, 2);
    const struct fc_test_party *twice = add_recovery("a second recovery", once, 3);
    const struct fc_test_party *unaware =
        add_certificate("a renewal of the first key", acme, 2, founded);

    struct fc_test_party *stranger = copy_of(twice);
    stranger->feed = fc_test_key("the governors' feed key", 0);
    stranger->certificate.feed_key = stranger->feed.pub;
    stranger->certificate.incarnation = 5;
    ask_head(add_certificate("an imposed feed key", stranger, 3, founded));
    stranger->recovery = fc_test_key("the governors' recovery key", 0);
    stranger->certificate.recovery_key = stranger->recovery.pub;
    add_recovery("a recovery with it",
                 add_certificate("an imposed recovery key", stranger, 4, founded), 4);

    add_charter("charter 2, which keeps only that renewal", founded, &unaware->certificate_hash, 1);
    add_descriptor("a node of the first key", acme);
    add_cut_off("the cut-off of the second key", once);
    add_evidence("two heads of the second key", once);
    ask_head(acme);
    ask_head(once);
    ask_head(twice);
    check_without_exceptions();
}

static void removal_freezing_and_renewal(void **state)
{
    (void)state;
    const struct fc_test_party *acme = add_admission("Acme", "acme", founded);
    const struct fc_test_party *renewed = add_certificate("its renewal", acme, 2, founded);
    const struct fc_hash carried[] = {acme->certificate_hash, renewed->certificate_hash};
    const struct fc_test_federation *second = add_charter("charter 2", founded, carried, 2);
    add_pin("the pin of charter 2", second);
    const struct fc_test_federation *rival = add_charter("a rival", founded, nullptr, 0);
    add_revocation("a removal of the first certificate", acme, FC_REVOKE_REMOVE, founded);
    add_revocation("a freeze under charter 2", renewed, FC_REVOKE_FREEZE, second);
    add_revocation("a removal under charter 2", renewed, FC_REVOKE_REMOVE, second);
    add_revocation("a removal under the rival", renewed, FC_REVOKE_REMOVE, rival);
    ask_head(add_certificate("a readmission", renewed, 3, second));
    ask_head(add_recovery("a recovery of the renewal", renewed, 1));
    add_descriptor("a node", acme);
    ask_head(acme);
    check_without_exceptions();
}

static void rule_sets(void **state)
{
    (void)state;
    const struct fc_test_party *acme = add_admission("Acme", "acme", founded);
    const struct fc_rule block = {.kind = FC_RULE_BLOCK, .serial = 1};
    const struct fc_rule lift = {.kind = FC_RULE_LIFT, .serial = 2};
    const struct fc_hash *federation = &founded->id;
    const struct fc_hash carried[] = {
        acme->certificate_hash,
        add_rule("a block", &acme->id, block, founded),
        add_rule("rule set 1", federation, section("validation", 1), founded),
    };
    add_rule("private on, which no list has", federation, section("private", 1), founded);
    const struct fc_test_federation *second = add_charter("charter 2", founded, carried, 3);
    add_pin("the pin of charter 2", second);
    const struct fc_test_federation *rival = add_charter("a rival", founded, nullptr, 0);
    const struct fc_test_federation *beyond = add_charter("its successor", rival, nullptr, 0);
    add_rule("a lift", &acme->id, lift, second);
    add_rule("rule set 2", federation, section("validation", 2), second);
    add_rule("another rule set 2", federation, section("validation", 2), second);
    add_rule("rule set 9 under that successor", federation, section("validation", 9), beyond);
    check_without_exceptions();
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(rival_charters_and_pins, setup, teardown),
        cmocka_unit_test_setup_teardown(member_admitted_beyond_a_rival, setup, teardown),
        cmocka_unit_test_setup_teardown(member_renewed_beyond_a_rival, setup, teardown),
        cmocka_unit_test_setup_teardown(recoveries_and_imposed_keys, setup, teardown),
        cmocka_unit_test_setup_teardown(removal_freezing_and_renewal, setup, teardown),
        cmocka_unit_test_setup_teardown(rule_sets, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
