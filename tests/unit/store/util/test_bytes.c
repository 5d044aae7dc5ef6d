#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "node/state/config/bootfile.h"
#include "store/util/bytes.h"

/* NULL means that there was no memory, so room for nothing is a place as well. */
static void room_for_nothing_is_room(void **state)
{
    (void)state;
    struct fc_buf buf = {0};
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
    struct fc_buf buf = {0};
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
    char fault[100];
    assert_int_equal(fc_bootfile_parse(fc_span_str(text), &boot, fault, sizeof fault), FC_E_FORMAT);
    assert_string_equal(fault, "the charter is not a hexadecimal string");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(room_for_nothing_is_room),
        cmocka_unit_test(more_than_there_can_be_fails_and_stays_failed),
        cmocka_unit_test(a_charter_of_one_digit_is_a_fault_of_the_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
