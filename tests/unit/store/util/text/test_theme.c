#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/util/text/theme.h"

static void themes_are_one_however_they_are_written(void **state)
{
    static const char *const health[] = {"HEAL",    "heal",  "Health",  "Gesundheit", "SANTÉ",
                                         "Zdravie", "Υγεία", "terveys", "Здраве"};
    (void)state;
    for (size_t i = 0; i < sizeof health / sizeof health[0]; i++) {
        assert_non_null(fc_theme_find(fc_span_str(health[i])));
        assert_string_equal(fc_theme_find(fc_span_str(health[i])), "heal");
    }
    assert_string_equal(
        fc_theme_find(fc_span_str("Landwirtschaft, Fischerei, Forstwirtschaft und Nahrungsmittel")),
        "agri");
    assert_null(fc_theme_find(fc_span_str("Healthy")));
    assert_null(fc_theme_find(fc_span_str("")));
    assert_null(fc_theme_find(fc_span_str("|")));
    assert_string_equal(fc_theme_english(fc_span_str("tran")), "Transport");
    assert_null(fc_theme_english(fc_span_str("Transport")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(themes_are_one_however_they_are_written),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
