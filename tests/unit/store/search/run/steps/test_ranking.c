/* The order of more documents than are scored one by one. */
#include "tests/support/search_world.h"

#include <stdio.h>

#include "store/search/run/query.h"

/* A quarter has two words, and a quarter a third one. Each word stands in the name of a few, and
 * else in the description; the newest have none in their name. */
enum { OFFERS = 10000, NAMED = 400, IN_NAME = 24, IN_TEXT = 13 };

static bool is_named(unsigned offer, unsigned word)
{
    return offer < NAMED && (offer / 4 >> word & 1);
}

static void put(struct fc_test_batch *batch, unsigned offer)
{
    static const char *const words[4][2] = {{"qxa", "qxb"}, {"qxc", ""}, {"", ""}, {"", ""}};
    const char *const *its = words[offer % 4];
    static char keys[NAMED][32], contents[NAMED][128]; /* a batch borrows them */
    char *key = keys[offer % NAMED], *content = contents[offer % NAMED];
    (void)snprintf(key, sizeof *keys, "x:%u", offer);
    (void)snprintf(content, sizeof *contents,
                   "{\"type\":\"ServiceOffering\",\"name\":\"%s %s\",\"description\":\"%s %s\"}",
                   is_named(offer, 0) ? its[0] : "", is_named(offer, 1) ? its[1] : "", its[0],
                   its[1]);
    fc_test_batch_put(batch, key, content);
}

static int set_up(void **state)
{
    static struct world world;
    struct fc_test_batch batch = {};
    fc_version version;
    world_init(&world, "ranking", fc_test_backends[0]);
    for (unsigned offer = 0; offer < OFFERS; offer++) {
        put(&batch, offer);
        if ((offer + 1) % NAMED == 0)
            assert_ok(fc_test_publish(&world.node, &world.acme, &batch, &version));
    }
    fc_test_batch_finish(&batch);
    *state = &world;
    return 0;
}

static int tear_down(void **state)
{
    world_finish(*state);
    return 0;
}

static struct fc_query_result *search(struct world *world, const char *words, struct fc_span cursor)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    query.limit = 90;
    query.cursor = cursor;
    assert_ok(fc_query_parse(&query, fc_span_str(words), nullptr));
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    return result;
}

static unsigned offer_of(const struct fc_query_hit *hit)
{
    unsigned offer = 0;
    for (size_t i = 2; i < hit->key.len; i++)
        offer = 10 * offer + (unsigned)(hit->key.data[i] - '0');
    return offer;
}

static void each_has_the_score_of_its_places(void **state)
{
    struct fc_query_result *page = search(*state, "qxa qxb", (struct fc_span){});
    uint32_t weight = page->hits[0].score / (2 * IN_NAME), last = UINT32_MAX, count = 0;
    assert_true(weight > 0);
    while (page) {
        for (uint32_t i = 0; i < page->hit_count && !page->hits[i].partial; i++, count++) {
            unsigned offer = offer_of(&page->hits[i]),
                     named = is_named(offer, 0) + is_named(offer, 1);
            assert_int_equal(offer % 4, 0);
            assert_int_equal(page->hits[i].score,
                             weight * (named * IN_NAME + (2 - named) * IN_TEXT));
            assert_true(page->hits[i].score <= last);
            last = page->hits[i].score;
        }
        struct fc_query_result *next =
            page->next.len > 0 ? search(*state, "qxa qxb", page->next) : nullptr;
        fc_query_result_destroy(page);
        page = next;
    }
    assert_int_equal(count, OFFERS / 4);
}

/* None has both. */
static void what_fills_a_page_scores_by_the_word_it_has(void **state)
{
    struct fc_query_result *one = search(*state, "qxa", (struct fc_span){});
    struct fc_query_result *some = search(*state, "qxa qxc match:all", (struct fc_span){});
    assert_int_equal(some->total, 0);
    assert_int_equal(some->hit_count, 90);
    for (uint32_t i = 0; i < some->hit_count; i++) {
        assert_true(some->hits[i].partial && is_named(offer_of(&some->hits[i]), 0));
        assert_int_equal(some->hits[i].score, one->hits[0].score);
    }
    fc_query_result_destroy(one);
    fc_query_result_destroy(some);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_has_the_score_of_its_places),
        cmocka_unit_test(what_fills_a_page_scores_by_the_word_it_has),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
