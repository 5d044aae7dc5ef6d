/* Numbers that JSON allows and its readers have no room for. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "store/util/json/numbers.h"
#include "store/util/json/strict.h"

static void they_may_be_published(void **state)
{
    static const char *const texts[] = {
        "[18446744073709551615]",
        "[-9223372036854775809]",
        "{\"a\":1e400,\"b\":-1e+400,\"c\":1e-400}",
        "{\"a\\\"\":\"1e400\",\"b\":[123456789012345678901234567890, 1E999]}",
    };
    struct fc_error fault;
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++)
        if (fc_strict_check(fc_span_str(texts[i]), &fault) != FC_OK)
            fail_msg("%s: %s", texts[i], fault.text);
}

/* What is wrong elsewhere is told in its place: as with a number of the same length. */
static void other_faults_stay(void **state)
{
    static const char *const pairs[][2] = {
        {"{\"a\":1e400,\"b\":2,\"a\":3}", "{\"a\":12345,\"b\":2,\"a\":3}"},
        {"[18446744073709551615,\n 1e400, x]", "[1234567890,\n 12345, x]"},
        {"[1e400,]", "[12345,]"},
    };
    struct fc_error fault, wanted;
    (void)state;
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        assert_int_equal(fc_strict_check(fc_span_str(pairs[i][0]), &fault), FC_E_JSON);
        assert_int_equal(fc_strict_check(fc_span_str(pairs[i][1]), &wanted), FC_E_JSON);
        assert_int_equal(fault.line, wanted.line);
        assert_int_equal(fault.column, wanted.column);
        assert_string_equal(fault.text, wanted.text);
    }
}

static void the_nearest_double_takes_their_place(void **state)
{
    static const char text[] = "{\"a\\\\\":18446744073709551615,\"1e400\":[-1e400,7,1e308,-0]}";
    static const char wanted[] = "{\"a\\\\\":1.84467440737095516e+19,\"1e400\":"
                                 "[-1.79769313486231571e+308,7,1e308,-0]}";
    struct fc_buf out = {};
    (void)state;
    assert_int_equal(fc_numbers_bring_in(fc_span_str(text), &out), FC_OK);
    assert_true(fc_span_eq(fc_buf_span(&out), fc_span_str(wanted)));
    fc_buf_finish(&out);
    assert_int_equal(fc_numbers_bring_in(fc_span_str("[1,\"1e400\"]"), &out), FC_E_MISSING);
    fc_buf_finish(&out);
    /* No JSON: what follows the text is not looked at. */
    assert_int_equal(fc_numbers_bring_in(fc_span("[1e4000", 6), &out), FC_E_MISSING);
    fc_buf_finish(&out);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(they_may_be_published),
        cmocka_unit_test(other_faults_stay),
        cmocka_unit_test(the_nearest_double_takes_their_place),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
