/* ASCII classes, checked against <ctype.h> in the C locale, and binary search. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <ctype.h>
#include <stdlib.h>

#include "store/util/ascii.h"
#include "store/util/sorted.h"

static void classes_match_the_c_locale(void **state)
{
    (void)state;
    for (uint32_t c = 0; c < 1024; c++) {
        const char text[] = {(char)(c < 128 ? c : 0), 0};
        assert_int_equal(fc_ascii_letter(c), isalpha(text[0]) != 0);
        assert_int_equal(fc_ascii_alnum(c), isalnum(text[0]) != 0);
        assert_int_equal(fc_span_is_made_of(fc_span(text, 1), FC_ASCII_ALNUM), fc_ascii_alnum(c));
        assert_int_equal(fc_ascii_upper(c), isupper(text[0]) != 0);
        assert_int_equal(fc_ascii_digit(c), isdigit(text[0]) != 0);
        assert_int_equal(fc_ascii_space(c), isspace(text[0]) && c != '\v' && c != '\f');
        assert_true(fc_ascii_hex(c) == (isxdigit(text[0]) ? strtol(text, nullptr, 16) : -1));
    }
}

static void comparisons_ignore_case(void **state)
{
    (void)state;
    assert_true(fc_ascii_eq(fc_ascii_trim(fc_span_str(" \tGZip\t ")), "gzip"));
    assert_true(fc_ascii_eq(fc_ascii_trim(fc_span(nullptr, 0)), ""));
    assert_true(fc_ascii_eq(fc_ascii_strip(fc_span_str("\r\n a b\t\n")), "a b"));
    assert_true(
        fc_ascii_is_one_of(fc_span_str("GZip"), (const char *const[]){"br", "gzip", nullptr}));
    assert_false(fc_ascii_is_one_of(fc_span_str("gz"), (const char *const[]){"gzip", nullptr}));
    assert_true(fc_ascii_begins(fc_span_str("GZip"), "gz"));
    assert_false(fc_ascii_eq(fc_span_str("GZip"), "gz"));
    assert_false(fc_ascii_begins(fc_span("gzip", 1), "gz"));
}

static void lower_bound_finds_the_first_of_equal_items(void **state)
{
    uint32_t items[] = {5, 3, UINT32_MAX, 3, 1, 3};
    (void)state;
    qsort(items, 6, sizeof *items, fc_compare_u32);
    for (size_t count = 0; count <= 6; count++) {
        for (uint32_t wanted = 0; wanted < 7; wanted++) {
            size_t smaller = 0;
            for (size_t i = 0; i < count; i++)
                smaller += items[i] < wanted;
            size_t at = fc_lower_bound(i, count, items[i] < wanted);
            assert_int_equal(at, smaller);
        }
    }
}

static void a_uuid_has_five_groups_of_digits(void **state)
{
    (void)state;
    assert_true(fc_ascii_is_uuid("f81d4fae-7dec-11D0-a765-00a0c91e6bf6"));
    assert_false(fc_ascii_is_uuid("f81d4fae-7dec-11d0-a765-00a0c91e6bf"));
    assert_false(fc_ascii_is_uuid("f81d4fae-7dec-11d0-a765-00a0c91e6bf60"));
    assert_false(fc_ascii_is_uuid("f81d4fae-7dec-11d0-a765--0a0c91e6bf6"));
}

static void sorting_drops_duplicates(void **state)
{
    uint32_t items[] = {5, 3, 9, 3, 1, 3, 9};
    (void)state;
    assert_int_equal(fc_sort_unique(nullptr, 0, sizeof *items, fc_compare_u32), 0);
    assert_int_equal(fc_sort_unique(items, 7, sizeof *items, fc_compare_u32), 4);
    assert_memory_equal(items, ((const uint32_t[]){1, 3, 5, 9}), 4 * sizeof *items);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(classes_match_the_c_locale),
        cmocka_unit_test(comparisons_ignore_case),
        cmocka_unit_test(lower_bound_finds_the_first_of_equal_items),
        cmocka_unit_test(a_uuid_has_five_groups_of_digits),
        cmocka_unit_test(sorting_drops_duplicates),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
