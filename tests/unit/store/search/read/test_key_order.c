/* Pages and ranges in the order of the store's keys, compared with sorting all documents. */
#include "tests/support/search_world.h"

#include <stdio.h>

#include "store/search/read/key_columns.h"
#include "store/search/read/key_order.h"
#include "store/search/run/subset.h"

enum { BATCHES = 70, EACH = 3, ALL = BATCHES * EACH, PAGE = 7 }; /* more than the arrivals kept */

static const uint32_t fews[] = {0, ALL / 2, ALL}; /* cached keys, walking, sorting */

static void publish(struct world *world, const struct fc_test_party *party, unsigned number)
{
    struct fc_test_batch batch = {.now_ms = FC_TEST_NOW_MS + (uint64_t)10 * number};
    char keys[EACH][32]; /* the batch borrows them */
    for (unsigned i = 0; i < EACH; i++) {
        (void)snprintf(keys[i], sizeof keys[i], "urn:set:%u", number * EACH + i);
        fc_test_batch_put(&batch, keys[i], "{}");
    }
    assert_ok(fc_test_publish(&world->node, party, &batch, nullptr));
    fc_test_batch_finish(&batch);
}

static int64_t time_of(struct world *world, const struct fc_query_document *document)
{
    struct fc_buf hold = {};
    struct fc_entry entry;
    uint64_t time_ms;
    assert_ok(fc_replica_entry(world->node.replica, &document->participant, &document->key_hash,
                               &hold, &entry));
    assert_ok(
        fc_key_order_time(world->node.replica, &document->participant, entry.version, &time_ms));
    fc_buf_finish(&hold);
    return (int64_t)time_ms;
}

static void check_pages(const struct fc_query_matches *index, const struct fc_docs *docs,
                        bool by_time, struct fc_query_document sorted[ALL])
{
    size_t total = (size_t)fc_docs_count(docs);
    struct fc_query_document page[PAGE];
    assert_ok(fc_key_order_page(index, docs, (struct fc_key_order){by_time, false, ALL}, 0, total,
                                sorted));
    for (unsigned variant = 0; variant < 6; variant++) {
        const struct fc_key_order order = {by_time, variant & 1, fews[variant / 2]};
        for (size_t start = 0; start + PAGE <= total; start++) {
            assert_ok(fc_key_order_page(index, docs, order, start, PAGE, page));
            for (size_t i = 0; i < PAGE; i++)
                assert_memory_equal(&page[i],
                                    &sorted[order.descending ? total - 1 - start - i : start + i],
                                    sizeof *page);
        }
    }
}

static struct fc_short_key key_of(const struct fc_query_document *document)
{
    struct fc_short_key key;
    memcpy(key.participant, document->participant.b, sizeof key.participant);
    memcpy(key.key_hash, document->key_hash.b, sizeof key.key_hash);
    return key;
}

static void check_order(struct world *world, const struct fc_query_matches *index,
                        const struct fc_docs *docs, bool by_time)
{
    struct fc_query_document sorted[ALL];
    size_t total = (size_t)fc_docs_count(docs);
    check_pages(index, docs, by_time, sorted);
    assert_true(time_of(world, &sorted[0]) < time_of(world, &sorted[total - 1]) || !by_time);
    for (size_t low = 0; low < total; low += 31) {
        uint32_t few = fews[low % 2];
        size_t high = (low + total) / 2;
        int64_t from = time_of(world, &sorted[low]), to = time_of(world, &sorted[high]);
        struct fc_docs *kept = fc_docs_copy(docs);
        assert_ok(by_time ? fc_key_order_keep_times(index, from, to, few, kept)
                          : fc_key_order_keep_keys(index, key_of(&sorted[low]),
                                                   key_of(&sorted[high]), few, kept));
        for (size_t i = 0; i < total; i++) {
            int64_t time_ms = time_of(world, &sorted[i]);
            assert_int_equal(fc_docs_has(kept, sorted[i].number),
                             by_time ? time_ms >= from && time_ms <= to : i >= low && i <= high);
        }
        fc_docs_destroy(kept);
    }
}

struct arrivals {
    struct fc_news_mark marks[ALL];
    size_t count;
};

static enum fc_err note_arrival(void *ctx, const struct fc_news *news)
{
    struct arrivals *arrivals = ctx;
    arrivals->marks[arrivals->count++] =
        (struct fc_news_mark){news->index, news->entry.version, news->entry.key_hash};
    return FC_OK;
}

