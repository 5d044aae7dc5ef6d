/* Retired governors cannot use up the numbers that new records need. */
#include "tests/support/replica_case.h"

#include "store/core/ledger/decisions/feed_restart.h"
#include "store/core/ledger/decisions/numbers.h"
#include "tests/support/governance.h"

/* The first charter's governors, in test->fed, are then retired. */
static struct fc_hash rotate(struct fc_test_case *test, const char *label,
                             const struct fc_hash *carried)
{
    struct fc_test_federation next = fc_test_successor(&test->fed, label, carried);
    const struct fc_hash hash = next.charter_hash;
    fc_test_add_charter(&test->a, &next);
    fc_test_federation_finish(&next);
    return hash;
}

static void certify(struct fc_test_case *test, uint64_t g, uint16_t incarnation)
{
    test->acme.certificate.g = g;
    test->acme.certificate.incarnation = incarnation;
    fc_test_certify(&test->acme, &test->fed);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
}

static void add_rule(struct fc_test_case *test, uint64_t serial)
{
    struct fc_buf rule = {};
    fc_test_privacy_rule(&test->fed, true, serial, &rule);
    assert_ok(fc_test_add(&test->a, &rule));
    fc_buf_finish(&rule);
}

static void expect_numbers(struct fc_test_case *test, uint64_t last_g, uint16_t last_incarnation,
                           uint64_t next_serial)
{
    const struct fc_ledger *ledger = fc_replica_ledger(test->a.replica);
    const struct fc_hash name = fc_key_hash(fc_span_str("private")), *id = &test->acme.id;
    assert_int_equal(fc_ledger_last_g(ledger, id), last_g);
    assert_int_equal(fc_ledger_last_incarnation(ledger, id, FC_SKIPPED_INCARNATIONS_MAX),
                     last_incarnation);
    assert_int_equal(fc_ledger_next_serial(ledger, &test->fed.id, &name), next_serial);
}

static void test_only_numbers_that_are_close_by_are_skipped(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf revocation = {};
    const struct fc_hash first = test->acme.certificate_hash;
    const struct fc_hash genuine = rotate(test, "genuine", &first);
    certify(test, FC_NUMBER_MAX, UINT16_MAX);
    fc_test_revocation(&test->acme, &test->fed, 0, FC_REVOKE_FREEZE, &revocation);
    assert_ok(fc_test_add(&test->a, &revocation));
    add_rule(test, FC_NUMBER_MAX);
    expect_numbers(test, 1, 1, 1);
    certify(test, 3, 4);
    add_rule(test, 5);
    expect_numbers(test, 3, 4, 6);
    rotate(test, "rival", &first); /* the first charter is in force again */
    expect_numbers(test, FC_NUMBER_MAX, UINT16_MAX, FC_NUMBER_MAX + 1);
    fc_test_pin(&test->a, &genuine);
    expect_numbers(test, 3, 4, 6);
    fc_buf_finish(&revocation);
}

static void test_a_later_dispute_revives_no_numbers(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_federation second =
        fc_test_successor(&test->fed, "second", &test->acme.certificate_hash);
    struct fc_test_federation left = fc_test_successor(&second, "left", nullptr);
    struct fc_test_federation right = fc_test_successor(&second, "right", nullptr);
    fc_test_add_charter(&test->a, &second);
    certify(test, FC_NUMBER_MAX, UINT16_MAX);
    fc_test_add_charter(&test->a, &left);
    fc_test_add_charter(&test->a, &right);
    add_rule(test, FC_NUMBER_MAX);
    expect_numbers(test, 1, 1, 1);
    test->acme.certificate.g = 5000; /* under a charter that a pin may choose */
    test->acme.certificate.incarnation = 500;
    fc_test_certify(&test->acme, &left);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    expect_numbers(test, 5000, 500, 1);
    fc_test_federation_finish(&second);
    fc_test_federation_finish(&left);
    fc_test_federation_finish(&right);
}

static void test_an_owner_keeps_recoveries_whatever_lapses(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_certificate recovery = test->acme.certificate;
    rotate(test, "genuine", &test->acme.certificate_hash);
    for (uint16_t incarnation = 2; incarnation < 100; incarnation++)
        certify(test, incarnation, incarnation);
    assert_ok(fc_certificate_recover(fc_replica_ledger(test->a.replica), 0, &recovery));
    assert_int_equal(recovery.r, 33);
}

/* During a dispute the retired governors rule, and nodes accept what their key signs. */
static void test_an_owner_recovers_below_a_head_from_a_dispute(void **state)
{
    struct fc_test_case *test = *state;
    const struct fc_certificate own = test->acme.certificate;
    const struct fc_hash first = test->acme.certificate_hash;
    struct fc_feed feed;
    fc_test_publish_one(&test->a, &test->acme, "urn:own", "{}");
    const struct fc_hash genuine = rotate(test, "genuine", &first);
    rotate(test, "rival", &first);
    test->acme.feed = fc_test_key("retired", 0);
    test->acme.certificate.feed_key = test->acme.feed.pub;
    test->acme.certificate.floor = 1;
    certify(test, 2, UINT16_MAX);
    fc_test_publish_one(&test->a, &test->acme, "urn:foreign", "{}");
    fc_test_pin(&test->a, &genuine);
    assert_int_equal(fc_replica_feed(test->a.replica, &test->acme.id, &feed), FC_E_MISSING);
    test->acme.certificate = own;
    fc_test_recover(&test->acme, 1, 1);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    fc_test_publish_one(&test->a, &test->acme, "urn:again", "{}");
    fc_test_publish_one(&test->a, &test->acme, "urn:further", "{}");
    assert_int_equal(fc_test_feed(&test->a, &test->acme.id).version, fc_version_make(2, 3));
    assert_int_equal(fc_test_verify(&test->a, false), 0);
}

static void test_certificates_that_do_not_count_are_few(void **state)
{
    struct fc_test_case *test = *state;
    rotate(test, "genuine", &test->acme.certificate_hash);
    for (uint64_t g = 2; g < 2 + 256; g++)
        certify(test, g, 1);
    fc_test_renew(&test->acme, &test->fed, nullptr);
    assert_int_equal(fc_test_add(&test->a, &test->acme.certificate_record), FC_E_AGAIN);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_only_numbers_that_are_close_by_are_skipped),
        FC_TEST_BOTH(test_a_later_dispute_revives_no_numbers),
        FC_TEST_ON(test_an_owner_keeps_recoveries_whatever_lapses, "", 0),
        FC_TEST_BOTH(test_an_owner_recovers_below_a_head_from_a_dispute),
        FC_TEST_ON(test_certificates_that_do_not_count_are_few, "", 0),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
