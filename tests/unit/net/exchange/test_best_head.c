/* Which governance records start a comparison with all peers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/session/core_state.h"
#include "tests/support/world.h"

static constexpr uint64_t second_us = 1000000;
enum { PARIS, LYON, OWNER, NODES };

static struct fc_world *begin(void)
{
    static const char *const names[NODES] = {"paris", "lyon", "owner"};
    struct fc_world_config config = {.seed = 1, .counters = true};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    for (uint32_t i = 0; i < NODES; i++)
        fc_world_admit(world, fc_world_add(world, names[i], i == 0 ? FC_WORLD_NONE : 0, false), 0);
    assert_true(fc_world_converge(world, 60 * second_us));
    return world;
}

/* How often Lyon has started a comparison with all its peers. */
static uint64_t reviews(struct fc_world *world)
{
    fc_world_run(world, 5 * second_us);
    return fc_world_core(world, LYON)->freezes;
}

static void a_readmission_starts_a_comparison_and_a_renewal_does_not(void **state)
{
    (void)state;
    struct fc_world *world = begin();
    assert_int_equal(fc_world_put(world, OWNER, "urn:offer:1", "{}"), FC_OK);
    fc_world_admit(world, OWNER, PARIS);
    assert_int_equal(reviews(world), 0);
    fc_world_revoke(world, OWNER, PARIS, fc_version_make(1, 1), FC_REVOKE_FREEZE);
    uint64_t frozen = reviews(world);
    fc_world_admit(world, OWNER, PARIS);
    assert_int_equal(reviews(world), frozen + 1);
    fc_world_destroy(world);
}

/* The node may have refused the head that the freeze makes count. */
static void a_freeze_of_a_feed_that_is_not_held_starts_a_comparison(void **state)
{
    (void)state;
    struct fc_world *world = begin();
    fc_world_revoke(world, OWNER, PARIS, fc_version_make(1, 1), FC_REVOKE_FREEZE);
    assert_int_equal(reviews(world), 1);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_readmission_starts_a_comparison_and_a_renewal_does_not),
        cmocka_unit_test(a_freeze_of_a_feed_that_is_not_held_starts_a_comparison),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
