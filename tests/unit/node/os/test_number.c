#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/os/number.h"

static void numbers_are_read_whole(void **state)
{
    (void)state;
    uint64_t value;
    assert_int_equal(fc_number_read("42", 42, &value), FC_OK);
    assert_int_equal(value, 42);
    assert_int_equal(fc_number_read("43", 42, &value), FC_E_BOUND);
    assert_int_equal(fc_number_read("99999999999999999999999", UINT64_MAX, &value), FC_E_BOUND);
    assert_int_equal(fc_number_read("-1", UINT64_MAX, &value), FC_E_FORMAT);
    assert_int_equal(fc_number_read("", UINT64_MAX, &value), FC_E_FORMAT);
    assert_int_equal(fc_number_read("4x", UINT64_MAX, &value), FC_E_FORMAT);
    assert_int_equal(fc_number_duration("90d", &value), FC_OK);
    assert_int_equal(value, 90ull * 86400000);
    assert_int_equal(fc_number_duration("12min", &value), FC_OK);
    assert_int_equal(value, 720000);
    assert_int_equal(fc_number_duration("2m", &value), FC_OK);
    assert_int_equal(value, 120000);
    assert_int_equal(fc_number_duration("1,5h", &value), FC_E_FORMAT);
    assert_int_equal(fc_number_size("4GiB", UINT64_MAX, &value), FC_OK);
    assert_int_equal(value, 4ull << 30);
    assert_int_equal(fc_number_size("4GiB", 4000000000, &value), FC_E_BOUND);
    assert_int_equal(fc_number_size("500", 500, &value), FC_OK);
    assert_int_equal(value, 500);
    assert_int_equal(fc_number_size("1,024", UINT64_MAX, &value), FC_E_FORMAT);
    assert_int_equal(fc_number_size("4 G", UINT64_MAX, &value), FC_E_FORMAT);
    assert_int_equal(fc_number_duration("5 h", &value), FC_E_FORMAT);
    assert_int_equal(fc_number_duration("6", &value), FC_E_FORMAT); /* of what? */
    assert_int_equal(fc_number_duration("0", &value), FC_OK);
    assert_int_equal(value, 0);
    assert_int_equal(fc_number_duration("9223372036854775807d", &value), FC_E_FORMAT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(numbers_are_read_whole),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
