/* What is kept of concepts is of one commit, and within its bound. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/search/read/postings_cache.h"

enum { COMMIT = 7 };
enum side { ITSELF, AROUND };

/* Of every second number up to `count`, which Roaring keeps as they are. */
static void keep(struct fc_cache *cache, uint16_t concept, enum side side, uint32_t count)
{
    const uint16_t key[2] = {concept, side};
    struct fc_cached_postings docs = {.tiers = {fc_docs_create()}};
    assert_non_null(docs.tiers[0]);
    for (uint32_t i = 0; i < count; i++)
        fc_docs_add(docs.tiers[0], 2 * i);
    assert_non_null(fc_postings_cache_move(cache, fc_span(key, sizeof key), &docs));
    assert_null(docs.tiers[0]);
}

static const struct fc_cached_postings *find(struct fc_cache *cache, uint16_t concept,
                                             enum side side)
{
    const uint16_t key[2] = {concept, side};
    return fc_cache_find(cache, fc_span(key, sizeof key));
}

static uint64_t kept(struct fc_cache *cache, uint16_t concept, enum side side)
{
    const struct fc_cached_postings *docs = find(cache, concept, side);
    return docs ? fc_docs_count(docs->tiers[0]) : 0;
}

static void it_is_of_one_commit(void **state)
{
    struct fc_cache concepts, *cache = &concepts;
    (void)state;
    fc_cache_init(cache, &fc_concept_cache, nullptr);
    fc_cache_enter(cache, COMMIT);
    assert_null(find(cache, 3, ITSELF));
    keep(cache, 3, ITSELF, 10);
    keep(cache, 3, AROUND, 20);
    keep(cache, 3, ITSELF, 30);
    fc_cache_enter(cache, COMMIT);
    assert_int_equal(kept(cache, 3, ITSELF), 30);
    assert_int_equal(kept(cache, 3, AROUND), 20);
    fc_cache_enter(cache, COMMIT + 1);
    assert_int_equal(kept(cache, 3, ITSELF), 0);
    assert_int_equal(cache->claim.bytes, 0);
    fc_cache_enter(cache, 0); /* a run that is not counted has nothing of the one before */
    keep(cache, 4, ITSELF, 10);
    fc_cache_enter(cache, 0);
    assert_int_equal(kept(cache, 4, ITSELF), 0);
    fc_cache_finish(cache);
}

static void what_was_asked_for_last_stays(void **state)
{
    enum { LARGE = 2000000 }; /* about half a megabyte */
    struct fc_cache concepts, *cache = &concepts;
    (void)state;
    fc_cache_init(cache, &fc_concept_cache, nullptr);
    fc_cache_enter(cache, COMMIT);
    for (uint16_t i = 0; i < 40; i++) {
        keep(cache, i, ITSELF, LARGE);
        assert_int_equal(kept(cache, 0, ITSELF), LARGE);
        assert_true(cache->claim.bytes <= FC_CONCEPT_CACHE_BYTES_MAX);
    }
    assert_int_equal(kept(cache, 39, ITSELF), LARGE);
    assert_int_equal(kept(cache, 1, ITSELF), 0);
    fc_cache_finish(cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_of_one_commit),
        cmocka_unit_test(what_was_asked_for_last_stays),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
