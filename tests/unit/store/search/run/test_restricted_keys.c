/* Entries under the keys of restricted offers, groups and reading keys, whatever they contain, are
 * carried and found by their key, but are not indexed. */
#include "tests/support/search_world.h"

#include <stdio.h>

#include "store/search/read/entry_counts.h"
#include "store/search/run/query.h"

#define OFFER   "urn:fedcat:restricted:AAAAAAAAAAAAAAAAAAAA-_"
#define GROUP   "urn:fedcat:group:BBBBBBBBBBBBBBBBBBBBBB"
#define READING "urn:fedcat:reading-key"
#define DATASET(title)                                                                             \
    "{\"@type\":\"http://www.w3.org/ns/dcat#Dataset\",\"@id\":\"urn:x\","                          \
    "\"http://purl.org/dc/terms/title\":\"" title "\"}"

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    struct fc_test_batch batch = {};
    fc_version version;
    if (!world)
        return -1;
    world_init(world, "restricted keys", fc_test_backends[0]);
    fc_test_batch_put(&batch, "https://acme.example/rain", DATASET("Rain"));
    fc_test_batch_put(&batch, "urn:fedcat:restricted:short", DATASET("Snow"));
    fc_test_batch_put(&batch, OFFER, DATASET("Impostor"));
    fc_test_batch_put(&batch, GROUP, "not JSON");
    fc_test_batch_put(&batch, READING, "{}");
    assert_ok(fc_test_publish(&world->node, &world->acme, &batch, &version));
    fc_test_batch_finish(&batch);
    *state = world;
    return 0;
}

static void expect(struct fc_test_node *node, const char *text, uint64_t total, const char *key)
{
    struct fc_query query;
    struct fc_query_fault fault;
    struct fc_query_result *result;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), &fault));
    assert_ok(fc_query_run(node->replica, &query, &result));
    if (result->total != total)
        fail_msg("\"%s\" finds %u entries", text, (unsigned)result->total);
    if (key) {
        assert_int_equal(result->hit_count, 1);
        assert_true(fc_span_eq(result->hits[0].key, fc_span_str(key)));
        assert_int_equal(result->hits[0].name.text.len, 0);
    }
    fc_query_result_destroy(result);
}

static void expect_count(struct fc_test_node *node, const struct fc_hash *participant,
                         uint64_t expected)
{
    struct fc_search_counts *counts;
    uint64_t count;
    assert_ok(fc_search_counts_create(node->replica, &counts));
    assert_int_equal(fc_search_counts_total(counts), expected);
    assert_ok(fc_search_counts_of(counts, participant, &count));
    assert_int_equal(count, expected);
    assert_ok(fc_search_counts_of(counts, &(struct fc_hash){{1}}, &count));
    assert_int_equal(count, 0);
    fc_search_counts_destroy(counts);
}

static void expect_unindexed(struct fc_test_node *node, const struct fc_hash *participant)
{
    expect(node, "", 2, nullptr);
    expect(node, "impostor", 0, nullptr);
    expect(node, "reading", 0, nullptr);
    expect(node, "key:" OFFER, 1, OFFER);
    expect(node, OFFER, 1, OFFER);
    expect(node, "key:" GROUP, 1, GROUP);
    expect(node, READING, 1, READING);
    expect(node, "rain key:" OFFER, 0, nullptr);
    expect(node, "-key:" OFFER, 2, nullptr);
    expect_count(node, participant, 2);
    assert_int_equal(fc_test_verify(node, false), 0);
}

static void they_are_found_by_key_alone(void **state)
{
    struct world *world = *state;
    expect_unindexed(&world->node, &world->acme.id);
    world_merge(world);
    expect_unindexed(&world->node, &world->acme.id);
}

static void a_full_sync_does_not_index_them(void **state)
{
    struct world *world = *state;
    struct fc_test_node other;
    fc_test_node_init_index(&other, fc_test_backends[0], &world->fed, "other");
    fc_test_admit(&other, &world->fed, &world->acme);
    assert_ok(fc_test_catch_up(&world->node, &other, &world->acme.id, FC_LOAD_WHOLE, 1 << 16));
    expect_unindexed(&other, &world->acme.id);
    fc_test_expect(&other, &world->acme.id, GROUP, "not JSON");
    fc_test_node_finish(&other);
}

static void they_can_change_and_go(void **state)
{
    struct world *world = *state;
    struct fc_test_batch batch = {};
    fc_version version;
    fc_test_batch_delete(&batch, OFFER);
    fc_test_batch_status(&batch, GROUP, FC_STATUS_ENDED);
    fc_test_batch_put(&batch, READING, DATASET("Impostor"));
    assert_ok(fc_test_publish(&world->node, &world->acme, &batch, &version));
    fc_test_batch_finish(&batch);
    expect(&world->node, "key:" OFFER, 0, nullptr);
    expect(&world->node, "impostor", 0, nullptr);
    expect_count(&world->node, &world->acme.id, 2);
    assert_int_equal(fc_test_verify(&world->node, false), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(they_are_found_by_key_alone, setup, world_teardown),
        cmocka_unit_test_setup_teardown(a_full_sync_does_not_index_them, setup, world_teardown),
        cmocka_unit_test_setup_teardown(they_can_change_and_go, setup, world_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
