/* A feed that is frozen while nodes hold different heads of it: they come to hold the same. */
#include "store/core/replica/priv.h"
#include "tests/support/replica_case.h"

static void publish(struct fc_test_case *test, struct fc_test_node *node, const char *key,
                    const char *content)
{
    fc_test_publish_one(node, &test->acme, key, content);
}

static void freeze(struct fc_test_case *test, struct fc_test_node *node, fc_version last_valid,
                   const struct fc_hash *last_head)
{
    struct fc_buf record = {};
    fc_test_revocation_at(&test->acme, &test->fed, last_valid, last_head, FC_REVOKE_FREEZE,
                          &record);
    assert_ok(fc_test_add(node, &record));
    fc_buf_finish(&record);
}

static enum fc_err judge(struct fc_test_case *test, struct fc_test_node *from,
                         struct fc_test_node *to)
{
    return fc_test_judge(from, to, &test->acme.id);
}

/* `a` goes on alone after 1.1 to 1.3, in which what 1.1 said is changed. */
static struct fc_feed part(struct fc_test_case *test)
{
    publish(test, &test->a, "urn:one", "{\"a\":1}");
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, true));
    publish(test, &test->a, "urn:two", "{\"a\":2}");
    publish(test, &test->a, "urn:one", "{\"a\":3}");
    return fc_test_feed(&test->b, &test->acme.id);
}

static void test_the_named_head_stands(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_feed valid = part(test);
    freeze(test, &test->a, valid.version, &valid.head_hash);
    freeze(test, &test->b, valid.version, &valid.head_hash);
    assert_int_equal(judge(test, &test->a, &test->b), FC_E_REVOKED);
    assert_int_equal(judge(test, &test->b, &test->a), FC_E_GAP);
    assert_ok(fc_test_catch_up(&test->b, &test->a, &test->acme.id, FC_LOAD_WALK, FC_BLOCK_BYTES));
    fc_test_expect_equal(&test->a, &test->b);
    fc_test_expect(&test->a, &test->acme.id, "urn:one", "{\"a\":1}");
    fc_test_expect(&test->a, &test->acme.id, "urn:two", nullptr);
    assert_int_equal(judge(test, &test->b, &test->a), FC_E_KNOWN);
}

static void test_else_the_lowest_above(void **state)
{
    struct fc_test_case *test = *state;
    publish(test, &test->a, "urn:zero", "{}");
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, true));
    part(test);
    freeze(test, &test->a, fc_version_make(1, 1), nullptr);
    freeze(test, &test->b, fc_version_make(1, 1), nullptr);
    assert_int_equal(judge(test, &test->a, &test->b), FC_E_REVOKED);
    assert_int_equal(judge(test, &test->b, &test->a), FC_E_GAP);
    assert_ok(fc_test_catch_up(&test->b, &test->a, &test->acme.id, FC_LOAD_WHOLE, FC_BLOCK_BYTES));
    fc_test_expect_equal(&test->a, &test->b);
}

static void test_else_the_highest_below(void **state)
{
    struct fc_test_case *test = *state;
    part(test);
    freeze(test, &test->a, fc_version_make(1, 9), nullptr);
    freeze(test, &test->b, fc_version_make(1, 9), nullptr);
    assert_int_equal(judge(test, &test->b, &test->a), FC_E_STALE);
    assert_int_equal(judge(test, &test->a, &test->b), FC_E_GAP);
    assert_ok(
        fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_CHANGES, FC_BLOCK_BYTES));
    fc_test_expect_equal(&test->a, &test->b);
}

/* `b` still has the key: it signs on, and it signs other heads at versions that were there. */
static void test_a_thief_changes_nothing(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_feed valid = part(test);
    freeze(test, &test->a, valid.version, nullptr);
    publish(test, &test->b, "urn:one", "{\"by\":\"a thief\"}");
    assert_int_equal(judge(test, &test->b, &test->a), FC_E_CONTESTED);
    for (int i = 0; i < 4; i++)
        publish(test, &test->b, "urn:more", i % 2 ? "{\"by\":\"him\"}" : "{\"by\":\"a thief\"}");
    assert_int_equal(judge(test, &test->b, &test->a), FC_E_REVOKED);
    fc_test_expect(&test->a, &test->acme.id, "urn:one", "{\"a\":3}");
}

static void test_a_newcomer_takes_what_is_there(void **state)
{
    struct fc_test_case *test = *state;
    publish(test, &test->a, "urn:one", "{\"a\":1}");
    publish(test, &test->a, "urn:two", "{\"a\":2}");
    freeze(test, &test->a, fc_version_make(1, 1), nullptr);
    freeze(test, &test->b, fc_version_make(1, 1), nullptr);
    assert_int_equal(judge(test, &test->a, &test->b), FC_E_GAP);
    assert_ok(fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_WHOLE, FC_BLOCK_BYTES));
    fc_test_expect_equal(&test->a, &test->b);
    assert_true(fc_replica_hidden(test->b.replica, &test->acme.id, fc_version_make(1, 2)));
}

