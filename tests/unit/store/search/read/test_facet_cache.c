/* Facet counts over many hits stay exact while the catalogue changes under the cache. */
#include "tests/support/search_world.h"

#include <stdio.h>
#include <string.h>

#include "store/search/read/facet_cache.h"
#include "store/search/read/matches.h"
#include "store/search/run/query.h"

enum { OFFERS = 3000, THEMES = 7, PROVIDERS = 5 };

struct offer {
    bool exists, deprecated;
    unsigned themes, provider; /* a bit for each theme */
    char key[16], content[320];
};
static struct offer offers[OFFERS];

/* An offer has the word with the index of each of these that does not divide its number. */
static const unsigned divisors[] = {OFFERS, 10, 2};
static const char *const words[] = {"harbour", "meadow", "glacier"};

static void write_offer(unsigned number, unsigned revision)
{
    struct offer *offer = &offers[number];
    char themes[96] = "";
    size_t len = 0;
    *offer = (struct offer){.exists = true,
                            .themes = (number * number / 3 + revision) % (1u << THEMES),
                            .provider = number < 1500 ? 0 : (number + revision) % PROVIDERS};
    for (unsigned i = 0; i < THEMES; i++) {
        if (offer->themes & 1u << i) {
            len +=
                (size_t)snprintf(themes + len, sizeof themes - len, "%s\"t%u\"", len ? "," : "", i);
        }
    }
    snprintf(offer->key, sizeof offer->key, "x:%u", number);
    snprintf(offer->content, sizeof offer->content,
             "{\"type\":\"ServiceOffering\",\"name\":\"Offer %s %s %s\",\"dcat:theme\":[%s],"
             "\"gx:providedBy\":{\"id\":\"did:web:p%u\"}}",
             number % divisors[0] ? words[0] : "", number % divisors[1] ? words[1] : "",
             number % divisors[2] ? words[2] : "", themes, offer->provider);
}

enum change { PUT, DEPRECATE, DELETE };

static void change(struct world *world, enum change how, unsigned from, unsigned to, unsigned step)
{
    static unsigned revision;
    struct fc_test_batch batch = {.puts_set_status = true};
    fc_version version;
    revision++;
    for (unsigned i = from; i < to; i += step) {
        if (how == PUT) {
            write_offer(i, revision);
            fc_test_batch_put(&batch, offers[i].key, offers[i].content);
        } else if (how == DEPRECATE) {
            offers[i].deprecated = true;
            fc_test_batch_status(&batch, offers[i].key, FC_STATUS_DEPRECATED);
        } else if (offers[i].exists) {
            offers[i].exists = false;
            fc_test_batch_delete(&batch, offers[i].key);
        }
    }
    assert_ok(fc_test_publish(&world->node, &world->acme, &batch, &version));
    fc_test_batch_finish(&batch);
}

static uint64_t counted(const struct fc_query_result *result, enum fc_facet facet,
                        const char *value)
{
    for (uint32_t i = 0; i < result->facet_count; i++) {
        const struct fc_query_facet *listed = &result->facets[i];
        for (uint32_t k = 0; listed->facet == facet && k < listed->value_count; k++)
            if (fc_span_eq(listed->values[k].value, fc_span_str(value)))
                return listed->values[k].count;
    }
    return 0;
}

static void check_word(struct world *world, unsigned word, bool negated)
{
    uint64_t total = 0, deprecated = 0, themes[THEMES] = {}, providers[PROVIDERS] = {};
    for (unsigned i = 0; i < OFFERS; i++) {
        if (!offers[i].exists || (i % divisors[word] == 0) != negated)
            continue;
        total++;
        deprecated += offers[i].deprecated;
        providers[offers[i].provider]++;
        for (unsigned k = 0; k < THEMES; k++)
            themes[k] += offers[i].themes >> k & 1;
    }
    char text[32];
    struct fc_query query;
    struct fc_query_result *result;
    snprintf(text, sizeof text, "%sname:%s", negated ? "-" : "", words[word]);
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    query.facets = FC_FACETS_ALL;
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    assert_int_equal(result->total, total);
    assert_int_equal(counted(result, FC_FACET_KIND, "service"), total);
    assert_int_equal(counted(result, FC_FACET_STATE, "deprecated"), deprecated);
    assert_int_equal(counted(result, FC_FACET_STATE, "active"), total - deprecated);
    for (unsigned k = 0; k < THEMES; k++) {
        snprintf(text, sizeof text, "t%u", k);
        assert_int_equal(counted(result, FC_FACET_THEME, text), themes[k]);
    }
    for (unsigned k = 0; k < PROVIDERS; k++) {
        snprintf(text, sizeof text, "did:web:p%u", k);
        assert_int_equal(counted(result, FC_FACET_PROVIDER, text), providers[k]);
    }
    fc_query_result_destroy(result);
}

