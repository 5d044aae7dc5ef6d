/* Heartbeats of a node that hosts many. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "node/daemon/tasks/heartbeat.h"
#include "tests/support/home.h"

enum { RUNS = 3, HOUR_MS = 3600 * 1000 }; /* of a round; the certificate's interval */

/* Of nobody; their names come before the party's own. */
static void add_keys(const struct fc_test_home *home, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        char name[16], *path = NULL;
        uint8_t seed[32] = {1, (uint8_t)i};
        struct fc_key made;
        (void)snprintf(name, sizeof name, "a%u", i);
        assert_int_equal(fc_home_key_path(&home->home, "feed", name, &path), FC_OK);
        assert_int_equal(fc_keyfile_create(path, FC_KEY_FEED, seed, fc_span(NULL, 0), &made),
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
    const struct fc_log log = {0};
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

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(each_key_has_its_turn_in_a_round)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