/* Its next head follows the last it signed, though the feed stands further back. */
static void test_after_a_lift_its_owner_goes_on(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_feed valid = part(test), last = fc_test_feed(&test->a, &test->acme.id), next;
    freeze(test, &test->a, valid.version, &valid.head_hash);
    freeze(test, &test->b, valid.version, &valid.head_hash);
    assert_ok(fc_test_catch_up(&test->b, &test->a, &test->acme.id, FC_LOAD_WALK, FC_BLOCK_BYTES));
    test->acme.certificate.g++;
    fc_test_certify(&test->acme, &test->fed);
    fc_test_admit(&test->a, &test->fed, &test->acme);
    fc_test_admit(&test->b, &test->fed, &test->acme);
    fc_version version;
    struct fc_hash hash;
    assert_ok(fc_replica_highest_head(test->a.replica, &test->acme.id, &version, &hash));
    assert_int_equal(version, last.version);
    assert_true(fc_hash_eq(&hash, &last.head_hash));
    publish(test, &test->a, "urn:three", "{\"a\":4}");
    next = fc_test_feed(&test->a, &test->acme.id);
    assert_int_equal(next.version, last.version + 1);
    assert_int_equal(next.entries, 2);
    assert_int_equal(judge(test, &test->a, &test->b), FC_E_GAP);
    assert_ok(
        fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_CHANGES, FC_BLOCK_BYTES));
    fc_test_expect_equal(&test->a, &test->b);
    fc_test_expect(&test->b, &test->acme.id, "urn:one", "{\"a\":1}");
}

/* -- what was taken back and has no successor ----------------------------------------------------
 */

static bool is_seen(struct fc_test_case *test, struct fc_test_node *node)
{
    struct fc_feed feed;
    struct fc_entry entry;
    struct fc_buf hold = {};
    struct fc_digest digest;
    struct fc_hash key_hash = fc_key_hash(fc_span_str("urn:one"));
    bool has_feed = fc_replica_feed(node->replica, &test->acme.id, &feed) == FC_OK;
    bool has_entry =
        fc_replica_entry(node->replica, &test->acme.id, &key_hash, &hold, &entry) == FC_OK;
    assert_ok(fc_replica_digest(node->replica, &digest));
    fc_buf_finish(&hold);
    assert_int_equal(has_entry, has_feed);
    assert_int_equal(digest.feeds, has_feed);
    assert_int_equal(digest.entries > 0, has_feed);
    assert_int_equal(fc_test_verify(node, false), 0);
    return has_feed;
}

/* `a` hears of the removal, then of the new certificate; `b` was away, and hears the new one first.
 */
static void test_removed_and_admitted_again(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_buf removal = {};
    publish(test, &test->a, "urn:one", "{\"a\":1}");
    assert_ok(fc_test_pass_delta(&test->a, &test->b, &test->acme.id, true));
    fc_test_revocation(&test->acme, &test->fed, 0, FC_REVOKE_REMOVE, &removal);
    assert_ok(fc_test_add(&test->a, &removal));
    test->acme.certificate.g++;
    test->acme.certificate.incarnation++;
    fc_test_certify(&test->acme, &test->fed);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    assert_ok(fc_test_add(&test->b, &test->acme.certificate_record));
    assert_ok(fc_test_add(&test->b, &removal));
    assert_false(is_seen(test, &test->a));
    assert_false(is_seen(test, &test->b));
    fc_test_expect_equal(&test->a, &test->b);
    publish(test, &test->a, "urn:one", "{\"a\":2}");
    assert_ok(fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_WALK, FC_BLOCK_BYTES));
    assert_true(is_seen(test, &test->b));
    fc_test_expect(&test->b, &test->acme.id, "urn:one", "{\"a\":2}");
    fc_test_expect_equal(&test->a, &test->b);
    fc_buf_finish(&removal);
}

/* Nothing is lost when governors forget somebody. */
static void test_not_carried_over_and_back(void **state)
{
    struct fc_test_case *test = *state;
    publish(test, &test->a, "urn:one", "{\"a\":1}");
    fc_test_rotate(&test->fed, "next", 3, nullptr, 0);
    assert_ok(fc_test_add(&test->a, &test->fed.charter_record));
    assert_false(is_seen(test, &test->a));
    fc_test_node_reopen(&test->a);
    assert_false(is_seen(test, &test->a));
    test->acme.certificate.g++;
    fc_test_certify(&test->acme, &test->fed);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    assert_true(is_seen(test, &test->a));
    fc_test_expect(&test->a, &test->acme.id, "urn:one", "{\"a\":1}");
}

/* As a store of a release that set nothing aside has it. */
static void test_an_old_store_is_looked_at_again(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_replica_row row;
    publish(test, &test->a, "urn:one", "{\"a\":1}");
    fc_test_recover(&test->acme, 1, 0);
    assert_ok(fc_test_add(&test->a, &test->acme.certificate_record));
    assert_false(is_seen(test, &test->a));
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_row_get(test->a.replica, &test->acme.id, &row));
    row.feed.aside = false;
    assert_ok(fc_replica_row_store(test->a.replica, &row));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_true(is_seen(test, &test->a));
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_settle(test->a.replica));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_false(is_seen(test, &test->a));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_the_named_head_stands),
        FC_TEST_BOTH(test_else_the_lowest_above),
        FC_TEST_BOTH(test_else_the_highest_below),
        FC_TEST_BOTH(test_a_thief_changes_nothing),
        FC_TEST_BOTH(test_a_newcomer_takes_what_is_there),
        FC_TEST_BOTH(test_after_a_lift_its_owner_goes_on),
        FC_TEST_BOTH(test_removed_and_admitted_again),
        FC_TEST_BOTH(test_not_carried_over_and_back),
        FC_TEST_BOTH(test_an_old_store_is_looked_at_again),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
