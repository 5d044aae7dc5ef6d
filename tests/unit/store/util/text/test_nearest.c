#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/text/nearest.h"

static void a_slip_of_the_hand_is_understood(void **state)
{
    (void)state;
    static const char *const names[] = {"crash", "churn", "restart", "heal", "disk-full", nullptr};
    static const struct {
        const char *typed, *meant;
    } cases[] = {
        {"crahs", "crash"},      {"chrun", "churn"},      {"diskfull", "disk-full"},
        {"restarts", "restart"}, {"earthquake", nullptr}, {"", nullptr},
        {"xx", nullptr},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *near = fc_nearest_of(cases[i].typed, names);
        if (cases[i].meant)
            assert_string_equal(near, cases[i].meant);
        else
            assert_null(near);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_slip_of_the_hand_is_understood)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
