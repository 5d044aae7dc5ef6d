#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "node/state/config/bootfile.h"
#include "store/util/append.h"
#include "store/util/bytes.h"
#include "store/util/crypto.h"

/* NULL means that there was no memory, so room for nothing is a place as well. */
static void room_for_nothing_is_room(void **state)
{
    (void)state;
    struct fc_buf buf = {};
    assert_non_null(fc_buf_extend(&buf, 0));
    assert_int_equal(buf.len, 0);
    assert_int_equal(fc_buf_check(&buf), FC_OK);
    fc_buf_append(&buf, "abc", 3);
    assert_non_null(fc_buf_extend(&buf, 0));
    assert_memory_equal(buf.data, "abc", 3);
    fc_buf_finish(&buf);
}

static void more_than_there_can_be_fails_and_stays_failed(void **state)
{
    (void)state;
    struct fc_buf buf = {};
    fc_buf_append(&buf, "abc", 3);
    assert_null(fc_buf_extend(&buf, SIZE_MAX - 3));
    assert_int_equal(fc_buf_check(&buf), FC_E_NOMEM);
    assert_null(fc_buf_extend(&buf, 1));
    fc_buf_clear(&buf);
    assert_non_null(fc_buf_extend(&buf, 1));
    fc_buf_finish(&buf);
}

static void a_charter_of_one_digit_is_a_fault_of_the_file(void **state)
{
    (void)state;
    static const char text[] =
        "{\"fedcat\": 1, \"federation\": "
        "\"1b0fb05094b0ba4d39fd8eb66e70bea2047ddd4c47b3f4d4a751ae0fda27b5fc\", \"charter\": \"0\"}";
    struct fc_bootfile boot;
    struct fc_error fault;
    assert_int_equal(fc_bootfile_parse(fc_span_str(text), &boot, &fault), FC_E_FORMAT);
    assert_string_equal(fault.text, "the charter is not a hexadecimal string");
}

static bool is(struct fc_span text, const char *expected)
{
    return fc_span_eq(text, fc_span_str(expected));
}

static void spans_are_cut_within_their_bounds(void **state)
{
    struct fc_span rest = fc_span("a,,bc,d", 5), none = fc_span(nullptr, 0);
    (void)state;
    assert_true(is(fc_span_from(rest, 3), "bc") && is(fc_span_from(rest, 6), ""));
    assert_true(is(fc_span_head(rest, 2), "a,") && is(fc_span_head(rest, 6), "a,,bc"));
    assert_true(is(fc_span_take(&rest, ','), "a"));
    assert_true(is(fc_span_take(&rest, ','), ""));
    assert_true(is(fc_span_take(&rest, ','), "bc") && rest.len == 0);
    assert_true(is(fc_span_take(&none, ','), ""));
}

static void spans_are_searched_within_their_bounds(void **state)
{
    static const char *const words[] = {"ab", "abc", nullptr};
    const struct fc_span text = fc_span("abcd", 3);
    (void)state;
    assert_true(fc_span_contains(text, "bc") && !fc_span_contains(text, "cd"));
    assert_true(fc_span_contains_short(fc_span_str("J eJ eyJ"), "eyJ", 'J'));
    assert_false(fc_span_contains_short(fc_span_str("J jw jwt"), "jwt,", 'j'));
    assert_true(fc_span_has_at(text, 1, "bc") && !fc_span_has_at(text, 2, "cd"));
    assert_false(fc_span_has_at(text, 4, ""));
    assert_true(fc_span_ends(text, "abc") && !fc_span_ends(text, "b") &&
                !fc_span_ends(text, "zabc"));
    assert_true(fc_span_is_made_of(text, "cba") && fc_span_is_made_of(fc_span(nullptr, 0), "a"));
    assert_false(fc_span_is_made_of(text, "ab") || fc_span_is_made_of(fc_span("a", 2), "a"));
    assert_int_equal(fc_span_index(text, words), 1);
    assert_false(fc_span_is_one_of(fc_span("ab", 3), words));
    assert_true(fc_is_one_of("abc", words) && !fc_is_one_of("a", words) &&
                !fc_is_one_of(nullptr, words));
}

static void numbers_are_read_up_to_their_limit(void **state)
{
    static const char *const invalid[] = {"", "33", "+1", "1 ", "/", ":", "18446744073709551617"};
    uint64_t value = 0;
    (void)state;
    assert_true(fc_span_uint(fc_span_str("032"), 32, &value));
    for (size_t i = 0; i < sizeof invalid / sizeof invalid[0]; i++)
        assert_false(fc_span_uint(fc_span_str(invalid[i]), 32, &value));
    assert_false(fc_span_uint(fc_span_str("2"), 1, &value));
    assert_false(fc_span_uint(fc_span_str("18446744073709551616"), UINT64_MAX, &value));
    assert_int_equal(value, 32);
    assert_true(fc_span_uint(fc_span_str("18446744073709551615"), UINT64_MAX, &value));
}

static void a_hash_is_read_from_exactly_its_digits(void **state)
{
    struct fc_hash hash = {{0xab, [31] = 1}}, again;
    const char *digits = fc_hex_of(&hash);
    (void)state;
    assert_true(fc_span_unhex(fc_span_str(digits), again.b, 32) && fc_hash_eq(&hash, &again));
    assert_false(fc_span_unhex(fc_span(digits, 63), again.b, 32));
    assert_false(fc_span_unhex(fc_span(digits, 64), again.b, 31));
    assert_false(fc_span_unhex(fc_span_str("AB"), again.b, 1));
}

static void formatted_text_of_any_length_is_appended(void **state)
{
    struct fc_buf buf = {};
    (void)state;
    for (int width = 1; width < 600; width++) {
        size_t before = buf.len;
        fc_buf_format(&buf, "%*d", width, 7);
        assert_int_equal(buf.len, before + (size_t)width);
        assert_int_equal(buf.data[buf.len - 1], '7');
    }
    fc_buf_finish(&buf);
}

static const char *escape(struct fc_span rest, size_t *len)
{
    *len = 2;
    return fc_span_has_at(rest, 0, "<<") ? "&" : nullptr;
}

static void escaping_replaces_what_the_rule_says(void **state)
{
    struct fc_buf buf = {};
    (void)state;
    fc_buf_escape(&buf, fc_span(nullptr, 0), escape);
    fc_buf_escape(&buf, fc_span_str("<<a<b<<<"), escape);
    assert_true(is(fc_buf_span(&buf), "&a<b&<"));
    fc_buf_finish(&buf);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(room_for_nothing_is_room),
        cmocka_unit_test(more_than_there_can_be_fails_and_stays_failed),
        cmocka_unit_test(a_charter_of_one_digit_is_a_fault_of_the_file),
        cmocka_unit_test(spans_are_cut_within_their_bounds),
        cmocka_unit_test(spans_are_searched_within_their_bounds),
        cmocka_unit_test(numbers_are_read_up_to_their_limit),
        cmocka_unit_test(a_hash_is_read_from_exactly_its_digits),
        cmocka_unit_test(formatted_text_of_any_length_is_appended),
        cmocka_unit_test(escaping_replaces_what_the_rule_says),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
