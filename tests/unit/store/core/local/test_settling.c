/* A node pins a charter by itself, and retired governors can then no longer dispute it. */
#include "tests/support/replica_case.h"

#include "store/core/ledger/pins.h"
#include "store/core/local/settling.h"
#include "tests/support/governance.h"

static constexpr uint64_t day_ms = 24ull * 3600 * 1000;
static constexpr uint64_t period_ms = 14 * 24ull * 3600 * 1000;

static void run_on_day(struct fc_test_case *test, uint64_t day, uint64_t period)
{
    const uint64_t now_ms = FC_TEST_NOW_MS + day * day_ms;
    if (!fc_settling_is_due(test->a.replica, now_ms, period))
        return;
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_settling_run(test->a.replica, now_ms, period));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_false(fc_settling_is_due(test->a.replica, now_ms, period));
}

static const struct fc_ledger *ledger_of(const struct fc_test_case *test)
{
    return fc_replica_ledger(test->a.replica);
}

static bool is_disputed(const struct fc_test_case *test)
{
    bool disputed;
    assert_non_null(fc_ledger_charter(ledger_of(test), &disputed));
    return disputed;
}

/* Adds a successor of `before`, and returns its hash. */
static struct fc_hash add_successor(struct fc_test_case *test,
                                    const struct fc_test_federation *before, const char *label)
{
    struct fc_test_federation next = fc_test_successor(before, label, &test->acme.certificate_hash);
    const struct fc_hash hash = next.charter_hash;
    fc_test_add_charter(&test->a, &next);
    fc_test_federation_finish(&next);
    return hash;
}

static void test_a_rival_on_day_13_is_a_dispute(void **state)
{
    struct fc_test_case *test = *state;
    add_successor(test, &test->fed, "genuine");
    run_on_day(test, 0, period_ms);
    run_on_day(test, 13, period_ms);
    add_successor(test, &test->fed, "rival");
    run_on_day(test, 100, period_ms);
    assert_true(is_disputed(test));
    assert_int_equal(fc_ledger_settled_version(ledger_of(test)), 1);
}

static void test_a_rival_on_day_15_is_only_evidence(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_hash reported;
    const struct fc_hash genuine = add_successor(test, &test->fed, "genuine");
    run_on_day(test, 0, period_ms);
    fc_test_node_reopen(&test->a);
    run_on_day(test, 14, period_ms);
    const struct fc_hash rival = add_successor(test, &test->fed, "rival");
    fc_test_node_reopen(&test->a);
    assert_false(is_disputed(test));
    assert_true(fc_ledger_is_in_chain(ledger_of(test), &genuine));
    assert_true(fc_settling_has_new_rival(test->a.replica,
                                          fc_ledger_charter(ledger_of(test), nullptr), &reported));
    assert_true(fc_hash_eq(&reported, &rival));
    fc_test_pin(&test->a, &genuine); /* acknowledges it */
    assert_false(fc_settling_has_new_rival(test->a.replica,
                                           fc_ledger_charter(ledger_of(test), nullptr), &reported));
    fc_test_pin(&test->a, &rival); /* the operator has the last word */
    run_on_day(test, 100, period_ms);
    assert_true(fc_ledger_is_in_chain(ledger_of(test), &rival));
}

static void test_a_period_of_zero_never_ends(void **state)
{
    struct fc_test_case *test = *state;
    add_successor(test, &test->fed, "genuine");
    run_on_day(test, 0, 0);
    run_on_day(test, 1000, 0);
    assert_int_equal(fc_ledger_settled_version(ledger_of(test)), 1);
}

static void test_a_clock_that_was_ahead_starts_the_period_again(void **state)
{
    struct fc_test_case *test = *state;
    add_successor(test, &test->fed, "genuine");
    run_on_day(test, 4000, period_ms);
    run_on_day(test, 1, period_ms);
    run_on_day(test, 14, period_ms);
    assert_int_equal(fc_ledger_settled_version(ledger_of(test)), 1);
    run_on_day(test, 15, period_ms);
    assert_int_equal(fc_ledger_settled_version(ledger_of(test)), 2);
}

