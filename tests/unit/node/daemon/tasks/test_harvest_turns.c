/* Slow harvests let others start, within a bound. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/daemon/tasks/harvest_schedule.h"

enum { SLOW_MS = FC_HARVEST_SLOW_MS };

static void a_slow_harvest_frees_its_host(void **state)
{
    struct fc_running_harvest running[] = {{1, SLOW_MS - 1}, {1, SLOW_MS}};
    (void)state;
    assert_false(fc_harvest_may_start(running, 1, 1));
    assert_true(fc_harvest_may_start(running, 1, 2));
    running[0].age_ms = SLOW_MS;
    assert_true(fc_harvest_may_start(running, 1, 1));
    assert_false(fc_harvest_may_start(running, 2, 1));
    running[0].age_ms = running[1].age_ms = 4ULL * SLOW_MS;
    assert_true(fc_harvest_may_start(running, 2, 1));
}

static void slow_harvests_free_their_places(void **state)
{
    struct fc_running_harvest running[FC_HARVESTS_MAX] = {{0}};
    (void)state;
    assert_false(fc_harvest_may_start(running, FC_HARVESTS_QUICK_MAX, 1));
    for (size_t i = 0; i < FC_HARVESTS_MAX; i++)
        running[i].age_ms = SLOW_MS;
    assert_true(fc_harvest_may_start(running, FC_HARVESTS_MAX - 1, 1));
    assert_false(fc_harvest_may_start(running, FC_HARVESTS_MAX, 1));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_slow_harvest_frees_its_host),
        cmocka_unit_test(slow_harvests_free_their_places),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
