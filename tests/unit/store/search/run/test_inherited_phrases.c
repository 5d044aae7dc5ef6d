/* A phrase that sizes inherit is found without reading each of them, and only where they have it.
 */
#include "tests/support/search_world.h"

#include <stdio.h>

#include "node/formats/vc_proofs/issuer_checks.h"
#include "store/derived/offers/batch.h"
#include "store/search/run/subset.h"

enum { SIZES = 100, BUDGET_BYTES = 1 << 20, READ_COST_BYTES_MIN = 256 };

static void publish(struct world *world, const struct fc_test_party *party, const char *key,
                    const char *property, const char *value)
{
    char json[256];
    (void)snprintf(
        json, sizeof json,
        "{\"@context\":\"https://schema.org\",\"@id\":\"%s\",\"@type\":\"Service\",\"%s\":%s}", key,
        property, value);
    fc_test_publish_one(&world->node, party, key, json);
}

/* A service with a category, and its sizes. Every feed uses the same keys. */
static void publish_machines(struct world *world, const struct fc_test_party *party,
                             const char *category)
{
    publish(world, party, "urn:service", "category", category);
    for (unsigned i = 0; i < SIZES; i++) {
        char key[32];
        (void)snprintf(key, sizeof key, "urn:size:%u", i);
        publish(world, party, key, "isVariantOf", "{\"@id\":\"urn:service\"}");
    }
    assert_ok(fc_offers_catch_up(world->node.replica, &fc_issuer_checks));
}

/* Returns how much of its budget the search used. */
static int64_t expect_total(struct world *world, const char *text, uint64_t total)
{
    struct fc_phrase_checks checks = {PTHREAD_MUTEX_INITIALIZER, {.kind = &fc_phrase_cache}};
    struct fc_phrase_slice slice = {&checks, BUDGET_BYTES};
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    assert_ok(fc_query_run_within(world->node.replica, &query, nullptr, &slice, nullptr, &result));
    assert_int_equal(result->total, total);
    fc_query_result_destroy(result);
    fc_cache_finish(&checks.cache);
    return BUDGET_BYTES - slice.bytes_left;
}

static void one_size_is_read_for_each_service(void **)
{
    struct world world;
    struct fc_test_party other;
    world_init(&world, "phrases", fc_test_backends[0]);
    publish_machines(&world, &world.acme, "\"blue harbour\"");
    const int64_t used = expect_total(&world, "\"blue harbour\"", 1 + SIZES);
    assert_true(used < SIZES * READ_COST_BYTES_MIN / 2);

    /* These sizes name the same IRI and have the same words, but not the phrase. */
    fc_test_party_init(&other, &world.fed, "other");
    fc_test_admit(&world.node, &world.fed, &other);
    publish_machines(&world, &other, "\"harbour blue\"");
    expect_total(&world, "\"blue harbour\"", 1 + SIZES);
    expect_total(&world, "harbour -\"blue harbour\"", 1 + SIZES);
    fc_test_party_finish(&other);
    world_finish(&world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(one_size_is_read_for_each_service)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
