/* The hash table, the hash map built on it, and the non-cryptographic hash functions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "store/util/hash_map.h"
#include "store/util/quick_hash.h"

enum { VALUES = 600 };

/* Few distinct hashes, in one cluster that wraps around the end of the table. */
static uint32_t colliding(uint32_t value)
{
    return (value % 23) - 11;
}

static bool contains(const struct fc_hash_table *table, uint32_t value)
{
    struct fc_hash_probe probe = fc_hash_table_probe(table, colliding(value));
    uint32_t matches = 0;
    while (fc_hash_probe_next(&probe)) {
        assert_int_equal(colliding(probe.value), colliding(value));
        matches += probe.value == value;
    }
    assert_in_range(matches, 0, 1);
    return matches == 1;
}

static void table_agrees_with_an_array(void **state)
{
    struct fc_hash_table table = {}, copy = {};
    bool present[VALUES] = {};
    uint32_t count = 0;
    (void)state;
    assert_false(contains(&table, 0));
    for (uint32_t step = 0; step < 20000; step++) {
        uint32_t value = (uint32_t)(fc_quick_hash(step, fc_span("", 0)) % VALUES);
        assert_int_equal(contains(&table, value), present[value]);
        if (present[value]) {
            fc_hash_table_remove(&table, colliding(value), value);
            count--;
        } else {
            assert_int_equal(fc_hash_table_reserve(&table, 1), FC_OK);
            fc_hash_table_add(&table, colliding(value), value);
            count++;
        }
        present[value] = !present[value];
        assert_int_equal(table.count, count);
    }
    assert_int_equal(fc_hash_table_reserve(&table, UINT32_MAX), FC_E_NOMEM);
    assert_int_equal(fc_hash_table_copy(&copy, &table), FC_OK);
    fc_hash_table_clear(&table);
    for (uint32_t value = 0; value < VALUES; value++) {
        assert_false(contains(&table, value));
        assert_int_equal(contains(&copy, value), present[value]);
    }
    fc_hash_table_finish(&table);
    fc_hash_table_finish(&copy);
}

static void map_finds_keys_of_any_length(void **state)
{
    struct fc_hash_map map = {};
    char key[64];
    (void)state;
    assert_null(fc_hash_map_get(&map, fc_span(nullptr, 0)));
    assert_int_equal(fc_hash_map_add(&map, fc_span(nullptr, 0), nullptr, 0), FC_OK);
    for (int pass = 0; pass < 2; pass++) {
        for (uint64_t i = 0; i < 5000; i++) {
            assert_true(snprintf(key, sizeof key, "%*u", (int)(i % 40), (unsigned)i) > 0);
            const uint64_t *value = fc_hash_map_get(&map, fc_span_str(key));
            if (pass == 0) {
                assert_null(value);
                assert_int_equal(fc_hash_map_add(&map, fc_span_str(key), &i, sizeof i), FC_OK);
            } else {
                assert_true(value && (uintptr_t)value % 8 == 0 && *value == i);
            }
        }
    }
    assert_non_null(fc_hash_map_get(&map, fc_span("", 0)));
    fc_hash_map_finish(&map);
}

static void quick_hash_depends_on_every_byte_length_and_seed(void **state)
{
    uint8_t bytes[50] = {};
    (void)state;
    for (size_t len = 1; len <= sizeof bytes; len++) {
        uint32_t hash = (uint32_t)fc_quick_hash(0, fc_span(bytes, len));
        assert_int_not_equal(hash, (uint32_t)fc_quick_hash(1, fc_span(bytes, len)));
        assert_int_not_equal(hash, (uint32_t)fc_quick_hash(0, fc_span(bytes, len - 1)));
        assert_int_not_equal(hash, (uint32_t)fc_quick_hash(1, fc_span(bytes, len - 1)));
        for (size_t i = 0; i < len; i++) {
            bytes[i] = 0x80;
            assert_int_not_equal(hash, (uint32_t)fc_quick_hash(0, fc_span(bytes, len)));
            bytes[i] = 0;
        }
    }
}

/* Stored data depends on these values. */
static void fnv_matches_the_published_vectors(void **state)
{
    (void)state;
    assert_int_equal(fc_fnv(FC_FNV_BASIS, fc_span_str("a")), 0xaf63dc4c8601ec8cU);
    assert_int_equal(fc_fnv(FC_FNV_BASIS, fc_span_str("foobar")), 0x85944171f73967e8U);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(table_agrees_with_an_array),
        cmocka_unit_test(map_finds_keys_of_any_length),
        cmocka_unit_test(quick_hash_depends_on_every_byte_length_and_seed),
        cmocka_unit_test(fnv_matches_the_published_vectors),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
