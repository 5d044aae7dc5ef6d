/* What a node remembers of imposed keys. test_governance_vectors.c has the rule itself. */
#include "tests/support/replica_case.h"

#include "store/core/local/imposed_keys.h"
#include "tests/support/governance.h"

static void remember(struct fc_test_case *test)
{
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_impositions_remember(test->a.replica, FC_TEST_NOW_MS));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_false(fc_impositions_are_new(test->a.replica));
}

static enum fc_imposed mark_of_acme(struct fc_test_case *test)
{
    struct fc_imposition mark;
    assert_ok(fc_imposition_latest(test->a.replica, &test->acme.id, &mark));
    return mark.what;
}

static void impose(struct fc_test_case *test)
{
    const struct fc_test_key key = fc_test_key("governors", 1);
    fc_test_renew(&test->acme, &test->fed, &key);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    assert_true(fc_impositions_are_new(test->a.replica));
    remember(test);
}

static void test_handing_the_feed_back_hides_nothing(void **state)
{
    struct fc_test_case *test = *state;
    const struct fc_test_key own = test->acme.feed;
    impose(test);
    fc_test_renew(&test->acme, &test->fed, &own);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    fc_test_recover(&test->acme, 1, 0);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    assert_int_equal(mark_of_acme(test), FC_IMPOSED_FEED_KEY);
}

static void test_omitting_the_certificate_hides_nothing(void **state)
{
    struct fc_test_case *test = *state;
    const struct fc_hash first = test->acme.certificate_hash;
    impose(test);
    fc_test_rotate(&test->fed, "next", 3, &first, 1);
    fc_test_add_charter(&test->a, &test->fed);
    fc_test_node_reopen(&test->a);
    assert_false(
        fc_ledger_in_force(fc_replica_ledger(test->a.replica), &test->acme.certificate_hash));
    assert_int_equal(mark_of_acme(test), FC_IMPOSED_FEED_KEY);
}

static void test_a_late_recovery_with_that_key_clears_the_mark(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf recovery = {};
    fc_test_recover(&test->acme, 1, 0);
    fc_buf_append(&recovery, test->acme.certificate_record.data, test->acme.certificate_record.len);
    fc_test_renew(&test->acme, &test->fed, nullptr);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    remember(test);
    assert_int_equal(mark_of_acme(test), FC_IMPOSED_FEED_KEY);
    assert_ok(fc_test_add(&test->a, &recovery));
    assert_int_equal(mark_of_acme(test), FC_IMPOSED_NOTHING);
    fc_buf_finish(&recovery);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_handing_the_feed_back_hides_nothing),
        FC_TEST_BOTH(test_omitting_the_certificate_hides_nothing),
        FC_TEST_BOTH(test_a_late_recovery_with_that_key_clears_the_mark),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
