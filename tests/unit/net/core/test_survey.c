/* The survey: who is asked, and whose answer counts. And the report of a rollback. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <stdio.h>

#include "net/core/survey.h"
#include "net/view/registry.h"
#include "tests/support/world.h"

static constexpr uint64_t second_us = 1000000;
enum { SELF, PARIS, LYON };

struct outcome {
    struct fc_survey_node nodes[FC_SURVEY_NODES_MAX];
    uint32_t count;
};

/* The first `hubs` nodes can be dialled. */
static struct fc_world *begin(uint32_t hubs, uint32_t count)
{
    struct fc_world_config config = {.seed = 1, .counters = true, .view = &fc_view_registry};
    struct fc_world *world;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    for (uint32_t i = 0; i < count; i++) {
        char name[16];
        (void)snprintf(name, sizeof name, "n%u", i);
        fc_world_admit(world, fc_world_add(world, name, i == 0 ? FC_WORLD_NONE : 0, i >= hubs), 0);
    }
    assert_int_equal(fc_world_put(world, SELF, "urn:offer:1", "{}"), FC_OK);
    assert_true(fc_world_converge(world, 300 * second_us));
    return world;
}

static enum fc_survey_result survey(struct fc_world *world, uint32_t seconds, struct outcome *out)
{
    struct fc_core *core = fc_world_core(world, SELF);
    for (uint32_t i = 0; i <= seconds; i++) {
        out->count = fc_core_survey(core, i == 0, out->nodes);
        fc_world_run(world, second_us);
    }
    return fc_survey_result(out->nodes, out->count);
}

static enum fc_survey_state state_of(struct fc_world *world, const struct outcome *outcome,
                                     uint32_t node)
{
    for (uint32_t i = 0; i < outcome->count; i++)
        if (fc_world_node_of(world, &outcome->nodes[i].key) == node)
            return outcome->nodes[i].state;
    fail_msg("node %u was not asked", node);
    return FC_SURVEY_SILENT;
}

static void a_large_federation_is_sampled_beyond_the_neighbours(void **state)
{
    (void)state;
    struct outcome outcome;
    struct fc_world *world = begin(40, 40);
    assert_int_equal(survey(world, 20, &outcome), FC_SURVEY_COMPLETE);
    assert_int_equal(outcome.count, FC_SURVEY_NODES_MAX);
    fc_world_destroy(world);
}

static void half_is_too_few(void **state)
{
    (void)state;
    struct outcome outcome;
    struct fc_world *world = begin(5, 5);
    fc_world_crash(world, PARIS);
    assert_int_equal(survey(world, 60, &outcome), FC_SURVEY_MAJORITY);
    fc_world_crash(world, LYON);
    assert_int_equal(survey(world, 60, &outcome), FC_SURVEY_TOO_FEW);
    assert_int_equal(state_of(world, &outcome, LYON), FC_SURVEY_SILENT);
    for (uint32_t i = 0; i < outcome.count; i++)
        outcome.nodes[i].same_operator = outcome.nodes[i].state == FC_SURVEY_SILENT;
    assert_int_equal(fc_survey_result(outcome.nodes, outcome.count), FC_SURVEY_COMPLETE);
    fc_world_destroy(world);
}

static void dial_only_nodes_are_awaited_unless_they_have_three_other_hubs(void **state)
{
    (void)state;
    for (uint32_t hubs = 3; hubs <= 4; hubs++) {
        struct outcome outcome;
        struct fc_world *world = begin(hubs, 5);
        fc_world_crash(world, 4);
        assert_int_equal(survey(world, 60, &outcome),
                         hubs == 3 ? FC_SURVEY_MAJORITY : FC_SURVEY_COMPLETE);
        fc_world_destroy(world);
    }
}

static void a_peer_behind_the_backup_does_not_count(void **state)
{
    (void)state;
    struct outcome outcome;
    struct fc_world *world = begin(3, 3);
    fc_world_crash(world, LYON);
    assert_int_equal(fc_world_put(world, SELF, "urn:offer:2", "{}"), FC_OK);
    fc_world_run(world, 5 * second_us);
    fc_world_crash(world, PARIS);
    fc_core_withhold(fc_world_core(world, SELF), UINT64_MAX);
    fc_world_restart(world, LYON);
    assert_int_equal(survey(world, 60, &outcome), FC_SURVEY_NOTHING);
    assert_int_equal(state_of(world, &outcome, LYON), FC_SURVEY_BEHIND);
    fc_world_restart(world, PARIS);
    assert_int_equal(survey(world, 60, &outcome), FC_SURVEY_COMPLETE);
    assert_int_equal(state_of(world, &outcome, PARIS), FC_SURVEY_CURRENT);
    fc_world_destroy(world);
}

static uint64_t rollbacks(struct fc_world *world, uint32_t node)
{
    struct fc_core_status status;
    assert_true(fc_world_converge(world, 300 * second_us));
    fc_core_get_status(fc_world_core(world, node), &status);
    return status.rollbacks;
}

static void only_lost_versions_count_as_a_rollback(void **state)
{
    (void)state;
    struct fc_world *world = begin(3, 3);
    assert_int_equal(fc_world_recover(world, SELF, SELF), FC_OK);
    assert_int_equal(fc_world_put(world, SELF, "urn:offer:2", "{}"), FC_OK);
    assert_int_equal(rollbacks(world, PARIS), 0);
    fc_world_crash(world, LYON);
    assert_int_equal(fc_world_put(world, SELF, "urn:offer:3", "{}"), FC_OK);
    fc_world_run(world, 5 * second_us);
    fc_world_group(world, LYON, 1);
    fc_world_restart(world, LYON);
    assert_int_equal(fc_world_recover(world, SELF, LYON), FC_OK);
    fc_world_heal(world);
    assert_int_equal(rollbacks(world, PARIS), 1);
    assert_int_equal(rollbacks(world, LYON), 0);
    fc_world_destroy(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_large_federation_is_sampled_beyond_the_neighbours),
        cmocka_unit_test(half_is_too_few),
        cmocka_unit_test(dial_only_nodes_are_awaited_unless_they_have_three_other_hubs),
        cmocka_unit_test(a_peer_behind_the_backup_does_not_count),
        cmocka_unit_test(only_lost_versions_count_as_a_rollback),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
