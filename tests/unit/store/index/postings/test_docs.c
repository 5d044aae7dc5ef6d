/* Values of sets are patched as they lie, in each of their forms: held against the library's sets.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/index/postings/docs.h"
#include "tests/support/rng.h"

enum { CHUNK = 3, BASE = CHUNK << FC_DOCS_CHUNK_BITS, MOST = 9000 };

/* Few or many, scattered or in runs, mostly in order; often at the ends of the chunk. */
static size_t draw(uint64_t *rng, uint32_t list[MOST])
{
    static const uint32_t sizes[] = {1, 4, 300, MOST}, steps[] = {1, 2, 14};
    size_t wanted = test_rng_below(rng, sizes[test_rng_below(rng, 4)] + 1), count = 0;
    uint32_t step = steps[test_rng_below(rng, 3)], where = (uint32_t)test_rng_below(rng, 3);
    uint32_t low = 0;
    if (where == 1)
        low = FC_DOCS_CHUNK - (uint32_t)wanted;
    else if (where == 2)
        low = (uint32_t)test_rng_below(rng, FC_DOCS_CHUNK);
    for (; count < wanted && low < FC_DOCS_CHUNK; low += 1 + (uint32_t)test_rng_below(rng, step))
        list[count++] = BASE + low;
    if (count > 1 && test_rng_below(rng, 8) == 0) {
        uint32_t first = list[0];
        list[0] = list[count - 1];
        list[count - 1] = first;
    }
    return count;
}

static void check(struct fc_span value, const struct fc_docs *model)
{
    struct fc_docs *read = fc_docs_create();
    if (value.len > 0)
        assert_int_equal(fc_docs_unpack(read, CHUNK, value), FC_OK);
    assert_int_equal(fc_docs_count(read), fc_docs_count(model));
    assert_int_equal(fc_docs_count_and(read, model), fc_docs_count(model));
    fc_docs_destroy(read);
}

static void patches_come_to_what_sets_do(void **state)
{
    static uint32_t in[MOST], out[MOST];
    unsigned forms[UINT8_MAX + 1] = {};
    uint64_t rng = 1;
    (void)state;
    for (unsigned round = 0; round < 300; round++) {
        struct fc_docs *model = fc_docs_create();
        struct fc_buf value = {};
        for (unsigned i = 0; i < 6; i++) {
            struct fc_buf next = {};
            size_t in_count = test_rng_below(&rng, 3) ? draw(&rng, in) : 0;
            size_t out_count = test_rng_below(&rng, 3) ? draw(&rng, out) : 0;
            assert_int_equal(
                fc_docs_patch(CHUNK, fc_buf_span(&value), out, out_count, in, in_count, &next),
                FC_OK);
            for (size_t k = 0; k < out_count; k++)
                fc_docs_remove(model, out[k]);
            fc_docs_add_many(model, in, in_count);
            fc_buf_finish(&value);
            value = next;
            check(fc_buf_span(&value), model);
            forms[value.len > 0 ? value.data[0] : 0]++;
        }
        fc_buf_finish(&value);
        fc_docs_destroy(model);
    }
    assert_true(forms[0] > 20 && forms['A'] > 20 && forms['B'] > 20 && forms['R'] > 20);
}

static void damage_is_not_patched(void **state)
{
    static const uint8_t falls[] = {'A', 9, 0, 3, 0}, short_bits[] = {'B', 1, 2, 3};
    const uint32_t doc = BASE + 3;
    struct fc_buf out = {};
    (void)state;
    assert_int_equal(fc_docs_patch(CHUNK, fc_span(falls, sizeof falls), &doc, 1, nullptr, 0, &out),
                     FC_E_CORRUPT);
    assert_int_equal(
        fc_docs_patch(CHUNK, fc_span(short_bits, sizeof short_bits), nullptr, 0, &doc, 1, &out),
        FC_E_CORRUPT);
    fc_buf_finish(&out);
}

/* Unions and differences are computed in several ways, depending on the sizes. */
static void sets_of_all_sizes_unite_and_subtract(void **state)
{
    static const uint32_t sizes[] = {0, 3, 300, 3000, MOST};
    enum { SIZES = sizeof sizes / sizeof sizes[0] };
    (void)state;
    for (size_t pair = 0; pair < (size_t)SIZES * SIZES; pair++) {
        const uint32_t evens = sizes[pair / SIZES], threes = sizes[pair % SIZES];
        struct fc_docs *either = fc_docs_create(), *other = fc_docs_create();
        for (uint32_t i = 0; i < evens; i++)
            fc_docs_add(either, 2 * i);
        for (uint32_t i = 0; i < threes; i++)
            fc_docs_add(other, 3 * i);
        struct fc_docs *only = fc_docs_copy(either);
        struct fc_docs *all = fc_docs_or_of((struct fc_docs *[]){either, nullptr, other}, 3);
        uint64_t count = 0;
        fc_docs_or(either, other);
        fc_docs_minus(only, other);
        for (uint32_t doc = 0; doc < 3 * MOST; doc++) {
            bool even = doc % 2 == 0 && doc / 2 < evens, three = doc % 3 == 0 && doc / 3 < threes;
            assert_int_equal(fc_docs_has(either, doc), even || three);
            assert_int_equal(fc_docs_has(only, doc), even && !three);
            count += even || three;
        }
        assert_int_equal(fc_docs_count(either), count);
        assert_int_equal(fc_docs_count(all), count);
        assert_int_equal(fc_docs_count_and(all, either), count);
        fc_docs_destroy(all);
        fc_docs_destroy(either);
        fc_docs_destroy(other);
        fc_docs_destroy(only);
    }
}

static struct fc_docs *draw_set(uint64_t *rng)
{
    static uint32_t list[MOST];
    struct fc_docs *docs = fc_docs_create();
    fc_docs_add_many(docs, list, draw(rng, list));
    fc_docs_add(docs, BASE + 7); /* a value is never empty */
    return docs;
}

static void values_of_all_forms_are_filtered_by_sets(void **state)
{
    static struct fc_docs_bits bits[3];
    const struct fc_docs_bits *const sets[] = {&bits[0], &bits[1], &bits[2]};
    unsigned forms[UINT8_MAX + 1] = {};
    uint64_t rng = 2;
    (void)state;
    for (unsigned round = 0; round < 1000; round++) {
        struct fc_docs *model = draw_set(&rng), *any = fc_docs_create(), *read = fc_docs_create();
        struct fc_buf value = {};
        for (size_t i = 0; i < round % 4; i++) {
            struct fc_docs *set = draw_set(&rng);
            fc_docs_open(set, CHUNK, &bits[i]);
            fc_docs_or(any, set);
            fc_docs_destroy(set);
        }
        assert_int_equal(fc_docs_pack(model, CHUNK, &value), FC_OK);
        assert_int_equal(fc_docs_unpack_within(read, CHUNK, fc_buf_span(&value), sets, round % 4),
                         FC_OK);
        fc_docs_and(model, any);
        assert_int_equal(fc_docs_count(read), fc_docs_count(model));
        assert_int_equal(fc_docs_count_and(read, model), fc_docs_count(model));
        forms[value.data[0]]++;
        fc_buf_finish(&value);
        fc_docs_destroy(model);
        fc_docs_destroy(any);
        fc_docs_destroy(read);
    }
    assert_true(forms['A'] > 0 && forms['B'] > 0 && forms['R'] > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(patches_come_to_what_sets_do),
        cmocka_unit_test(damage_is_not_patched),
        cmocka_unit_test(sets_of_all_sizes_unite_and_subtract),
        cmocka_unit_test(values_of_all_forms_are_filtered_by_sets),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
