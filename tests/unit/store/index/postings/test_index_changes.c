/* Many changes at once come to the same index as the same changes one by one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>

#include "store/core/replica/priv.h"
#include "store/index/postings/checksum.h"
#include "store/index/postings/postponed.h"
#include "store/index/postings/priv.h"
#include "store/search/run/query.h"
#include "tests/support/replica.h"

#define assert_ok(call) assert_int_equal(call, FC_OK)

enum { ENTRIES = 600, BYTES = 160 };

struct feed {
    struct fc_test_federation fed;
    struct fc_test_party acme;
    struct fc_test_node node;
    char keys[ENTRIES][32], contents[ENTRIES][BYTES];
};

static int set_up(void **state)
{
    struct feed *feed = calloc(1, sizeof *feed);
    assert_non_null(feed);
    fc_test_federation_init(&feed->fed, "changes", 1);
    fc_test_party_init(&feed->acme, &feed->fed, "acme");
    fc_test_node_init_index(&feed->node, FC_TEST_LMDB, &feed->fed, "a node");
    fc_test_admit(&feed->node, &feed->fed, &feed->acme);
    *state = feed;
    return 0;
}

static int tear_down(void **state)
{
    struct feed *feed = *state;
    fc_test_node_finish(&feed->node);
    fc_test_party_finish(&feed->acme);
    fc_test_federation_finish(&feed->fed);
    free(feed);
    return 0;
}

/* All entries say `word`; with `mixed` a third goes instead, and a third is ended. */
static enum fc_err publish(struct feed *feed, const char *word, bool mixed, enum fc_err sign_err)
{
    struct fc_test_batch batch = {.sign_err = sign_err};
    for (unsigned i = 0; i < ENTRIES; i++) {
        snprintf(feed->keys[i], sizeof feed->keys[i], "urn:offer:%u", i);
        snprintf(feed->contents[i], BYTES,
                 "{\"id\":\"%s\",\"type\":\"ServiceOffering\",\"name\":\"Büro %u\","
                 "\"description\":\"%s\"}",
                 feed->keys[i], i, word);
        if (mixed && i % 3 == 0)
            fc_test_batch_delete(&batch, feed->keys[i]);
        else if (mixed && i % 3 == 1)
            fc_test_batch_status(&batch, feed->keys[i], FC_STATUS_ENDED);
        else
            fc_test_batch_put(&batch, feed->keys[i], feed->contents[i]);
    }
    enum fc_err err = fc_test_publish(&feed->node, &feed->acme, &batch, nullptr);
    fc_test_batch_finish(&batch);
    return err;
}

static uint64_t found(struct feed *feed, const char *word)
{
    struct fc_query query;
    struct fc_query_result *result = nullptr;
    fc_query_init(&query);
    assert_ok(fc_query_clause(&query, false));
    assert_ok(fc_query_term(&query, FC_QUERY_DESCRIPTION, FC_QUERY_EXACT, fc_span_str(word)));
    assert_ok(fc_query_run(feed->node.replica, &query, &result));
    uint64_t total = result->total;
    fc_query_result_destroy(result);
    return total;
}

static void check(struct feed *feed, unsigned documents)
{
    struct fc_index_sums actual, expected;
    assert_ok(fc_index_sum_expected(feed->node.replica, &expected));
    assert_ok(fc_index_sum_actual(feed->node.replica, &actual));
    assert_int_equal(actual.documents, documents);
    assert_memory_equal(&actual, &expected, sizeof actual);
}

static bool tidy(struct feed *feed, uint32_t rows)
{
    bool more;
    assert_ok(fc_replica_begin(feed->node.replica));
    assert_ok(fc_replica_tidy(feed->node.replica, rows, &more));
    assert_ok(fc_replica_commit(feed->node.replica));
    return more;
}

