#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/rdf/graph/parse_error.h"

static void the_first_fault_is_told(void **state)
{
    struct fc_error fault = {};
    (void)state;
    fc_rdf_say(&fault, 3, 7, "no %s here\r\n", "statement");
    fc_rdf_say(&fault, 4, 1, "what follows from it");
    assert_string_equal(fault.text, "no statement here");
    assert_int_equal(fault.line, 3);
    assert_int_equal(fault.column, 7);
}

static void texts_are_cut(void **state)
{
    char out[4];
    (void)state;
    fc_rdf_snprintf(out, sizeof out, "%u", 12345);
    assert_string_equal(out, "123");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_first_fault_is_told),
        cmocka_unit_test(texts_are_cut),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
