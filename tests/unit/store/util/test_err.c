#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "store/util/err.h"

static void the_code_is_returned_with_or_without_details(void **state)
{
    (void)state;
    struct fc_error error = {.line = 3, .column = 7};
    assert_int_equal(fc_error_set(nullptr, FC_E_IO, "unread"), FC_E_IO);
    assert_int_equal(fc_error_set(&error, FC_E_BOUND, "more than %d", 5), FC_E_BOUND);
    assert_string_equal(error.text, "more than 5");
    assert_true(error.line == 3 && error.column == 7);
    fc_error_clear(nullptr);
    fc_error_clear(&error);
    assert_true(error.line == 0 && error.column == 0 && error.text[0] == '\0');
}

static void a_text_can_quote_the_previous_one(void **state)
{
    (void)state;
    struct fc_error error = {.text = "not found"};
    (void)fc_error_set(&error, FC_E_MISSING, "logo.png: %s; check the path", error.text);
    assert_string_equal(error.text, "logo.png: not found; check the path");
}

static void long_texts_are_cut_between_characters(void **state)
{
    (void)state;
    struct fc_error error;
    char field[4];
    (void)fc_error_set(&error, FC_E_ARG, "%*sä!", FC_ERROR_TEXT_BYTES - 3, "");
    assert_string_equal(error.text + FC_ERROR_TEXT_BYTES - 3, "ä");
    (void)fc_error_set(&error, FC_E_ARG, "%*sä!", FC_ERROR_TEXT_BYTES - 2, "");
    assert_int_equal(strlen(error.text), FC_ERROR_TEXT_BYTES - 2);
    (void)fc_error_set(&error, FC_E_ARG, "äö");
    fc_error_copy_text(&error, field, sizeof field);
    assert_string_equal(field, "ä");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_code_is_returned_with_or_without_details),
        cmocka_unit_test(a_text_can_quote_the_previous_one),
        cmocka_unit_test(long_texts_are_cut_between_characters)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
