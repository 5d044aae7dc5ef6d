#include "tests/support/replica_case.h"

#include <stdio.h>

#include "store/search/run/query.h"

enum { ENTRIES = 200 }; /* in each of two feeds: only together are they indexed as a batch */

static void publish(struct fc_test_node *node, const struct fc_test_party *party, const char *word)
{
    static char texts[ENTRIES][2][64];
    struct fc_test_batch batch = {};
    for (unsigned i = 0; i < ENTRIES; i++) {
        (void)snprintf(texts[i][0], sizeof texts[i][0], "urn:offer:%u", i);
        (void)snprintf(texts[i][1], sizeof texts[i][1], "{\"name\":\"%s %u\"}", word, i);
        fc_test_batch_put(&batch, texts[i][0], texts[i][1]);
    }
    assert_ok(fc_test_publish(node, party, &batch, nullptr));
    fc_test_batch_finish(&batch);
}

static uint64_t hits(struct fc_test_node *node, const char *word)
{
    static struct fc_query query;
    struct fc_query_fault fault;
    struct fc_query_result *result = nullptr;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(word), &fault));
    assert_ok(fc_query_run(node->replica, &query, &result));
    uint64_t total = result->total;
    fc_query_result_destroy(result);
    return total;
}

static void receive(struct fc_test_node *from, struct fc_load *load, const struct fc_hash *feed,
                    size_t bytes)
{
    struct fc_buf items = {}, frames = {};
    struct fc_resume at = {};
    bool done;
    assert_ok(fc_replica_read_changes(from->replica, feed, fc_version_make(1, 1), &at, bytes,
                                      &items, &frames, &done));
    assert_ok(fc_load_add(load, fc_buf_span(&items), fc_buf_span(&frames)));
    fc_buf_finish(&items);
    fc_buf_finish(&frames);
}

/* Of the second feed's changes, about `second_bytes` arrive. */
static void catch_up(struct fc_test_case *test, size_t second_bytes, enum fc_err expected)
{
    const struct fc_test_party *parties[] = {&test->acme, &test->other};
    struct fc_test_node node;
    struct fc_load_end ends[2];
    struct fc_buf heads[2] = {{0}};
    fc_test_node_init_index(&node, test->backend, &test->fed, "indexed");
    fc_test_admit(&test->a, &test->fed, &test->other);
    for (size_t i = 0; i < 2; i++) {
        fc_test_admit(&node, &test->fed, parties[i]);
        publish(&test->a, parties[i], "apple");
        assert_ok(fc_test_catch_up(&test->a, &node, &parties[i]->id, FC_LOAD_WHOLE, 1 << 20));
        publish(&test->a, parties[i], "zebra");
    }
    assert_ok(fc_replica_begin(node.replica));
    for (size_t i = 0; i < 2; i++) {
        ends[i].head = fc_test_head_of(&test->a, &parties[i]->id, &heads[i]);
        assert_ok(fc_load_begin(node.replica, &parties[i]->id, FC_LOAD_CHANGES, &ends[i].load));
        receive(&test->a, ends[i].load, &parties[i]->id, i == 0 ? 1 << 20 : second_bytes);
    }
    assert_int_equal(fc_load_finish_together(ends, 2, FC_TEST_NOW_MS), expected);
    if (expected != FC_OK) {
        assert_ok(fc_load_finish(ends[0].load, &ends[0].head, FC_TEST_NOW_MS));
        assert_int_equal(fc_load_finish(ends[1].load, &ends[1].head, FC_TEST_NOW_MS), FC_E_ROOT);
        fc_load_abort(ends[1].load);
    }
    assert_ok(fc_replica_commit(node.replica));
    for (int tidied = 0; tidied < 2; tidied++) {
        bool more;
        assert_int_equal(hits(&node, "zebra"), expected == FC_OK ? 2 * ENTRIES : ENTRIES);
        assert_int_equal(hits(&node, "apple"), expected == FC_OK ? 0 : ENTRIES);
        assert_int_equal(fc_test_verify(&node, false), 0);
        assert_ok(fc_replica_begin(node.replica));
        assert_ok(fc_replica_tidy(node.replica, 1000, &more));
        assert_ok(fc_replica_commit(node.replica));
    }
    fc_buf_finish(&heads[0]);
    fc_buf_finish(&heads[1]);
    fc_test_node_finish(&node);
}

static void test_two_feeds_are_finished_and_indexed_together(void **state)
{
    catch_up(*state, 1 << 20, FC_OK);
}

static void test_one_wrong_root_leaves_both_to_be_finished_alone(void **state)
{
    catch_up(*state, 15000, FC_E_AGAIN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FC_TEST_ON(test_two_feeds_are_finished_and_indexed_together, " (memory)", 0),
        FC_TEST_ON(test_two_feeds_are_finished_and_indexed_together, " (lmdb)", 1),
        FC_TEST_ON(test_one_wrong_root_leaves_both_to_be_finished_alone, " (memory)", 0),
        FC_TEST_ON(test_one_wrong_root_leaves_both_to_be_finished_alone, " (lmdb)", 1),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