static void check(struct world *world)
{
    for (unsigned word = 0; word < sizeof words / sizeof words[0]; word++) {
        check_word(world, word, false);
        check_word(world, word, true);
    }
}

static void counts_follow_changes(void **state)
{
    enum fc_test_backend backend = *(const enum fc_test_backend *)*state;
    struct world *world = *state = calloc(1, sizeof *world);
    memset(offers, 0, sizeof offers);
    world_init(world, "facets", backend);
    change(world, PUT, 0, 1400, 1); /* of one provider: its column is constant */
    world_merge(world);
    check(world);
    change(world, PUT, 1400, OFFERS, 1);
    world_merge(world);
    check(world);
    change(world, DEPRECATE, 0, OFFERS, 7);
    check(world);
    change(world, PUT, 5, OFFERS, 101); /* too few to be merged at once */
    check(world);
    world_merge(world);
    check(world);
    change(world, DELETE, 0, OFFERS, 3);
    check(world);
    change(world, DELETE, 0, 2400, 1); /* so many that the chunk is loaded again */
    change(world, PUT, 0, 600, 1);
    world_merge(world);
    check(world);
}

enum { BATCH = 4000, MANY = 17 * BATCH }; /* two chunks */

static void publish_many(struct world *world)
{
    static char keys[BATCH][16];
    for (unsigned first = 0; first < MANY; first += BATCH) {
        struct fc_test_batch batch = {};
        for (unsigned i = 0; i < BATCH; i++) {
            snprintf(keys[i], sizeof keys[i], "x:%u", first + i);
            fc_test_batch_put(&batch, keys[i], i % 4 ? "{\"type\":\"ServiceOffering\"}" : "{}");
        }
        assert_ok(fc_test_publish(&world->node, &world->acme, &batch, nullptr));
        fc_test_batch_finish(&batch);
    }
    world_merge(world);
}

static void a_search_loads_one_full_chunk(void **state)
{
    struct world *world = *state = calloc(1, sizeof *world);
    struct fc_facet_cache *cache = fc_facet_cache_create(nullptr);
    const struct fc_facet_counter nothing = {};
    world_init(world, "facets", FC_TEST_LMDB);
    publish_many(world);
    for (unsigned search = 0; search < 2; search++) {
        struct fc_query query;
        struct fc_query_matches all;
        struct fc_query_result *result;
        fc_query_init(&query);
        assert_ok(fc_query_matches_open(world->node.replica, &query, &all));
        assert_ok(fc_facet_cache_count(cache, all.run, all.run->found, 0, &nothing));
        assert_int_equal(fc_facet_cache_count(cache, all.run, all.run->found, 1, &nothing),
                         search == 0 ? FC_E_MISSING : FC_OK);
        fc_query_matches_close(&all);
        query.facets = FC_FACETS_ALL; /* the replica's own cache fills in the same steps */
        assert_ok(fc_query_run(world->node.replica, &query, &result));
        assert_int_equal(counted(result, FC_FACET_KIND, "service"), MANY / 4 * 3);
        assert_int_equal(counted(result, FC_FACET_STATE, "active"), MANY);
        fc_query_result_destroy(result);
    }
    fc_facet_cache_destroy(cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        {"in memory", counts_follow_changes, nullptr, world_teardown, &fc_test_backends[0]},
        {"in LMDB", counts_follow_changes, nullptr, world_teardown, &fc_test_backends[1]},
        cmocka_unit_test_teardown(a_search_loads_one_full_chunk, world_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
