/* A dispute between charters is temporary, so it must not destroy what was published under one of
 * them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "sim/world/priv.h"
#include "tests/support/story.h"
#include "tests/support/world.h"

enum { SECOND_US = 1000000, PARIS = 0, BERLIN = 1, ROME = 2, MADRID = 3, NODES = 4 };
static const char *const names[NODES] = {"paris", "berlin", "rome", "madrid"};

static void run(struct fc_world *world, uint64_t seconds)
{
    fc_world_run(world, seconds * SECOND_US);
}

static struct fc_feed berlin_at(struct fc_world *world, uint32_t node)
{
    struct fc_feed feed = {};
    struct fc_hash id = fc_world_participant(world, BERLIN);
    enum fc_err err = fc_replica_feed(fc_world_replica(world, node), &id, &feed);
    assert_true(err == FC_OK || err == FC_E_MISSING);
    return err == FC_OK ? feed : (struct fc_feed){};
}

static struct fc_world *begin(struct fc_story *story)
{
    fc_story_begin(story, 10);
    fc_story_federation(story, names, NODES);
    assert_int_equal(fc_world_put(story->world, BERLIN, "urn:offer:1", "{}"), FC_OK);
    run(story->world, 5);
    return story->world;
}

static void end(struct fc_story *story)
{
    fc_world_destroy(story->world);
    fc_buf_finish(&story->text);
}

/* Each half adopts its own charter, and the half of Paris admits Berlin again. */
static void split_and_admit(struct fc_world *world)
{
    fc_world_group(world, ROME, 1);
    fc_world_group(world, MADRID, 1);
    run(world, 2);
    fc_world_rotate_twice(world, PARIS, ROME);
    run(world, 5);
    fc_world_admit(world, BERLIN, PARIS);
    run(world, 30);
}

/* Returns the version that Berlin published before the halves met. */
static fc_version publish_and_dispute(struct fc_world *world)
{
    assert_int_equal(fc_world_put(world, BERLIN, "urn:offer:2", "{}"), FC_OK);
    fc_version published = berlin_at(world, BERLIN).version;
    run(world, 2);
    fc_world_heal(world);
    run(world, 120);
    bool disputed;
    fc_ledger_charter(fc_replica_ledger(fc_world_replica(world, PARIS)), &disputed);
    assert_true(disputed);
    return published;
}

static void expect_everywhere(struct fc_world *world, fc_version version)
{
    assert_int_not_equal(version, 0);
    assert_true(fc_world_converge(world, 300 * (uint64_t)SECOND_US));
    for (uint32_t i = 0; i < NODES; i++)
        assert_int_equal(berlin_at(world, i).version, version);
}

static void a_recovery_survives(void **state)
{
    (void)state;
    struct fc_story story;
    struct fc_world *world = begin(&story);
    split_and_admit(world);
    assert_int_equal(fc_world_recover(world, BERLIN, BERLIN), FC_OK);
    fc_version published = publish_and_dispute(world);
    fc_world_pin_all(world);
    expect_everywhere(world, published);
    end(&story);
}

static enum fc_err pin(void *charter, struct fc_replica *replica)
{
    return fc_replica_pin(replica, charter);
}

static void the_other_pin_rolls_the_recovery_back(void **state)
{
    (void)state;
    struct fc_story story;
    struct fc_world *world = begin(&story);
    fc_version before = berlin_at(world, ROME).version;
    split_and_admit(world);
    const struct fc_ledger *ledger = fc_replica_ledger(fc_world_replica(world, ROME));
    struct fc_hash rival = fc_ledger_charter(ledger, nullptr)->record.hash;
    assert_int_equal(fc_world_recover(world, BERLIN, BERLIN), FC_OK);
    publish_and_dispute(world);
    for (uint32_t i = 0; i < NODES; i++)
        assert_int_equal(fc_world_local(world, i, pin, &rival), FC_OK);
    expect_everywhere(world, before);
    end(&story);
}

static void readmit(enum fc_revocation_mode mode)
{
    struct fc_story story;
    struct fc_world *world = begin(&story);
    fc_version last_valid = mode == FC_REVOKE_FREEZE ? berlin_at(world, PARIS).version : 0;
    fc_world_revoke(world, BERLIN, BERLIN, last_valid, mode);
    fc_world_revoke(world, BERLIN, PARIS, last_valid, mode);
    run(world, 5);
    split_and_admit(world);
    fc_version published = publish_and_dispute(world);
    assert_int_equal(berlin_at(world, PARIS).version, mode == FC_REVOKE_REMOVE ? 0 : published);
    fc_world_pin_all(world);
    expect_everywhere(world, published);
    end(&story);
}

static void a_readmission_survives(void **state)
{
    (void)state;
    readmit(FC_REVOKE_REMOVE);
}

static void the_end_of_a_freeze_survives(void **state)
{
    (void)state;
    readmit(FC_REVOKE_FREEZE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_recovery_survives),
        cmocka_unit_test(the_other_pin_rolls_the_recovery_back),
        cmocka_unit_test(a_readmission_survives),
        cmocka_unit_test(the_end_of_a_freeze_survives),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
