/* The word cache stays within its bound, and neither it nor the entry cache outlives a commit. */
#include "tests/support/search_world.h"

#include <stdio.h>

#include "store/core/replica/reader.h"
#include "store/index/postings/observer.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/search/read/search_run.h"
#include "store/search/run/query.h"

static void it_stays_within_its_bound(void **state)
{
    enum { WORDS = 3000, DOCS = 2000 };
    struct fc_cache cache;
    struct fc_docs *tiers[FC_TIERS] = {[FC_TIER_TEXT] = fc_docs_create()};
    uint32_t kept = 0;
    (void)state;
    fc_cache_init(&cache, &fc_word_cache, nullptr);
    for (uint32_t i = 0; i < DOCS; i++)
        fc_docs_add(tiers[FC_TIER_TEXT], WORDS + 2 * i);
    fc_cache_enter(&cache, 1);
    for (uint32_t word = 0; word < WORDS; word++) {
        fc_docs_add(tiers[FC_TIER_TEXT], word);
        fc_postings_cache_copy(&cache, fc_span(&word, sizeof word), tiers);
        fc_docs_remove(tiers[FC_TIER_TEXT], word);
        assert_true(cache.claim.bytes <= FC_WORD_CACHE_BYTES_MAX);
        assert_non_null(fc_cache_find(&cache, fc_span(&word, sizeof word)));
    }
    for (uint32_t word = 0; word < WORDS; word++) {
        const struct fc_cached_postings *found = fc_cache_find(&cache, fc_span(&word, sizeof word));
        assert_true(!found ||
                    (!found->tiers[FC_TIER_NAME] && fc_docs_has(found->tiers[FC_TIER_TEXT], word)));
        kept += found != nullptr;
    }
    assert_in_range(kept, WORDS / 4, WORDS / 2);
    fc_cache_enter(&cache, 2);
    assert_int_equal(cache.claim.bytes, 0);
    fc_docs_destroy(tiers[FC_TIER_TEXT]);
    fc_cache_finish(&cache);
}

static void publish(struct world *world, const char *key, const char *name)
{
    char text[256];
    snprintf(text, sizeof text, "{\"id\":\"%s\",\"type\":\"gx:ServiceOffering\",\"name\":\"%s\"}",
             key, name);
    fc_test_publish_one(&world->node, &world->acme, key, text);
}

/* The second search is served from the caches. */
static void expect(struct world *world, const char *words, uint64_t total, const char *first)
{
    for (unsigned again = 0; again < 2; again++) {
        struct fc_query query;
        struct fc_query_result *result;
        fc_query_init(&query);
        assert_ok(fc_query_parse(&query, fc_span_str(words), nullptr));
        assert_ok(fc_query_run(world->node.replica, &query, &result));
        assert_int_equal(result->total, total);
        assert_true(!first || fc_span_eq(result->hits[0].name.text, fc_span_str(first)));
        fc_query_result_destroy(result);
    }
}

/* The fixture's store hides commit numbers, and without them nothing is cached. */
static void open_directly(struct fc_test_node *node, struct fc_cache_budget *budget)
{
    const struct fc_kv_lmdb_config store = {.path = node->path, .unsynced = true};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .federation = node->federation,
                                       .observer = &fc_search_index,
                                       .budget = budget};
    fc_replica_close(node->replica);
    assert_ok(fc_kv_lmdb_open(&store, &config.kv));
    assert_ok(fc_replica_open(&config, &node->replica));
}

static void searches_follow_commits(void **state)
{
    struct world world = {};
    (void)state;
    world_init(&world, "caches", fc_test_backends[1]);
    open_directly(&world.node, nullptr);
    publish(&world, "https://x.example/1", "Zorblat north");
    expect(&world, "zorblat", 1, "Zorblat north");
    const struct fc_query_memory *memory = world.node.replica->searches.data;
    assert_true(memory->entries && memory->words.claim.bytes > 0);
    publish(&world, "https://x.example/2", "Zorblatek south");
    expect(&world, "zorblat*", 2, nullptr);
    expect(&world, "name:zorblatek", 1, "Zorblatek south");
    expect(&world, "description:zorblatek", 0, nullptr);
    world_merge(&world);
    publish(&world, "https://x.example/1", "Quimble north");
    expect(&world, "zorblat*", 1, "Zorblatek south");
    expect(&world, "quimble", 1, "Quimble north");
    world_finish(&world);
}

static void search_as_reader(struct fc_reader *reader)
{
    struct fc_replica *replica;
    struct fc_query query;
    struct fc_query_result *result;
    assert_ok(fc_reader_begin(reader, &replica));
    fc_query_init(&query);
    query.facets = FC_FACETS_ALL;
    assert_ok(fc_query_parse(&query, fc_span_str("zorblat storage"), nullptr));
    assert_ok(fc_query_run(replica, &query, &result));
    assert_int_equal(result->total, 1);
    assert_true(fc_span_eq(result->hits[0].name.text, fc_span_str("Zorblat storage")));
    fc_query_result_destroy(result);
    fc_reader_end(reader);
}

static void readers_share_the_budget(void **state)
{
    enum { READERS = 4 };
    struct fc_cache_budget budget = {.bytes_max = (size_t)8 * 1024 * 1024}; /* two entry caches */
    struct world world = {};
    struct fc_readers *readers;
    struct fc_reader *reader[READERS];
    (void)state;
    world_init(&world, "budget", fc_test_backends[1]);
    open_directly(&world.node, &budget);
    publish(&world, "https://x.example/1", "Zorblat storage");
    assert_ok(fc_readers_create(world.node.replica, &readers));
    for (size_t i = 0; i < READERS; i++) {
        assert_ok(fc_reader_open(readers, &reader[i]));
        search_as_reader(reader[i]);
        search_as_reader(reader[i]);
    }
    assert_in_range(budget.bytes, budget.bytes_max / 2, budget.bytes_max);
    for (size_t i = 0; i < READERS; i++)
        fc_reader_close(reader[i]);
    assert_int_equal(budget.bytes, 0);
    fc_readers_destroy(readers);
    world_finish(&world);
}

static void an_entry_is_of_one_commit_and_document(void **state)
{
    struct fc_entry_cache *cache = fc_entry_cache_create(nullptr);
    struct fc_entry entry = {.version = 7, .key = fc_span_str("k"), .size = 9};
    struct fc_entry found;
    struct fc_index_doc place;
    (void)state;
    assert_non_null(cache);
    fc_entry_cache_keep(cache, 1, 5, 3, &entry);
    assert_false(fc_entry_cache_find(cache, 2, 5, &place, &found));
    assert_false(fc_entry_cache_find(cache, 1, 5 + (1U << 20), &place, &found));
    assert_true(fc_entry_cache_find(cache, 1, 5, &place, &found));
    assert_true(place.generation == 3 && found.version == 7 && fc_span_eq(found.key, entry.key));
    fc_entry_cache_destroy(cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_stays_within_its_bound),
        cmocka_unit_test(searches_follow_commits),
        cmocka_unit_test(readers_share_the_budget),
        cmocka_unit_test(an_entry_is_of_one_commit_and_document),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
