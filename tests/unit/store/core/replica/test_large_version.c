/* Reading one version by itself, and rebuilding its operations at the receiver. */
#include "tests/support/replica_case.h"

#include <stdio.h>
#include <string.h>

#include "store/core/replica/large_version.h"

enum { COUNT = 100, DOCUMENT_BYTES = 1000, BLOCK_BYTES = 20000 };
static char keys[3 * COUNT][32], documents[3 * COUNT][DOCUMENT_BYTES + 1];

static void add_puts(struct fc_test_batch *batch, unsigned first, unsigned count, char filler)
{
    for (unsigned i = first; i < first + count; i++) {
        (void)snprintf(keys[i], sizeof keys[i], "urn:offer:%u", i);
        memset(documents[i], filler, DOCUMENT_BYTES);
        fc_test_batch_put(batch, keys[i], documents[i]);
    }
}

static fc_version publish(struct fc_test_case *test, struct fc_test_batch *batch)
{
    fc_version version;
    assert_ok(fc_test_publish(&test->a, &test->acme, batch, &version));
    fc_test_batch_finish(batch);
    *batch = (struct fc_test_batch){};
    return version;
}

static fc_version publish_puts(struct fc_test_case *test, unsigned first, unsigned count,
                               char filler)
{
    struct fc_test_batch batch = {};
    add_puts(&batch, first, count, filler);
    return publish(test, &batch);
}

/* Passes the version after `since` from a to b, and returns the bytes of its documents. */
static size_t pass_next(struct fc_test_case *test, fc_version since)
{
    struct fc_large_version large;
    struct fc_version_block block = {};
    struct fc_load *load;
    struct fc_buf head = {};
    struct fc_record record;
    size_t bytes = 0;
    assert_ok(fc_large_version_find(test->a.replica, &test->acme.id, since, &large));
    assert_ok(fc_large_version_check(test->a.replica, &large));
    assert_ok(fc_replica_begin(test->b.replica));
    assert_ok(fc_load_begin(test->b.replica, &test->acme.id,
                            since == 0 ? FC_LOAD_WHOLE : FC_LOAD_CHANGES, &load));
    while (!block.is_last) {
        const struct fc_resume from = block.next;
        assert_ok(fc_large_version_read(test->a.replica, &large, &from, BLOCK_BYTES, &block));
        assert_false(block.lacks_documents);
        assert_ok(fc_load_add(load, fc_buf_span(&block.items), fc_buf_span(&block.frames)));
        bytes += block.frames.len;
        fc_buf_finish(&block.items);
        fc_buf_finish(&block.frames);
    }
    assert_ok(fc_large_version_head(test->a.replica, &large, &head));
    assert_ok(fc_record_parse(fc_buf_span(&head), &record));
    assert_ok(fc_load_finish(load, &record, FC_TEST_NOW_MS));
    assert_ok(fc_replica_commit(test->b.replica));
    fc_buf_finish(&head);
    return bytes;
}

static bool has_ops(struct fc_test_case *test)
{
    struct fc_buf head = {};
    bool result = false;
    assert_ok(fc_replica_head(test->b.replica, &test->acme.id, &head, nullptr, &result));
    fc_buf_finish(&head);
    return result;
}

static void puts_statuses_and_deletes_are_rebuilt(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_batch batch = {};
    const fc_version first = publish_puts(test, 0, 2 * COUNT, 'a');
    pass_next(test, 0);
    assert_true(has_ops(test));

    add_puts(&batch, COUNT + COUNT / 2, COUNT, 'b'); /* half of them replace entries */
    for (unsigned i = 0; i < COUNT / 2; i++) {
        fc_test_batch_status(&batch, keys[i], FC_STATUS_DEPRECATED);
        fc_test_batch_delete(&batch, keys[COUNT / 2 + i]);
    }
    publish(test, &batch);
    /* Only the puts bring documents, each with one byte before it. */
    assert_int_equal(pass_next(test, first), COUNT * (DOCUMENT_BYTES + 1));
    assert_true(has_ops(test));
    fc_test_expect(&test->b, &test->acme.id, keys[0], documents[0]);
    fc_test_expect_equal(&test->a, &test->b);
}

static void an_earlier_version_is_read_while_it_is_intact(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_large_version large;
    const fc_version first = publish_puts(test, 0, COUNT, 'a');
    publish_puts(test, COUNT, COUNT, 'a');
    pass_next(test, 0);
    assert_int_equal(fc_test_feed(&test->b, &test->acme.id).version, first);

    publish_puts(test, COUNT, 1, 'b');
    assert_ok(fc_large_version_find(test->a.replica, &test->acme.id, first, &large));
    assert_int_equal(fc_large_version_check(test->a.replica, &large), FC_E_STALE);
    assert_int_equal(fc_large_version_find(test->a.replica, &test->acme.id, first + 1, &large),
                     FC_E_MISSING); /* it is small */
}

static void merged_versions_get_no_operations(void **state)
{
    struct fc_test_case *test = *state;
    publish_puts(test, 0, COUNT, 'a');
    pass_next(test, 0);
    publish_puts(test, COUNT, 1, 'a');
    publish_puts(test, COUNT + 1, 1, 'a');
    assert_ok(fc_test_catch_up(&test->a, &test->b, &test->acme.id, FC_LOAD_CHANGES, BLOCK_BYTES));
    assert_false(has_ops(test));
}

static void a_local_takedown_counts_as_a_withdrawal(void **state)
{
    struct fc_test_case *test = *state;
    publish_puts(test, 0, COUNT, 'a');
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(keys[0]));
    const uint64_t before = fc_replica_withdrawals(test->a.replica);
    assert_ok(fc_replica_begin(test->a.replica));
    assert_ok(fc_replica_takedown_local(test->a.replica, &test->acme.id, &key_hash,
                                        fc_span_str("an order"), true));
    assert_ok(fc_replica_commit(test->a.replica));
    assert_true(fc_replica_withdrawals(test->a.replica) > before);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FC_TEST_BOTH(puts_statuses_and_deletes_are_rebuilt),
        FC_TEST_BOTH(an_earlier_version_is_read_while_it_is_intact),
        FC_TEST_BOTH(merged_versions_get_no_operations),
        FC_TEST_BOTH(a_local_takedown_counts_as_a_withdrawal),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
