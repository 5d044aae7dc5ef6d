/* What a node concludes from the links that others open to it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/core/reachability.h"
#include "sim/world/priv.h"
#include "tests/support/world.h"

enum { PARIS, BERLIN };
static constexpr uint64_t second_us = 1000000;
static constexpr uint64_t minute_us = 60000000;

/* Berlin dials paris. */
static struct fc_world *found(bool berlin_dials_only)
{
    const struct fc_world_config config = {.seed = 1};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    fc_world_admit(world, fc_world_add(world, "paris", FC_WORLD_NONE, false), PARIS);
    fc_world_admit(world, fc_world_add(world, "berlin", PARIS, berlin_dials_only), PARIS);
    assert_true(fc_world_converge(world, 30 * second_us));
    return world;
}

static enum fc_reachable check(struct fc_world *world, uint32_t node, struct fc_reachability *watch)
{
    return fc_reachability_check(watch, fc_world_core(world, node), 0, fc_world_now_us(world),
                                 fc_world_wall_ms(world, world->nodes[node]));
}

/* With `berlin_runs`, its checkpoints reach paris as if through a third node. */
static enum fc_reachable watch_paris(struct fc_world *world, struct fc_reachability *watch,
                                     unsigned minutes, bool berlin_runs)
{
    for (unsigned i = 0; i < minutes; i++) {
        struct fc_buf record = {};
        if (berlin_runs && i % 10 == 0) {
            assert_int_equal(fc_world_checkpoint(world, BERLIN), FC_OK);
            const struct fc_ledger *ledger = fc_replica_ledger(fc_world_replica(world, BERLIN));
            const struct fc_span bytes = fc_ledger_checkpoint_at(ledger, 0)->record.bytes;
            fc_buf_append(&record, bytes.data, bytes.len);
            assert_int_equal(fc_world_hand_in(world, PARIS, fc_buf_span(&record)), FC_OK);
        }
        fc_buf_finish(&record);
        (void)check(world, PARIS, watch);
        fc_world_run(world, minute_us);
    }
    return check(world, PARIS, watch);
}

static void a_node_that_nobody_dials_for_an_hour_is_not_reachable(void **state)
{
    (void)state;
    struct fc_world *world = found(true);
    struct fc_reachability watch = {}, berlin = {};
    assert_int_equal(check(world, PARIS, &watch), FC_REACHABLE_YES);
    assert_int_equal(check(world, BERLIN, &berlin), FC_REACHABLE_NO_ADDRESS);
    fc_world_group(world, PARIS, 1);
    assert_int_equal(watch_paris(world, &watch, 55, true), FC_REACHABLE_YES);
    assert_int_equal(watch_paris(world, &watch, 10, true), FC_REACHABLE_NO);
    fc_world_heal(world);
    assert_int_equal(watch_paris(world, &watch, 15, false), FC_REACHABLE_YES);
    fc_world_destroy(world);
}

static void silence_of_stopped_nodes_proves_nothing(void **state)
{
    (void)state;
    struct fc_world *world = found(true);
    struct fc_reachability watch = {};
    assert_int_equal(fc_world_checkpoint(world, BERLIN), FC_OK);
    fc_world_run(world, second_us);
    fc_world_crash(world, BERLIN);
    assert_int_equal(watch_paris(world, &watch, 130, false), FC_REACHABLE_UNKNOWN);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_that_nobody_dials_for_an_hour_is_not_reachable),
        cmocka_unit_test(silence_of_stopped_nodes_proves_nothing),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