/* The documents of the first delta lie in two chunks. */
static void changes_are_found_at_once_and_purged_later(void **state)
{
    struct feed *feed = *state;
    struct fc_index *index = feed->node.replica->index;
    index->next_doc = FC_DOCS_CHUNK - ENTRIES / 2;
    assert_ok(publish(feed, "granite", false, FC_OK));
    assert_int_equal(index->pending, 0);
    assert_int_equal(found(feed, "granite"), ENTRIES);
    check(feed, ENTRIES);

    assert_ok(publish(feed, "basalt", true, FC_OK));
    assert_int_equal(found(feed, "granite"), ENTRIES / 3);
    assert_int_equal(found(feed, "basalt"), ENTRIES / 3);
    assert_int_equal(index->purges, 2 * ENTRIES / 3);
    check(feed, 2 * ENTRIES / 3);

    for (unsigned left = 2 * ENTRIES / 3; left > 0; left -= 100) {
        assert_int_equal(tidy(feed, 100), left > 100);
        assert_int_equal(index->purges, left - 100);
        check(feed, 2 * ENTRIES / 3);
    }
}

static void abort_tidying(struct feed *feed)
{
    bool more;
    assert_ok(fc_replica_begin(feed->node.replica));
    assert_ok(fc_replica_tidy(feed->node.replica, ENTRIES, &more));
    fc_replica_abort(feed->node.replica);
}

/* Between its steps come an abort, more changes, and a commit that purges the same documents. */
static void a_purge_in_steps_keeps_the_index_sound(void **state)
{
    struct feed *feed = *state;
    struct fc_index *index = feed->node.replica->index;
    unsigned steps = 0;
    index->word_prefixes_after = ENTRIES / 2;
    index->purge_step_bytes = 128 * 1024;
    assert_ok(publish(feed, "granite", false, FC_OK));
    assert_ok(publish(feed, "basalt", false, FC_OK));
    while (tidy(feed, ENTRIES)) {
        check(feed, ENTRIES);
        if (++steps == 2)
            abort_tidying(feed);
        if (steps == 5)
            assert_ok(publish(feed, "gneiss", false, FC_OK));
        if (steps == 30) {
            index->purges_max = ENTRIES / 2;
            assert_ok(publish(feed, "marble", false, FC_OK));
        }
    }
    assert_true(steps > 30);
    assert_int_equal(index->purges, 0);
    assert_int_equal(found(feed, "marble"), ENTRIES);
    check(feed, ENTRIES);
}

static void commits_keep_what_waits_within_its_bound(void **state)
{
    struct feed *feed = *state;
    struct fc_index *index = feed->node.replica->index;
    index->purges_max = 100;
    assert_ok(publish(feed, "granite", false, FC_OK));
    assert_ok(publish(feed, "basalt", false, FC_OK));
    assert_int_equal(index->purges, 100);
    check(feed, ENTRIES);
}

/* Half of it was written already, at the end of a chunk. */
static void a_delta_that_is_not_signed_leaves_nothing(void **state)
{
    struct feed *feed = *state;
    feed->node.replica->index->next_doc = FC_DOCS_CHUNK - ENTRIES - ENTRIES / 6;
    assert_ok(publish(feed, "granite", false, FC_OK));
    assert_int_equal(publish(feed, "basalt", true, FC_E_COUNTER), FC_E_COUNTER);
    assert_int_equal(found(feed, "granite"), ENTRIES);
    check(feed, ENTRIES);
    assert_ok(publish(feed, "gneiss", true, FC_OK));
    assert_int_equal(found(feed, "gneiss"), ENTRIES / 3);
    check(feed, 2 * ENTRIES / 3);
}

/* Also after the delta itself is through, while its index is written. */
static void a_disk_that_fills_up_leaves_nothing(void **state)
{
    struct feed *feed = *state;
    unsigned refused = 0;
    assert_ok(publish(feed, "granite", false, FC_OK));
    for (uint32_t writes = 0;; writes += 211, refused++) {
        fc_kv_fault_arm(feed->node.fault, writes, FC_E_FULL);
        enum fc_err err = publish(feed, "basalt", true, FC_OK);
        fc_kv_fault_disarm(feed->node.fault);
        if (err == FC_OK)
            break;
        assert_int_equal(err, FC_E_FULL);
        check(feed, ENTRIES);
    }
    assert_true(refused > 10);
    check(feed, 2 * ENTRIES / 3);
}

