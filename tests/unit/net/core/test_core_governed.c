/* What governors and owners do in two halves of a federation at once ends the same everywhere. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "tests/support/world.h"

static constexpr uint64_t second_us = 1000000;
enum { PARIS, LYON, BERLIN, BONN, NODES, OWNER = BONN };

static struct fc_world *begin(uint64_t seed)
{
    struct fc_world_config config = {.seed = seed, .counters = true};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    for (uint32_t i = 0; i < NODES; i++) {
        char name[12];
        snprintf(name, sizeof name, "n%u", i);
        fc_world_admit(world, fc_world_add(world, name, i == 0 ? FC_WORLD_NONE : 0, false), 0);
    }
    assert_true(fc_world_converge(world, 60 * second_us));
    for (int i = 0; i < 3; i++)
        assert_int_equal(fc_world_put(world, OWNER, "urn:offer:1", i % 2 ? "{}" : "{\"a\":1}"),
                         FC_OK);
    assert_true(fc_world_converge(world, 60 * second_us));
    return world;
}

/* Paris and Lyon on one side, Berlin and Bonn on the other. */
static void part(struct fc_world *world)
{
    fc_world_group(world, BERLIN, 1);
    fc_world_group(world, BONN, 1);
    fc_world_run(world, second_us);
}

static fc_version held(const struct fc_world *world, uint32_t node)
{
    struct fc_hash id = fc_world_participant(world, OWNER);
    struct fc_feed feed = {};
    assert_int_equal(fc_replica_feed(fc_world_replica(world, node), &id, &feed), FC_OK);
    return feed.version;
}

static void ends_with(struct fc_world *world, fc_version version)
{
    fc_world_heal(world);
    assert_true(fc_world_converge(world, 300 * second_us));
    for (uint32_t i = 0; i < NODES; i++)
        if (fc_world_is_up(world, i))
            assert_int_equal(held(world, i), version);
    fc_world_destroy(world);
}

static void a_renewal_beside_a_recovery(void **state)
{
    (void)state;
    struct fc_world *world = begin(1);
    part(world);
    assert_int_equal(fc_world_recover(world, OWNER, OWNER), FC_OK);
    assert_int_equal(fc_world_put(world, OWNER, "urn:offer:2", "{}"), FC_OK);
    fc_world_admit(world, OWNER, PARIS);
    ends_with(world, fc_version_make(2, 4));
}

/* The first head under the new key is lost with its node: what was signed after the place where it
 * began is not the owner's. */
static void a_recovery_and_no_head(void **state)
{
    (void)state;
    struct fc_world *world = begin(2);
    part(world);
    assert_int_equal(fc_world_put(world, OWNER, "urn:offer:2", "{}"), FC_OK);
    fc_world_run(world, second_us);
    assert_int_equal(held(world, BERLIN), fc_version_make(1, 4));
    assert_int_equal(fc_world_recover(world, OWNER, PARIS), FC_OK);
    ends_with(world, fc_version_make(1, 3));
}

static void a_freeze_beside_a_recovery(void **state)
{
    (void)state;
    for (int named = 0; named < 2; named++) {
        struct fc_world *world = begin(3);
        part(world);
        assert_int_equal(fc_world_put(world, OWNER, "urn:offer:2", "{}"), FC_OK);
        fc_world_run(world, second_us);
        fc_world_revoke(world, OWNER, BERLIN, fc_version_make(1, named ? 4 : 5), FC_REVOKE_FREEZE);
        fc_world_crash(world, OWNER); /* nobody talks to it any more */
        assert_int_equal(fc_world_recover(world, OWNER, PARIS), FC_OK);
        assert_int_equal(fc_world_publish(world, PARIS, OWNER, nullptr, 0), FC_OK);
        ends_with(world, named ? fc_version_make(1, 4) : fc_version_make(2, 4));
    }
}

/* One half drops a content, and a charter of the other half does not carry the takedown over. */
static void a_takedown_that_ends(void **state)
{
    (void)state;
    struct fc_world *world = begin(4);
    part(world);
    fc_world_takedown(world, OWNER, BERLIN);
    fc_world_run(world, second_us);
    fc_world_rotate(world, PARIS);
    fc_world_heal(world);
    assert_true(fc_world_converge(world, 300 * second_us));
    for (uint32_t i = 0; i < NODES; i++) {
        struct fc_hash id = fc_world_participant(world, OWNER);
        struct fc_feed feed = {};
        assert_int_equal(fc_replica_feed(fc_world_replica(world, i), &id, &feed), FC_OK);
        assert_int_equal(feed.missing, 0);
    }
    fc_world_destroy(world);
}

/* Others hold a checkpoint of its node from before; one that heard first that it left cannot take
 * that, and lacks nothing. */
static void a_checkpoint_of_one_who_left(void **state)
{
    (void)state;
    struct fc_world *world = begin(5);
    fc_world_group(world, BERLIN, 1);
    assert_int_equal(fc_world_checkpoint(world, OWNER), FC_OK);
    fc_world_revoke(world, OWNER, BERLIN, 0, FC_REVOKE_REMOVE);
    fc_world_run(world, second_us);
    fc_world_heal(world);
    fc_world_run(world, 120 * second_us);
    struct fc_core_status status;
    fc_core_get_status(fc_world_core(world, BERLIN), &status);
    assert_int_equal(status.open, 2);
    assert_int_equal(status.in_sync_with, 2);
    fc_world_destroy(world);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_renewal_beside_a_recovery),  cmocka_unit_test(a_recovery_and_no_head),
        cmocka_unit_test(a_freeze_beside_a_recovery),   cmocka_unit_test(a_takedown_that_ends),
        cmocka_unit_test(a_checkpoint_of_one_who_left),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
