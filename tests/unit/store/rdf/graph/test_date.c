/* Which texts are dates. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/rdf/graph/date.h"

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
        if (!fc_rdf_date_ok(fc_span_str(good[i]), false))
            fail_msg("\"%s\" is a date", good[i]);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (fc_rdf_date_ok(fc_span_str(bad[i]), false))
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
        if (!fc_rdf_date_ok(fc_span_str(good[i]), true))
            fail_msg("\"%s\" is a date and time", good[i]);
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++)
        if (fc_rdf_date_ok(fc_span_str(bad[i]), true))
            fail_msg("\"%s\" is no date and time", bad[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(dates), cmocka_unit_test(dates_with_times)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
