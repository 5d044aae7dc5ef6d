/* Searches on other threads, while the writer changes the entries and renews the index. */
#include "tests/support/replica_case.h"

#include <stdatomic.h>

#include "store/core/replica/reader.h"
#include "store/index/postings/rebuild.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/search/run/query.h"
#include "store/util/thread.h"
#include "tests/support/tempdir.h"

enum { RENEWALS = 20, SEARCHERS = 2 };

static const char alder[] = "{\"id\":\"urn:a\",\"type\":\"x\",\"name\":\"alder\"}";
static const char birch[] = "{\"id\":\"urn:a\",\"type\":\"x\",\"name\":\"birch\"}";

/* The number of hits, or -1. It asserts nothing, so any thread may call it. */
static int found(struct fc_replica *replica, const char *text)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    if (fc_query_parse(&query, fc_span_str(text), nullptr) != FC_OK ||
        fc_query_run(replica, &query, &result) != FC_OK)
        return -1;
    int total = result->hit_count == result->total ? (int)result->total : -1;
    fc_query_result_destroy(result);
    return total;
}

/* The usual test nodes wrap their database, and so have no readers. */
static struct fc_readers *begin(struct fc_test_case *test, struct fc_test_node *node)
{
    struct fc_readers *readers;
    *node = (struct fc_test_node){.path = tempdir_create()};
    const struct fc_kv_lmdb_config store = {.path = node->path, .create = true, .unsynced = true};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .federation = test->fed.id,
                                       .create = true,
                                       .observer = &fc_search_index};
    assert_ok(fc_kv_lmdb_open(&store, &config.kv));
    assert_ok(fc_replica_open(&config, &node->replica));
    assert_ok(fc_kv_reserve(fc_replica_kv(node->replica), 16 << 20));
    fc_test_admit(node, &test->fed, &test->acme);
    assert_ok(fc_readers_create(node->replica, &readers));
    return readers;
}

static void searches_see_their_commit(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_node node;
    struct fc_readers *readers = begin(test, &node);
    struct fc_reader *reader;
    struct fc_replica *seen;
    assert_ok(fc_reader_open(readers, &reader));
    assert_ok(fc_reader_begin(reader, &seen));
    assert_int_equal(found(seen, "alder"), 0);
    fc_reader_end(reader);
    fc_test_publish_one(&node, &test->acme, "urn:a", alder);
    assert_ok(fc_reader_begin(reader, &seen));
    fc_test_publish_one(&node, &test->acme, "urn:a", birch);
    assert_int_equal(found(seen, "alder"), 1);
    assert_int_equal(found(seen, "birch"), 0);
    fc_reader_end(reader);
    assert_ok(fc_reader_begin(reader, &seen));
    assert_int_equal(found(seen, "alder"), 0);
    assert_int_equal(found(seen, "birch"), 1);
    fc_reader_end(reader);
    fc_reader_close(reader);
    fc_readers_destroy(readers);
    fc_test_node_finish(&node);
}

struct searchers {
    struct fc_readers *readers;
    atomic_uint searches, failures;
    atomic_bool stop;
};

/* Relaxed atomics order nothing, so they hide no race from ThreadSanitizer. */
static void *search_with_new_readers(void *arg)
{
    struct searchers *all = arg;
    while (!atomic_load_explicit(&all->stop, memory_order_relaxed)) {
        struct fc_reader *reader;
        struct fc_replica *seen;
        bool right = fc_reader_open(all->readers, &reader) == FC_OK &&
                     fc_reader_begin(reader, &seen) == FC_OK;
        if (right) {
            right = found(seen, "alder") + found(seen, "birch") == 1;
            fc_reader_end(reader);
        }
        fc_reader_close(reader);
        atomic_fetch_add_explicit(&all->failures, !right, memory_order_relaxed);
        atomic_fetch_add_explicit(&all->searches, 1, memory_order_relaxed);
    }
    return nullptr;
}

/* A renewal ends by swapping the writer's two indexes, so a reader that opens must not look at
 * them. */
static void readers_open_while_the_index_is_renewed(void **state)
{
    struct fc_test_case *test = *state;
    struct fc_test_node node;
    struct searchers all = {.readers = begin(test, &node)};
    struct fc_thread threads[SEARCHERS];
    fc_test_publish_one(&node, &test->acme, "urn:a", alder);
    for (int i = 0; i < SEARCHERS; i++)
        assert_true(fc_thread_start(&threads[i], "searcher", FC_THREAD_READER,
                                    search_with_new_readers, &all));
    for (unsigned round = 0;
         round < RENEWALS || atomic_load_explicit(&all.searches, memory_order_relaxed) < RENEWALS;
         round++) {
        assert_ok(fc_replica_index_renew(node.replica));
        assert_int_equal(fc_replica_index_renewal(node.replica), FC_RENEWAL_FILLING);
        fc_test_publish_one(&node, &test->acme, "urn:a", round % 2 ? alder : birch);
        while (fc_replica_index_renewal(node.replica) != FC_RENEWAL_NONE)
            assert_ok(fc_replica_index_build(node.replica, 100));
    }
    all.stop = true;
    for (int i = 0; i < SEARCHERS; i++)
        fc_thread_join(&threads[i]);
    assert_int_equal(all.failures, 0);
    fc_readers_destroy(all.readers);
    fc_test_node_finish(&node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FC_TEST_ON(searches_see_their_commit, "", 0),
        FC_TEST_ON(readers_open_while_the_index_is_renewed, "", 0),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
