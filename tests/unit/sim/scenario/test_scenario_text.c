#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "sim/scenario/text.h"

static void what_fits_ends_with_a_letter(void **state)
{
    (void)state;
    static const struct {
        const char *text, *fits;
    } cases[] = {
        {"", ""},
        {"seven77", "seven77"},
        {"eight888", "eight88"},
        {"caf\xc3\xa9 au", "caf\xc3\xa9 a"},
        {"sieben\xc3\xa4", "sieben"}, /* half of its last letter would fit */
        {"\xf0\x9f\x98\x80\xf0\x9f\x98\x80", "\xf0\x9f\x98\x80"},
        {"a\xff\xc3"
         "b",
         "a??b"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char out[8];
        memset(out, 'x', sizeof out);
        fc_text_fit(cases[i].text, out, sizeof out);
        assert_string_equal(out, cases[i].fits);
    }
}

static void quotes_are_escaped(void **state)
{
    (void)state;
    struct fc_buf out = {};
    fc_buf_quoted(&out, "a \"b\" \\ c");
    assert_true(fc_span_eq(fc_buf_span(&out), fc_span_str("\"a \\\"b\\\" \\\\ c\"")));
    fc_buf_finish(&out);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_fits_ends_with_a_letter),
        cmocka_unit_test(quotes_are_escaped),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
