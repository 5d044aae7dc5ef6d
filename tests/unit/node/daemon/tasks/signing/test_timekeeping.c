/* When a closed signing gate becomes a condition. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/daemon/tasks/signing/timekeeping.h"
#include "node/os/clock.h"
#include "node/state/conditions/board.h"
#include "tests/support/core_node.h"
#include "tests/support/home.h"

static constexpr uint64_t minute_us = 60000000;

static bool is_paused(struct fc_timekeeping *watch, const struct fc_config *config)
{
    struct fc_conditions conditions = {};
    watch->next_us = watch->report_us = 0;
    assert_false(fc_timekeeping_run(watch, config));
    fc_board_read(watch->log->board, &conditions);
    const uint64_t count = conditions.of[FC_CONDITION_SIGNING_PAUSED].count;
    fc_conditions_finish(&conditions);
    return count > 0;
}

static void a_pause_is_reported_after_15_minutes(void **state)
{
    (void)state;
    struct fc_test_home home;
    struct core_node node;
    struct fc_timekeeping watch;
    struct fc_config *config;
    const struct fc_log log = {.board = fc_board_create()};
    struct fc_gate *gate = &home.service.gate;
    assert_int_equal(fc_config_default(&config), FC_OK);
    fc_test_home_init(&home, false);
    core_node_init(&node, &home.fed, &home.party, (struct fc_core_config){});
    home.service.core = node.core;
    home.service.node_key = home.party.node.pub;
    home.service.expects_peers = true;
    fc_timekeeping_init(&watch, &home.service, config, &log);

    gate->closed_before_start_us = 14 * minute_us;
    assert_false(is_paused(&watch, config));
    gate->closed_before_start_us += minute_us;
    assert_true(is_paused(&watch, config));
    fc_timekeeping_finish(&watch);
    fc_timekeeping_init(&watch, &home.service, config, &log);
    assert_true(is_paused(&watch, config)); /* a restart does not begin the wait again */
    fc_gate_confirm(gate, fc_clock_mono_us());
    assert_false(is_paused(&watch, config));

    core_node_finish(&node);
    fc_test_home_finish(&home);
    fc_board_destroy(log.board);
    fc_config_free(config);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_pause_is_reported_after_15_minutes)};
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
