#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/formats/input/document_boundaries.h"

static void expect(struct fc_elements *elements, const char *wanted)
{
    struct fc_span element;
    assert_true(fc_elements_next(elements, &element));
    assert_true(fc_span_eq(element, fc_span_str(wanted)));
}

static void elements_are_taken_as_they_stand(void **state)
{
    struct fc_elements elements = fc_elements_of(fc_span_str(" [ 1 , \"a,]\" ,{\"b\":[2,3]}, ]"));
    struct fc_span element;
    (void)state;
    expect(&elements, "1");
    expect(&elements, "\"a,]\"");
    expect(&elements, "{\"b\":[2,3]}");
    expect(&elements, ""); /* behind a comma too many */
    assert_false(fc_elements_next(&elements, &element));
    assert_true(elements.ended);
    elements = fc_elements_of(fc_span_str("[]"));
    assert_false(fc_elements_next(&elements, &element));
    elements = fc_elements_of(fc_span_str("[1"));
    expect(&elements, "1");
    assert_false(fc_elements_next(&elements, &element));
    assert_false(elements.ended);
}

static void values_have_an_end(void **state)
{
    (void)state;
    assert_int_equal(fc_elements_skip_blanks(fc_span_str(" \n\xef\xbb\xbf\t{"), 0), 6);
    assert_int_equal(fc_elements_trim(fc_span_str("a \r\n")).len, 1);
    assert_int_equal(fc_elements_trim(fc_span_str(" \n")).len, 0);
    assert_int_equal(fc_elements_value_end(fc_span_str("{\"}\":1}{"), 0), 7);
    assert_int_equal(fc_elements_value_end(fc_span_str("{\"a\":[1}{"), 0), 8); /* no ] */
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(elements_are_taken_as_they_stand),
        cmocka_unit_test(values_have_an_end),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
