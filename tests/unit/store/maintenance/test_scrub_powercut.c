/* Power cuts and errors at every write and sync of a scrubbing pass between publishes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/maintenance/scrub.h"
#include "tests/support/iolog.h"
#include "tests/support/powercut.h"
#include "tests/support/publisher.h"
#include "tests/support/tempdir.h"

enum { STEP_BYTES = 16 * 1024 };

static void expect_disk_error(enum fc_err err)
{
    assert_true(err == FC_OK || err == FC_E_FULL || err == FC_E_IO);
}

/* Publishes before each step and after the last. Returns the number of the last delta. */
static uint64_t publish_and_scrub(const struct publisher *publisher, struct fc_replica *replica)
{
    struct fc_scrub *scrub;
    enum fc_scrub_state state = FC_SCRUB_WORKING;
    enum fc_err scrubbed = fc_scrub_create(replica, &scrub), err;
    for (uint64_t number = 1;; number++) {
        while ((err = publisher_publish(publisher, replica, number)) != FC_OK)
            expect_disk_error(err);
        iolog_mark(number);
        if (scrubbed != FC_OK || state == FC_SCRUB_DONE) {
            expect_disk_error(scrubbed);
            fc_scrub_destroy(scrub);
            return number;
        }
        scrubbed = fc_scrub_step(scrub, number * STEP_BYTES, false, &state);
    }
}

static void test_a_power_cut_loses_nothing(void **state)
{
    static const enum powercut_kept ways[] = {POWERCUT_NONE, POWERCUT_ALL, POWERCUT_SOME};
    struct publisher publisher;
    struct fc_replica *replica;
    char *after = tempdir_create();
    publisher_init(&publisher);
    iolog_start(*state);
    assert_int_equal(publisher_open(&publisher, *state, &replica), FC_OK);
    publish_and_scrub(&publisher, replica);
    struct iolog *log = iolog_stop();
    fc_replica_close(replica);
    for (size_t i = 0; i < 3 * (log->count + 1); i++) {
        const struct powercut cut = {i / 3, ways[i % 3], i, false};
        uint64_t last;
        tempdir_clear(after);
        powercut_replay(log, &cut, after);
        assert_int_equal(publisher_open(&publisher, after, &replica), FC_OK);
        assert_true(publisher_holds(&publisher, replica, &last));
        assert_true(last >= powercut_acknowledged(log, cut.cut));
        fc_replica_close(replica);
    }
    iolog_destroy(log);
    tempdir_destroy(after);
    publisher_finish(&publisher);
}

static void test_a_failing_disk_loses_nothing(void **state)
{
    struct publisher publisher;
    unsigned nth = 0;
    publisher_init(&publisher);
    for (bool failed = true; failed;) {
        struct fc_replica *replica;
        uint64_t last;
        tempdir_clear(*state);
        assert_int_equal(publisher_open(&publisher, *state, &replica), FC_OK);
        iolog_start(*state);
        nth++;
        iolog_fail(nth, nth % 2 ? IOLOG_FAULT_FULL : IOLOG_FAULT_IO);
        uint64_t published = publish_and_scrub(&publisher, replica);
        failed = iolog_failed();
        iolog_destroy(iolog_stop());
        assert_int_equal(fc_scrub_run(replica), FC_OK);
        assert_true(publisher_holds(&publisher, replica, &last));
        assert_int_equal(last, published);
        fc_replica_close(replica);
    }
    assert_true(nth > 30);
    publisher_finish(&publisher);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_a_power_cut_loses_nothing, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test_setup_teardown(test_a_failing_disk_loses_nothing, tempdir_setup,
                                        tempdir_teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
