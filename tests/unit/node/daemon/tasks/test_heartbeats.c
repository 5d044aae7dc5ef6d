/* Periodic signing on a node that hosts many, and in a large federation. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "node/daemon/tasks/signing/upkeep.h"
#include "store/core/record/restricted.h"
#include "store/core/rules/section.h"
#include "tests/support/home.h"
#include "tests/support/replica.h"

enum { RUNS = 3, HOUR_MS = 3600 * 1000 }; /* of a round; the certificate's interval */

/* Of nobody; their names come before the party's own. */
static void add_keys(const struct fc_test_home *home, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        char name[16], *path = nullptr;
        uint8_t seed[32] = {1, (uint8_t)i};
        struct fc_key made;
        (void)snprintf(name, sizeof name, "a%u", i);
        assert_int_equal(fc_home_key_path(&home->home, "feed", name, &path), FC_OK);
        assert_int_equal(fc_keyfile_create(path, FC_KEY_FEED, seed, fc_span(nullptr, 0), &made),
                         FC_OK);
        free(path);
    }
}

static uint64_t heads_after_run(struct fc_test_home *home, struct fc_heartbeats *beating,
                                uint64_t now_ms)
{
    struct fc_feed feed;
    assert_int_equal(fc_heartbeats_run(beating, now_ms), FC_OK);
    return fc_replica_feed(home->replica, &home->party.id, &feed) == FC_OK
               ? fc_version_seq(feed.version)
               : 0;
}

static void each_key_has_its_turn_in_a_round(void **state)
{
    (void)state;
    struct fc_test_home home;
    const struct fc_log log = {};
    fc_test_home_init(&home, false);
    add_keys(&home, (RUNS - 1) * FC_HEARTBEATS_KEYS + 5);
    struct fc_heartbeats beating = {.service = &home.service, .log = &log};
    const struct {
        uint64_t after_ms, before, heads;
    } rounds[] = {{0, 0, 1}, {HOUR_MS - 1, 1, 1}, {HOUR_MS, 1, 2}};
    for (size_t i = 0; i < sizeof rounds / sizeof rounds[0]; i++) {
        uint64_t now_ms = home.now_ms + rounds[i].after_ms;
        for (unsigned run = 1; run < RUNS; run++)
            assert_int_equal(heads_after_run(&home, &beating, now_ms), rounds[i].before);
        assert_int_equal(heads_after_run(&home, &beating, now_ms), rounds[i].heads);
    }
    fc_heartbeats_finish(&beating);
    fc_test_home_finish(&home);
}

static void admit_members(struct fc_test_home *home, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        struct fc_test_party party;
        char label[16];
        (void)snprintf(label, sizeof label, "m%u", i);
        fc_test_party_init(&party, &home->fed, label);
        fc_test_admit(&(struct fc_test_node){.replica = home->replica}, &home->fed, &party);
        fc_test_party_finish(&party);
    }
}

/* Admissions move the participant to another place in the ledger. */
static void heartbeats_go_on_after_admissions(void **state)
{
    (void)state;
    struct fc_test_home home;
    const struct fc_log log = {};
    fc_test_home_init(&home, false);
    struct fc_heartbeats beating = {.service = &home.service, .log = &log};
    assert_int_equal(heads_after_run(&home, &beating, home.now_ms), 1);
    admit_members(&home, 50);
    assert_int_equal(heads_after_run(&home, &beating, home.now_ms + HOUR_MS), 2);
    fc_heartbeats_finish(&beating);
    fc_test_home_finish(&home);
}

/* Runs a second later. Returns whether the feeds were searched for groups. */
static bool scans(struct fc_test_home *home, struct fc_upkeep *upkeep)
{
    home->now_ms += 1000;
    assert_int_equal(fc_upkeep_run(upkeep, home->now_ms), FC_OK);
    return upkeep->groups.checked_ms == home->now_ms;
}

static void only_changes_of_keys_and_rules_start_a_scan_at_once(void **state)
{
    (void)state;
    enum { MEMBERS = 398 }; /* and two more: four seconds between scans */
    struct fc_test_home home;
    struct fc_test_party other;
    struct fc_test_batch batch = {};
    struct fc_upkeep upkeep;
    struct fc_config *config;
    const struct fc_log log = {};
    char piece[FC_CARRIER_KEY_BYTES];
    fc_test_home_init(&home, false);
    struct fc_test_node node = {.replica = home.replica};
    fc_test_party_init(&other, &home.fed, "other");
    admit_members(&home, MEMBERS);
    assert_int_equal(fc_config_default(&config), FC_OK);
    config->checkpoint_seconds = 0;
    fc_upkeep_init(&upkeep, &home.service, config, &log, home.now_ms);
    assert_true(scans(&home, &upkeep));
    fc_test_admit(&node, &home.fed, &other);
    assert_false(scans(&home, &upkeep)); /* it has no feed, so no reading key */

    fc_test_publish_one(&node, &other, "offer", "{}");
    for (int i = 0; i < 2; i++)
        assert_false(scans(&home, &upkeep));
    assert_true(scans(&home, &upkeep));

    other.certificate.g++;
    fc_test_certify(&other, &home.fed);
    assert_int_equal(fc_test_add(&node, &other.certificate_record), FC_OK);
    assert_true(scans(&home, &upkeep));

    fc_carrier_key(&other.id, piece);
    const char *const keys[] = {FC_READING_KEY_ENTRY, piece,
                                FC_RESTRICTED_GROUP_PREFIX "AAAAAAAAAAAAAAAAAAAAAA"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        fc_test_publish_one(&node, &other, keys[i], "{}");
        fc_test_publish_one(&node, &other, "offer", keys[i]); /* the latest head is ordinary */
        assert_true(scans(&home, &upkeep));
        assert_false(scans(&home, &upkeep));
        fc_test_batch_delete(&batch, keys[i]);
        assert_int_equal(fc_test_publish(&node, &other, &batch, nullptr), FC_OK);
        assert_true(scans(&home, &upkeep));
    }
    fc_test_batch_finish(&batch);
    fc_upkeep_finish(&upkeep);
    fc_config_free(config);
    fc_test_party_finish(&other);
    fc_test_home_finish(&home);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_key_has_its_turn_in_a_round),
        cmocka_unit_test(heartbeats_go_on_after_admissions),
        cmocka_unit_test(only_changes_of_keys_and_rules_start_a_scan_at_once)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
