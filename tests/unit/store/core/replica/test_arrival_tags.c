/* Tags of arrivals: which arrival has which, and which positions a rollback makes invalid. */
#include "tests/support/replica_case.h"

#include <stdio.h>

#include "store/core/replica/arrival_tags.h"

/* Adds one arrival, and returns its index. */
static uint64_t add_arrival(struct fc_test_case *test, struct fc_test_node *node)
{
    char content[32];
    const uint64_t index = fc_replica_arrival_mark(node->replica).index + 1;
    (void)snprintf(content, sizeof content, "{\"a\":%u}", (unsigned)index);
    fc_test_publish_one(node, &test->acme, "urn:one", content);
    assert_int_equal(fc_replica_arrival_mark(node->replica).index, index);
    return index;
}

static uint32_t renew(struct fc_test_node *node, uint64_t random)
{
    fc_arrival_tag_renew(node->replica, random);
    return fc_arrival_tag_current(node->replica);
}

static uint32_t tag_at(struct fc_test_node *node, uint64_t index)
{
    uint32_t tag;
    assert_ok(fc_arrival_tag_at(node->replica, index, &tag));
    return tag;
}

static void test_arrivals_keep_their_tags(void **state)
{
    struct fc_test_case *test = *state;
    const uint64_t untagged = add_arrival(test, &test->a);
    const uint32_t first = renew(&test->a, 0);
    assert_int_not_equal(first, 0);
    add_arrival(test, &test->a);
    add_arrival(test, &test->a);
    fc_test_node_reopen(&test->a);
    renew(&test->a, 5); /* stores nothing */
    const uint32_t second = renew(&test->a, UINT64_MAX);
    assert_true(second < FC_ARRIVAL_TAG_RANGE);
    add_arrival(test, &test->a);

    assert_int_equal(tag_at(&test->a, 0), 0);
    assert_int_equal(tag_at(&test->a, untagged), 0);
    assert_int_equal(tag_at(&test->a, untagged + 1), first);
    assert_int_equal(tag_at(&test->a, untagged + 2), first);
    assert_int_equal(tag_at(&test->a, untagged + 3), second);
}

static void test_a_tag_outlives_an_aborted_transaction(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_batch batch = {};
    const uint32_t tag = renew(&test->a, 7);
    fc_test_batch_put(&batch, "urn:lost", "{}");
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_test_author(&test->a, &test->acme, &batch));
    fc_replica_abort(test->a.replica);
    fc_test_batch_finish(&batch);
    assert_int_equal(tag_at(&test->a, add_arrival(test, &test->a)), tag);
}

static void test_positions_after_a_rollback(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_node *lost = &test->a, snapshot;
    /* The same label gives the same epoch. */
    fc_test_node_init(&snapshot, test->backend, &test->fed, "node a");
    fc_test_admit(&snapshot, &test->fed, &test->acme);
    renew(lost, 1);
    renew(&snapshot, 1);
    const uint64_t shared = add_arrival(test, lost);
    assert_int_equal(add_arrival(test, &snapshot), shared);
    const uint64_t later = add_arrival(test, lost);
    uint64_t epoch;
    assert_ok(fc_arrival_tagged_epoch(lost->replica, later, &epoch));

    renew(&snapshot, 2);
    assert_int_equal(fc_arrival_position_check(snapshot.replica, epoch, later), FC_E_STALE);
    assert_int_equal(add_arrival(test, &snapshot), later);
    assert_int_equal(fc_arrival_position_check(snapshot.replica, epoch, later), FC_E_STALE);
    assert_ok(fc_arrival_position_check(snapshot.replica, epoch, shared));
    assert_int_equal(fc_arrival_position_check(test->b.replica, epoch, 1), FC_E_UNKNOWN);
    const uint64_t plain_epoch = fc_replica_arrival_mark(lost->replica).epoch;
    assert_ok(fc_arrival_position_check(snapshot.replica, plain_epoch, later));
    fc_test_node_finish(&snapshot);
}

static void test_the_oldest_tag_is_dropped(void **state)
{
    struct fc_test_case *test = *state;
    const uint64_t first = 100;
    assert_ok(fc_replica_begin(test->a.replica));
    for (uint64_t i = 0; i <= FC_ARRIVAL_TAGS_MAX; i++) {
        assert_int_equal(tag_at(&test->a, first) != 0, i > 0);
        renew(&test->a, i);
        assert_ok(fc_arrival_tag_store(test->a.replica, first + i));
    }
    assert_int_equal(tag_at(&test->a, first), 0);
    assert_int_not_equal(tag_at(&test->a, first + 1), 0);
    assert_int_equal(tag_at(&test->a, first + FC_ARRIVAL_TAGS_MAX),
                     fc_arrival_tag_current(test->a.replica));
    fc_replica_abort(test->a.replica);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(test_arrivals_keep_their_tags),
        FC_TEST_BOTH(test_a_tag_outlives_an_aborted_transaction),
        FC_TEST_ON(test_positions_after_a_rollback, "", 0),
        FC_TEST_ON(test_the_oldest_tag_is_dropped, "", 1),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
