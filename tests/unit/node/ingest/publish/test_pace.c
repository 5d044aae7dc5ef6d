/* When the deltas of a bulk publish are small. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/ingest/publish/pace.h"
#include "node/ingest/publish/upload.h"

static void deltas_are_small_while_others_write(void **state)
{
    const uint64_t quiet_us = FC_PACE_QUIET_US;
    struct fc_pace pace = {};
    (void)state;
    assert_int_equal(fc_pace_next(&pace, 0, 1), SIZE_MAX);
    assert_int_equal(fc_pace_next(&pace, 1, 2), SIZE_MAX);
    assert_int_equal(fc_pace_next(&pace, 2, 3), FC_PACE_DELTA_BYTES);
    assert_int_equal(fc_pace_next(&pace, 1, quiet_us), FC_PACE_DELTA_BYTES);
    assert_int_equal(fc_pace_next(&pace, 0, 2 * quiet_us - 1), FC_PACE_DELTA_BYTES);
    assert_int_equal(fc_pace_next(&pace, 0, 2 * quiet_us), SIZE_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(deltas_are_small_while_others_write)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