static void a_bulk_change_purges_for_several_deltas_at_once(void **state)
{
    struct feed *feed = *state;
    struct fc_index *index = feed->node.replica->index;
    unsigned passes = 0;
    index->purges_max = 16 * ENTRIES;
    for (unsigned i = 0; i <= 20; i++) {
        const uint32_t before = index->purges;
        assert_ok(publish(feed, i % 2 ? "granite" : "basalt", false, FC_OK));
        assert_in_range(index->purges, 0, index->purges_max);
        passes += i > 0 && index->purges < before + ENTRIES;
    }
    assert_int_equal(passes, 2);
    check(feed, ENTRIES);
}

static void purging_goes_on_with_the_first_chunk_after_the_last(void **state)
{
    struct feed *feed = *state;
    struct fc_index *index = feed->node.replica->index;
    index->purges_max = 100;
    index->purge_from = ENTRIES - 10;
    assert_ok(publish(feed, "granite", false, FC_OK));
    assert_ok(publish(feed, "basalt", false, FC_OK));
    assert_int_equal(index->purges, 100);
    check(feed, ENTRIES);
}

/* Within the open transaction. `word` NULL deletes the entry. */
static void change_one(struct feed *feed, const char *key, const char *word, enum fc_err sign_err)
{
    struct fc_test_batch batch = {.sign_err = sign_err};
    char text[BYTES];
    if (word) {
        (void)snprintf(text, sizeof text, "{\"type\":\"ServiceOffering\",\"description\":\"%s\"}",
                       word);
        fc_test_batch_put(&batch, key, text);
    } else {
        fc_test_batch_delete(&batch, key);
    }
    assert_int_equal(fc_test_author(&feed->node, &feed->acme, &batch), sign_err);
    fc_test_batch_finish(&batch);
}

static void postponed_entries_are_indexed_as_they_are_committed(void **state)
{
    struct feed *feed = *state;
    struct fc_replica *replica = feed->node.replica;
    assert_ok(publish(feed, "granite", false, FC_OK));
    assert_ok(fc_replica_begin(replica));
    fc_replica_postpone_indexing(replica);
    change_one(feed, "urn:offer:1", "basalt", FC_OK);
    change_one(feed, "urn:offer:2", "gneiss", FC_E_COUNTER);
    change_one(feed, "urn:refused", "gneiss", FC_E_COUNTER);
    change_one(feed, "urn:twice", "gneiss", FC_OK);
    change_one(feed, "urn:twice", "basalt", FC_OK);
    change_one(feed, "urn:deleted", "gneiss", FC_OK);
    change_one(feed, "urn:deleted", nullptr, FC_OK);
    assert_int_equal(replica->index->next_doc, ENTRIES);
    assert_ok(fc_replica_commit(replica));
    assert_int_equal(found(feed, "granite"), ENTRIES - 1);
    assert_int_equal(found(feed, "basalt"), 2);
    assert_int_equal(found(feed, "gneiss"), 0);
    check(feed, ENTRIES + 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(changes_are_found_at_once_and_purged_later, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_purge_in_steps_keeps_the_index_sound, set_up, tear_down),
        cmocka_unit_test_setup_teardown(commits_keep_what_waits_within_its_bound, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_delta_that_is_not_signed_leaves_nothing, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(a_disk_that_fills_up_leaves_nothing, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_bulk_change_purges_for_several_deltas_at_once, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(purging_goes_on_with_the_first_chunk_after_the_last, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(postponed_entries_are_indexed_as_they_are_committed, set_up,
                                        tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
