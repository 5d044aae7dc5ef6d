/* Days as people write them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/index/postings/priv.h"
#include "store/search/parse/dates.h"
#include "store/search/parse/ranges.h"

static int32_t day(const char *text)
{
    int32_t day;
    assert_true(fc_index_day(fc_span_str(text), &day));
    return day;
}

static void what_people_write_is_read(void **state)
{
    static const struct {
        const char *text, *first, *last;
    } cases[] = {
        {"2026-12-31", "2026-12-31", "2026-12-31"},
        {"2026-12-31T08:00:00Z", "2026-12-31", "2026-12-31"},
        {"31.12.2026", "2026-12-31", "2026-12-31"},
        {"1/2/2027", "2027-02-01", "2027-02-01"},
        {"2026.1.5", "2026-01-05", "2026-01-05"},
        {"05-01-2026", "2026-01-05", "2026-01-05"},
        {"2026-02", "2026-02-01", "2026-02-28"},
        {"2/2028", "2028-02-01", "2028-02-29"},
        {"2026-12", "2026-12-01", "2026-12-31"},
        {"2026", "2026-01-01", "2026-12-31"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        int32_t first, last;
        if (!fc_days_read(fc_span_str(cases[i].text), &first, &last))
            fail_msg("%s is not read", cases[i].text);
        if (first != day(cases[i].first) || last != day(cases[i].last))
            fail_msg("%s: %d to %d", cases[i].text, (int)first, (int)last);
    }
}

static void what_is_no_day_is_not(void **state)
{
    static const char *const texts[] = {
        "",         "soon",       "26",        "12.26",      "31.12.26",    "12/31/2026",
        "2026-13",  "2026-1-2-3", "2026-",     "-2026",      "2026--1",     "2026-12.31",
        "20261231", "31.12.",     "1.1.20266", "2026-00-01", "2026-12-32",  "99999-1",
        "2026 12",  "31.2026.12", "0.0.0",     "1.2026.1",   "2026-12-31x", "2026-123",
    };
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        int32_t first, last;
        if (fc_days_read(fc_span_str(texts[i]), &first, &last))
            fail_msg("\"%s\" is read", texts[i]);
    }
}

static void the_year_9999_is_read(void **state)
{
    (void)state;
    int32_t first, last;
    assert_true(fc_days_read(fc_span_str("9999"), &first, &last));
    assert_int_equal(last, day("9999-12-31"));
    assert_true(fc_days_read(fc_span_str("9999-12"), &first, &last));
    assert_int_equal(last, day("9999-12-31"));
}

static void unknown_comparisons_are_rejected(void **state)
{
    (void)state;
    int32_t low, high;
    assert_false(fc_range_days(fc_span_str("=>2020"), &low, &high));
    assert_false(fc_range_days(fc_span_str("=<2020"), &low, &high));
    assert_false(fc_range_days(fc_span_str("<>2020"), &low, &high));
    assert_false(fc_range_days(fc_span_str("><2020"), &low, &high));
    assert_true(fc_range_days(fc_span_str(">=2020"), &low, &high));
    assert_true(fc_range_days(fc_span_str("<=2020"), &low, &high));
    assert_true(fc_range_days(fc_span_str("==2020"), &low, &high));
    assert_true(fc_range_days(fc_span_str("=2020"), &low, &high));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_people_write_is_read),
        cmocka_unit_test(what_is_no_day_is_not),
        cmocka_unit_test(the_year_9999_is_read),
        cmocka_unit_test(unknown_comparisons_are_rejected),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
