#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <time.h>

#include "node/os/clock.h"
#include "store/util/date.h"

static void times_are_for_people(void **state)
{
    (void)state;
    char text[FC_CLOCK_TEXT_BYTES];
    assert_string_equal(fc_date_text(1772366400000, text), "2026-03-01T12:00:00Z");
    assert_non_null(fc_date_text(UINT64_MAX, text));
    assert_string_equal(fc_clock_age(1500, text), "1.5 s");
    assert_string_equal(fc_clock_age(180000, text), "3 min");
    assert_string_equal(fc_clock_age(UINT64_MAX, text), "213503982334 d");
}

/* Each eleventh day, at another time of day each, up to the year 9999. */
static void dates_are_those_of_the_calendar(void **state)
{
    const time_t step = 11 * 86400 + 3677, end = 253402300799;
    char text[FC_DATE_TEXT_BYTES], expected[FC_DATE_TEXT_BYTES];
    (void)state;
    for (time_t at = 0; at <= end; at = at < end && at + step > end ? end : at + step) {
        struct tm utc;
        assert_non_null(gmtime_r(&at, &utc));
        strftime(expected, sizeof expected, "%Y-%m-%dT%H:%M:%SZ", &utc);
        assert_string_equal(fc_date_text((uint64_t)at * 1000 + 999, text), expected);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(times_are_for_people),
        cmocka_unit_test(dates_are_those_of_the_calendar),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
