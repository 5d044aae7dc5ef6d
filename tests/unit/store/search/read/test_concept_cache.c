/* What is kept of concepts is of one commit, and within its bound. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/search/read/concept_cache.h"

enum { CONCEPTS = 100, COMMIT = 7 };

/* Of every second number up to `count`, which Roaring keeps as they are. */
static void keep(struct fc_concept_cache *cache, uint16_t concept, enum fc_concept_side side,
                 uint32_t count)
{
    struct fc_concept_docs docs = {.tiers = {fc_docs_create()}};
    assert_non_null(docs.tiers[0]);
    for (uint32_t i = 0; i < count; i++)
        fc_docs_add(docs.tiers[0], 2 * i);
    assert_int_equal(fc_concept_cache_keep(cache, concept, side, &docs), FC_OK);
    assert_null(docs.tiers[0]);
}

static uint64_t kept(struct fc_concept_cache *cache, uint16_t concept, enum fc_concept_side side)
{
    const struct fc_concept_docs *docs = fc_concept_cache_find(cache, concept, side);
    return docs ? fc_docs_count(docs->tiers[0]) : 0;
}

static void it_is_of_one_commit(void **state)
{
    struct fc_concept_cache *cache = fc_concept_cache_create(CONCEPTS);
    (void)state;
    assert_non_null(cache);
    fc_concept_cache_enter(cache, COMMIT);
    assert_null(fc_concept_cache_find(cache, 3, FC_CONCEPT_ITSELF));
    keep(cache, 3, FC_CONCEPT_ITSELF, 10);
    keep(cache, 3, FC_CONCEPT_AROUND, 20);
    keep(cache, 3, FC_CONCEPT_ITSELF, 30);
    fc_concept_cache_enter(cache, COMMIT);
    assert_int_equal(kept(cache, 3, FC_CONCEPT_ITSELF), 30);
    assert_int_equal(kept(cache, 3, FC_CONCEPT_AROUND), 20);
    fc_concept_cache_enter(cache, COMMIT + 1);
    assert_int_equal(kept(cache, 3, FC_CONCEPT_ITSELF), 0);
    assert_int_equal(fc_concept_cache_bytes(cache), 0);
    fc_concept_cache_enter(cache, 0); /* a run that is not counted has nothing of the one before */
    keep(cache, 4, FC_CONCEPT_ITSELF, 10);
    fc_concept_cache_enter(cache, 0);
    assert_int_equal(kept(cache, 4, FC_CONCEPT_ITSELF), 0);
    fc_concept_cache_destroy(cache);
}

static void what_was_asked_for_last_stays(void **state)
{
    enum { LARGE = 2000000 }; /* about half a megabyte */
    struct fc_concept_cache *cache = fc_concept_cache_create(CONCEPTS);
    (void)state;
    assert_non_null(cache);
    fc_concept_cache_enter(cache, COMMIT);
    for (uint16_t i = 0; i < 40; i++) {
        keep(cache, i, FC_CONCEPT_ITSELF, LARGE);
        assert_int_equal(kept(cache, 0, FC_CONCEPT_ITSELF), LARGE);
        assert_true(fc_concept_cache_bytes(cache) <= FC_CONCEPT_CACHE_BYTES_MAX);
    }
    assert_int_equal(kept(cache, 39, FC_CONCEPT_ITSELF), LARGE);
    assert_int_equal(kept(cache, 1, FC_CONCEPT_ITSELF), 0);
    fc_concept_cache_destroy(cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_is_of_one_commit),
        cmocka_unit_test(what_was_asked_for_last_stays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
