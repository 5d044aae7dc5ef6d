/* Whom a newcomer is told to begin with. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "net/core/bootstrap_contacts.h"
#include "tests/support/ledger.h"
#include "tests/support/world.h"

static constexpr uint64_t second_us = 1000000;

static void those_reached_lately_come_first(void **state)
{
    (void)state;
    enum { NODES = 14, GONE = 5, MAX = NODES - GONE - 1 };
    struct fc_world_config config = {.seed = 1};
    struct fc_world *world;
    struct fc_node found[NODES];
    uint32_t count;
    assert_int_equal(fc_world_create(&config, &world), FC_OK);
    for (uint32_t i = 0; i < NODES; i++) {
        char name[12];
        snprintf(name, sizeof name, "n%u", i);
        fc_world_admit(world, fc_world_add(world, name, i == 0 ? FC_WORLD_NONE : 0, false), 0);
    }
    assert_true(fc_world_converge(world, 60 * second_us));
    for (uint32_t i = 1; i <= GONE; i++)
        fc_world_crash(world, i);
    fc_world_run(world, 60 * second_us);
    struct fc_key self = fc_world_node_key(world, 0);
    assert_int_equal(fc_contacts(fc_world_core(world, 0),
                                 fc_replica_ledger(fc_world_replica(world, 0)), &self, found, MAX,
                                 &count),
                     FC_OK);
    assert_int_equal(count, MAX);
    for (uint32_t i = 0; i < count; i++)
        assert_true(fc_world_is_up(world, fc_world_node_of(world, &found[i].key)));
    fc_world_destroy(world);
}

static void no_participant_takes_all_places(void **state)
{
    (void)state;
    enum { PARTIES = 3, BOXES = 3 };
    struct fc_test_federation fed;
    struct fc_test_party parties[PARTIES];
    struct fc_buf record = {};
    struct fc_node found[8];
    uint32_t count;
    fc_test_federation_init(&fed, "contacts", 3);
    struct fc_ledger *ledger = fc_test_ledger(&fed);
    assert_int_equal(fc_test_ledger_add(ledger, &fed.charter_record), FC_OK);
    for (int i = 0; i < PARTIES; i++) {
        const char *const names[] = {"acme", "bolt", "cork"};
        fc_test_party_init(&parties[i], &fed, names[i]);
        assert_int_equal(fc_test_ledger_add(ledger, &parties[i].certificate_record), FC_OK);
        for (unsigned box = 0; box < BOXES; box++) {
            struct fc_test_box node = fc_test_box(names[i], box);
            fc_buf_clear(&record);
            fc_test_descriptor(&parties[i], &node, "tcp://node.example:7400", 1, &record);
            assert_int_equal(fc_test_ledger_add(ledger, &record), FC_OK);
        }
    }
    assert_int_equal(fc_contacts(nullptr, ledger, &parties[0].node.pub, found, PARTIES, &count),
                     FC_OK);
    assert_int_equal(count, PARTIES);
    for (int i = 0; i < PARTIES; i++)
        for (int j = 0; j < i; j++)
            assert_false(fc_hash_eq(&found[i].participant, &found[j].participant));
    assert_int_equal(fc_contacts(nullptr, ledger, &parties[0].node.pub, found, 8, &count), FC_OK);
    assert_int_equal(count, 8);
    for (int i = 0; i < PARTIES; i++)
        fc_test_party_finish(&parties[i]);
    fc_buf_finish(&record);
    fc_ledger_destroy(ledger);
    fc_test_federation_finish(&fed);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(those_reached_lately_come_first),
        cmocka_unit_test(no_participant_takes_all_places),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
