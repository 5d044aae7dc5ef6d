/* Which texts are dates. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/date.h"

static bool is_xsd(const char *text, bool with_time)
{
    struct fc_date date;
    return fc_date_parse(fc_span_str(text), FC_DATE_XSD, &date) &&
           (date.precision == FC_DATE_TIME) == with_time;
}

static void dates(void **state)
{
    static const char *const good[] = {"2026-03-31",      "2024-02-29",  "2000-02-29Z",
                                       "-0044-03-15",     "12026-01-01", "2026-03-31+14:00",
                                       "1850-12-31-05:30"};
    static const char *const bad[] = {
        "",           "gestern",          "06/05/2009",  "2026-3-31",
        "2026-02-29", "1900-02-29",       "2026-13-01",  "2026-00-10",
        "2026-04-31", "02026-01-01",      "2026-03-31 ", "2026-03-31T10:00:00",
        "2026-03",    "2026-03-31+15:00", "2026-03-31z", "+2026-03-31"};
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++)
        if (!is_xsd(good[i], false))
            fail_msg("\"%s\" is a date", good[i]);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (is_xsd(bad[i], false))
            fail_msg("\"%s\" is no date", bad[i]);
}

static void dates_with_times(void **state)
{
    static const char *const good[] = {"2026-03-31T10:00:00", "2026-03-31T23:59:59.123456Z",
                                       "2026-03-31T24:00:00.0", "2026-03-31T10:00:00-01:00"};
    static const char *const bad[] = {
        "2026-03-31",           "2026-03-31T10:00",         "2026-03-31 10:00:00",
        "2026-03-31T24:00:01",  "2026-03-31T24:00:00.1",    "2026-03-31T10:60:00",
        "2026-03-31T10:00:00.", "2026-03-31T10:00:00+0100", "2026-03-31T10:00:00ZZ"};
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++)
        if (!is_xsd(good[i], true))
            fail_msg("\"%s\" is a date and time", good[i]);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (is_xsd(bad[i], true))
            fail_msg("\"%s\" is no date and time", bad[i]);
}

static void each_syntax_has_its_own_forms(void **state)
{
    static const struct {
        const char *text;
        bool ok[4]; /* XSD, RFC3339, ISO8601, PREFIX */
    } cases[] = {
        {"2024-02-29T10:00:00.5+02:00", {1, 1, 1, 1}},
        {"2026-02-29", {0, 0, 0, 1}},
        {"2026-02-30", {0, 0, 0, 0}},
        {"2026-03-31Z", {1, 1, 1, 0}},
        {"-12026-03-31", {1, 0, 0, 0}},
        {"2026-03-31 10:00:00z", {0, 1, 1, 1}},
        {"2026-03-31T24:00:00", {1, 1, 0, 1}},
        {"2026-03-31T23:59:60Z", {0, 1, 0, 1}},
        {"2026-03-31T10:00+02", {0, 0, 1, 1}},
        {"2026-03-31T10:00:00.", {0, 0, 0, 1}},
        {"20260331", {0, 0, 1, 0}},
        {"2026-03", {0, 0, 1, 0}},
        {"202603", {0, 0, 0, 0}},
        {"2026", {0, 0, 1, 0}},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++)
        for (enum fc_date_syntax syntax = 0; syntax <= FC_DATE_PREFIX; syntax++) {
            struct fc_date date;
            if (fc_date_parse(fc_span_str(cases[i].text), syntax, &date) != cases[i].ok[syntax])
                fail_msg("%s in syntax %d", cases[i].text, (int)syntax);
        }
}

static void times_outside_four_digit_years_are_formatted(void **state)
{
    char text[FC_DATE_TEXT_BYTES];
    (void)state;
    fc_time_text(-1, text);
    assert_string_equal(text, "1969-12-31T23:59:59Z");
    fc_time_text(253402300800, text);
    assert_string_equal(text, "10000-01-01T00:00:00Z");
    fc_time_text(INT64_MIN, text);
    assert_string_equal(text, "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_syntax_has_its_own_forms),
        cmocka_unit_test(times_outside_four_digit_years_are_formatted), cmocka_unit_test(dates),
        cmocka_unit_test(dates_with_times)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