static void check_after(struct world *world, const struct fc_query_matches *index,
                        const struct fc_news_mark *after)
{
    struct arrivals listed = {.count = 0};
    struct fc_query_document page[ALL];
    assert_ok(fc_replica_news(world->node.replica, after, note_arrival, &listed));
    for (size_t i = 0; i < 3; i++) {
        const struct fc_key_order order = {.by_time = true, .by_arrival = true, .few = fews[i]};
        struct fc_docs *docs = fc_docs_copy(index->run->found);
        size_t start = listed.count / 3;
        assert_ok(fc_key_order_keep_after(index, after, order.few, docs));
        assert_int_equal(fc_docs_count(docs), listed.count);
        assert_ok(fc_key_order_page(index, docs, order, start, listed.count - start, page));
        for (size_t k = start; k < listed.count; k++)
            assert_true(fc_hash_eq(&page[k - start].key_hash, &listed.marks[k].key_hash));
        fc_docs_destroy(docs);
    }
}

/* After each entry, after keys that none has, and after a version that counts as a later arrival.
 */
static void check_arrivals(struct world *world, const struct fc_query_matches *index)
{
    struct arrivals all = {.count = 0};
    assert_ok(fc_replica_news(world->node.replica, &(struct fc_news_mark){}, note_arrival, &all));
    assert_int_equal(all.count, ALL);
    for (size_t i = 0; i < ALL; i++) {
        struct fc_news_mark mark = all.marks[i];
        check_after(world, index, &mark);
        memset(mark.key_hash.b, i % 2 ? 0xff : 0, sizeof mark.key_hash);
        mark.index -= i % 5 == 0;
        check_after(world, index, &mark);
    }
}

static void walks_agree_with_sorting(void **state)
{
    struct world world;
    struct fc_test_party other;
    struct fc_query query;
    struct fc_query_result *result;
    struct fc_query_matches index;
    struct fc_docs *docs;
    (void)state;
    world_init(&world, "order", fc_test_backends[0]);
    fc_test_party_init(&other, &world.fed, "other");
    fc_test_admit(&world.node, &world.fed, &other);
    for (unsigned i = 0; i < BATCHES; i++)
        publish(&world, i % 30 == 9 ? &other : &world.acme, i);
    fc_query_init(&query);
    assert_ok(fc_query_run_within(world.node.replica, &query, nullptr, nullptr, &docs, &result));
    assert_int_equal(fc_docs_count(docs), ALL);
    for (uint32_t doc = 0; doc < ALL; doc += 5)
        fc_docs_remove(docs, doc);
    assert_ok(fc_query_matches_open(world.node.replica, &query, &index));
    check_order(&world, &index, docs, false);
    check_order(&world, &index, docs, true);
    check_arrivals(&world, &index);
    fc_query_matches_close(&index);
    fc_query_result_destroy(result);
    fc_docs_destroy(docs);
    fc_test_party_finish(&other);
    world_finish(&world);
}

/* The middle page by time, from cached keys and by sorting. Returns the cache's reads so far. */
static uint64_t read_middle(struct world *world)
{
    struct fc_query query;
    struct fc_query_matches index;
    struct fc_query_document cached[PAGE], sorted[PAGE];
    fc_query_init(&query);
    assert_ok(fc_query_matches_open(world->node.replica, &query, &index));
    /* The tests' store does not number its commits, and caches need that. */
    index.run->number = fc_replica_arrival_mark(world->node.replica).index;
    const struct fc_docs *docs = index.run->found;
    assert_ok(fc_key_order_page(&index, docs, (struct fc_key_order){true, false, 8}, ALL / 2, PAGE,
                                cached));
    assert_ok(fc_key_order_page(&index, docs, (struct fc_key_order){true, false, 2 * ALL}, ALL / 2,
                                PAGE, sorted));
    assert_memory_equal(cached, sorted, sizeof cached);
    struct fc_key_columns *columns;
    assert_ok(fc_key_columns_open(index.run, &columns));
    uint64_t reads = columns->reads;
    fc_query_matches_close(&index);
    return reads;
}

static void only_changes_are_read_again(void **state)
{
    struct world world;
    struct fc_test_batch batch = {.now_ms = FC_TEST_NOW_MS + 5000};
    (void)state;
    world_init(&world, "columns", FC_TEST_LMDB);
    for (unsigned i = 0; i < BATCHES; i++)
        publish(&world, &world.acme, i);
    uint64_t first = read_middle(&world); /* each document and each row */
    assert_in_range(first, 2 * ALL, 2 * ALL + 10);
    assert_int_equal(read_middle(&world), first);
    fc_test_batch_status(&batch, "urn:set:30", FC_STATUS_DEPRECATED);
    fc_test_batch_put(&batch, "urn:set:31", "[]");
    fc_test_batch_delete(&batch, "urn:set:32");
    assert_ok(fc_test_publish(&world.node, &world.acme, &batch, nullptr));
    assert_int_equal(read_middle(&world), first + 3); /* two rows and one document */
    fc_test_batch_finish(&batch);
    world_finish(&world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(walks_agree_with_sorting),
                                       cmocka_unit_test(only_changes_are_read_again)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