static void test_each_charter_has_its_own_period(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_federation second = fc_test_successor(&test->fed, "second", nullptr);
    fc_test_add_charter(&test->a, &second);
    run_on_day(test, 0, period_ms);
    add_successor(test, &second, "third");
    run_on_day(test, 10, period_ms);
    run_on_day(test, 23, period_ms);
    assert_int_equal(fc_ledger_settled_version(ledger_of(test)), 2);
    run_on_day(test, 24, period_ms);
    assert_int_equal(fc_ledger_settled_version(ledger_of(test)), 3);
    fc_test_federation_finish(&second);
}

static void test_a_pin_covers_earlier_charters(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_federation second = fc_test_successor(&test->fed, "second", nullptr);
    fc_test_add_charter(&test->a, &second);
    const struct fc_hash third = add_successor(test, &second, "third");
    fc_test_pin(&test->a, &third);
    fc_test_rotate(&test->fed, "rival", 3, nullptr, 0);
    fc_test_add_charter(&test->a, &test->fed);
    assert_false(is_disputed(test));
    fc_test_federation_finish(&second);
}

static void test_a_rival_brings_nothing_with_it(void **state)
{
    struct fc_test_case *test = *state;
    const struct fc_hash genuine = add_successor(test, &test->fed, "genuine");
    struct fc_test_federation rival = fc_test_successor(&test->fed, "rival", &genuine);
    struct fc_test_federation after = fc_test_successor(&rival, "after", nullptr);
    fc_test_pin(&test->a, &genuine);
    assert_ok(fc_test_add(&test->a, &rival.charter_record));
    assert_int_equal(fc_test_add(&test->a, &rival.carry_record), FC_E_EXCLUDED);
    assert_int_equal(fc_test_add(&test->a, &after.charter_record), FC_E_EXCLUDED);
    /* An operator who changes sides is not ready until the list has come. */
    fc_test_pin(&test->a, &rival.charter_hash);
    assert_true(fc_replica_lacks_pinned_charter(test->a.replica));
    assert_ok(fc_test_add(&test->a, &rival.carry_record));
    assert_ok(fc_test_add(&test->a, &after.charter_record));
    assert_false(fc_replica_lacks_pinned_charter(test->a.replica));
    /* What came before a pin stays, and the store is sound. */
    fc_test_pin(&test->a, &genuine);
    fc_test_node_reopen(&test->a);
    assert_non_null(fc_ledger_find(ledger_of(test), &after.charter_hash));
    assert_int_equal(fc_test_verify(&test->a, false), 0);
    fc_test_federation_finish(&rival);
    fc_test_federation_finish(&after);
}

static void test_a_dispute_stores_few_successors(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_federation rival = fc_test_successor(&test->fed, "rival", nullptr);
    unsigned stored = 1;
    add_successor(test, &test->fed, "genuine");
    enum fc_err err;
    while ((err = fc_test_add(&test->a, &rival.charter_record)) == FC_OK && stored++ < 1000)
        fc_test_rotate(&rival, "rival", 1, nullptr, 0);
    assert_int_equal(err, FC_E_DISPUTED);
    assert_int_equal(stored, 256);
    fc_test_federation_finish(&rival);
}

static void test_a_newcomer_that_is_shown_only_the_rival_waits(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_federation genuine = fc_test_successor(&test->fed, "genuine", nullptr);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_pin_when_held(test->a.replica, &genuine.charter_hash));
    assert_ok(fc_replica_commit(test->a.replica));
    add_successor(test, &test->fed, "rival");
    fc_test_node_reopen(&test->a);
    assert_true(fc_replica_lacks_pinned_charter(test->a.replica));
    fc_test_add_charter(&test->a, &genuine);
    assert_false(fc_replica_lacks_pinned_charter(test->a.replica));
    assert_true(fc_ledger_is_in_chain(ledger_of(test), &genuine.charter_hash));
    fc_test_federation_finish(&genuine);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_a_rival_on_day_13_is_a_dispute),
        FC_TEST_BOTH(test_a_rival_on_day_15_is_only_evidence),
        FC_TEST_BOTH(test_a_period_of_zero_never_ends),
        FC_TEST_BOTH(test_a_clock_that_was_ahead_starts_the_period_again),
        FC_TEST_BOTH(test_each_charter_has_its_own_period),
        FC_TEST_BOTH(test_a_pin_covers_earlier_charters),
        FC_TEST_BOTH(test_a_rival_brings_nothing_with_it),
        FC_TEST_ON(test_a_dispute_stores_few_successors, "", 0),
        FC_TEST_BOTH(test_a_newcomer_that_is_shown_only_the_rival_waits),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
