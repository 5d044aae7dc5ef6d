/* What is kept of documents says what they say, within its bound. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/model/document/stem.h"
#include "store/search/read/hit_cache.h"
#include "tests/support/rng.h"

enum { TEXT_MAX = 128 * 1024 };

static struct fc_hash number(uint32_t value)
{
    uint8_t bytes[4];
    fc_put_be32(bytes, value);
    return fc_hash("fedcat.test", fc_span(bytes, sizeof bytes));
}

/* A document with so many words in its description. */
static struct fc_span write(char *out, uint32_t value, unsigned words)
{
    int len = sprintf(out,
                      "{\"@id\":\"https://a.example/%u\",\"type\":\"gx:ServiceOffering\","
                      "\"gx:name\":{\"@value\":\"Name %u\",\"@language\":\"de\"},"
                      "\"gx:countryCode\":\"FR\",\"gx:keyword\":[\"k%u\"],\"gx:description\":\"",
                      value, value, value);
    for (unsigned i = 0; i < words; i++)
        len += sprintf(out + len, "w%u ", value + i);
    len += sprintf(out + len, "\"}");
    return fc_span(out, (size_t)len);
}

static bool is(struct fc_span span, const char *text)
{
    return fc_span_eq(span, fc_span_str(text));
}

static void a_hit_says_what_the_document_says(void **state)
{
    char *text = malloc(TEXT_MAX);
    struct fc_hit_cache *cache = fc_hit_cache_create(nullptr);
    const struct fc_cached_hit *cached = nullptr;
    struct fc_hash one = number(1);
    (void)state;
    assert_non_null(text);
    assert_non_null(cache);
    assert_null(fc_hit_cache_find(cache, &one));
    assert_int_equal(fc_hit_cache_read(cache, &one, write(text, 7, 3), nullptr, &cached), FC_OK);
    memset(text, 'x', TEXT_MAX); /* it has its own copy */
    for (unsigned again = 0; again < 2; again++) {
        assert_true(is(cached->name, "Name 7") && is(cached->kind, "service"));
        assert_true(is(cached->country, "FR"));
        assert_null(cached->provider.data);
        assert_int_equal(cached->language, fc_stem_language("de"));
        bool keyword = false, described = false;
        for (uint32_t i = 0; i < cached->text_count; i++) {
            keyword = keyword ||
                      (cached->texts[i].tier == FC_TIER_KEYWORD && is(cached->texts[i].text, "k7"));
            described = described || (cached->texts[i].tier == FC_TIER_TEXT &&
                                      is(cached->texts[i].text, "w7 w8 w9"));
        }
        assert_true(keyword && described);
        assert_ptr_equal(fc_hit_cache_find(cache, &one), cached);
    }
    fc_hit_cache_destroy(cache);
    fc_hit_cache_destroy(nullptr);
    free(text);
}

static void what_cannot_be_read_says_nothing(void **state)
{
    struct fc_hit_cache *cache = fc_hit_cache_create(nullptr);
    const struct fc_cached_hit *cached = nullptr;
    struct fc_hash one = number(1);
    (void)state;
    assert_non_null(cache);
    assert_int_equal(fc_hit_cache_read(cache, &one, fc_span_str("{\"name\":"), nullptr, &cached),
                     FC_OK);
    assert_true(!cached->name.data && !cached->kind.data && cached->text_count == 0);
    assert_ptr_equal(fc_hit_cache_find(cache, &one), cached);
    fc_hit_cache_destroy(cache);
}

static void large_ones_are_not_kept(void **state)
{
    char *text = malloc(TEXT_MAX);
    struct fc_hit_cache *cache = fc_hit_cache_create(nullptr);
    const struct fc_cached_hit *cached = nullptr;
    struct fc_hash one = number(1), two = number(2);
    (void)state;
    assert_non_null(text);
    assert_non_null(cache);
    assert_int_equal(fc_hit_cache_read(cache, &one, write(text, 1, 9000), nullptr, &cached), FC_OK);
    assert_true(is(cached->name, "Name 1")); /* it can be shown all the same */
    assert_null(fc_hit_cache_find(cache, &one));
    assert_int_equal(fc_hit_cache_bytes(cache), 0);
    assert_int_equal(fc_hit_cache_read(cache, &two, write(text, 2, 9000), nullptr, &cached), FC_OK);
    assert_true(is(cached->name, "Name 2"));
    fc_hit_cache_destroy(cache);
    free(text);
}

/* Whatever is read, the bound holds, and a hit that is found is the right one; those looked at
 * again and again stay. */
static void it_stays_within_its_bound(void **state)
{
    enum { READS = 20000, OFTEN = 20 };
    char *text = malloc(TEXT_MAX), name[32];
    struct fc_hit_cache *cache = fc_hit_cache_create(nullptr);
    uint64_t seed = 3;
    unsigned found = 0, missed = 0;
    size_t most = 0;
    (void)state;
    assert_non_null(text);
    assert_non_null(cache);
    for (unsigned i = 0; i < READS; i++) {
        bool often = i % 8 == 0;
        uint32_t value = (uint32_t)test_rng_below(&seed, often ? OFTEN : 30000);
        struct fc_hash commitment = number(value);
        const struct fc_cached_hit *cached = fc_hit_cache_find(cache, &commitment);
        found += often && cached;
        missed += often && !cached;
        if (!cached) {
            struct fc_span plain = write(text, value, (unsigned)test_rng_below(&seed, 500));
            assert_int_equal(fc_hit_cache_read(cache, &commitment, plain, nullptr, &cached), FC_OK);
            assert_ptr_equal(fc_hit_cache_find(cache, &commitment), cached);
        }
        snprintf(name, sizeof name, "Name %u", (unsigned)value);
        assert_true(is(cached->name, name));
        assert_in_range(fc_hit_cache_bytes(cache), 1, FC_HIT_CACHE_BYTES_MAX);
        most = fc_hit_cache_bytes(cache) > most ? fc_hit_cache_bytes(cache) : most;
    }
    assert_in_range(most, FC_HIT_CACHE_BYTES_MAX / 2, FC_HIT_CACHE_BYTES_MAX); /* it was met */
    assert_in_range(missed, OFTEN, found / 10);
    fc_hit_cache_destroy(cache);
    free(text);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hit_says_what_the_document_says),
        cmocka_unit_test(what_cannot_be_read_says_nothing),
        cmocka_unit_test(large_ones_are_not_kept),
        cmocka_unit_test(it_stays_within_its_bound),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
