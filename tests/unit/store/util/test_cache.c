/* Caches keep within their own limits and a shared budget, and return all that they claimed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/util/cache.h"

enum { LIMIT = 64 * 1024, OWNED = 1000, ENTRY = 1100 /* at most, with its header */ };

struct value {
    uint32_t number;
    unsigned *alive;
};

static void finish(void *value)
{
    --*((struct value *)value)->alive;
}

static const struct fc_cache_kind roomy = {LIMIT, 1024, finish}, one_set = {LIMIT, 1, finish};

static void add(struct fc_cache *cache, uint32_t key, size_t owned, unsigned *alive)
{
    struct value *value = fc_cache_add(cache, fc_span(&key, sizeof key), sizeof *value, owned);
    assert_non_null(value);
    *value = (struct value){key, alive};
    ++*alive;
}

static bool has(struct fc_cache *cache, uint32_t key)
{
    fc_cache_prefetch(cache, fc_span(&key, sizeof key));
    const struct value *value = fc_cache_find(cache, fc_span(&key, sizeof key));
    assert_true(!value || value->number == key);
    return value != nullptr;
}

static void fill(struct fc_cache *cache, unsigned *alive)
{
    for (uint32_t key = 0; key < 1000; key++)
        add(cache, key, OWNED, alive);
}

static void an_entry_in_use_outlasts_newer_ones(void **state)
{
    struct fc_cache cache;
    unsigned alive = 0;
    (void)state;
    fc_cache_init(&cache, &roomy, nullptr);
    assert_false(has(&cache, 0));
    for (uint32_t key = 0; key < 1000; key++) {
        add(&cache, key, OWNED, &alive);
        assert_true(has(&cache, 0));
        assert_in_range(cache.claim.bytes, OWNED, LIMIT);
    }
    assert_in_range(cache.claim.bytes, LIMIT - ENTRY, LIMIT);
    assert_true(has(&cache, 999) && !has(&cache, 1));
    add(&cache, 1, (size_t)2 * LIMIT, &alive);
    assert_true(has(&cache, 1) && alive == 1);
    add(&cache, 2, 0, &alive);
    assert_false(has(&cache, 1));
    fc_cache_finish(&cache);
    assert_int_equal(alive, 0);
}

static void a_full_set_loses_its_least_recently_used(void **state)
{
    struct fc_cache cache;
    unsigned alive = 0;
    (void)state;
    fc_cache_init(&cache, &one_set, nullptr);
    for (uint32_t key = 0; key < 4; key++)
        add(&cache, key, 0, &alive);
    add(&cache, 2, 0, &alive);
    assert_true(alive == 4 && has(&cache, 0));
    add(&cache, 4, 0, &alive);
    assert_true(!has(&cache, 1) && has(&cache, 0) && has(&cache, 2) && has(&cache, 3));
    assert_int_equal(((struct value *)fc_cache_oldest(&cache))->number, 0);
    fc_cache_remove_oldest(&cache);
    assert_true(!has(&cache, 0) && has(&cache, 4));
    fc_cache_finish(&cache);
    assert_int_equal(alive, 0);
}

static void a_spent_budget_leaves_each_cache_its_floor(void **state)
{
    enum { BUDGET = LIMIT + LIMIT / 2, FLOOR = LIMIT / FC_CACHE_FLOOR_DIVISOR };
    struct fc_cache_budget budget = {.bytes_max = BUDGET};
    struct fc_cache caches[3];
    unsigned alive = 0;
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        fc_cache_init(&caches[i], &roomy, &budget);
        fill(&caches[i], &alive);
    }
    assert_in_range(caches[0].claim.bytes, LIMIT - ENTRY, LIMIT);
    assert_in_range(caches[0].claim.bytes + caches[1].claim.bytes, BUDGET - ENTRY, BUDGET);
    assert_in_range(caches[2].claim.bytes, FLOOR - ENTRY, FLOOR);
    add(&caches[0], 1000, OWNED, &alive); /* the next to insert gives back the excess */
    assert_in_range(budget.bytes, BUDGET - ENTRY, BUDGET);
    fc_cache_finish(&caches[0]);
    fill(&caches[2], &alive);
    assert_in_range(caches[2].claim.bytes, LIMIT - 2 * ENTRY, LIMIT);
    fc_cache_finish(&caches[1]);
    fc_cache_finish(&caches[2]);
    assert_true(budget.bytes == 0 && alive == 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_entry_in_use_outlasts_newer_ones),
        cmocka_unit_test(a_full_set_loses_its_least_recently_used),
        cmocka_unit_test(a_spent_budget_leaves_each_cache_its_floor),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
