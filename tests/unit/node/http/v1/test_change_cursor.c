/* The text of a cursor of /v1/changes, and which texts are accepted. */
#include "tests/support/replica_case.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/http/v1/cursor.h"
#include "store/core/replica/arrival_tags.h"

/* Gives the node three arrivals, of which the last has the tag 000042. */
static struct fc_replica *tagged_replica(struct fc_test_case *test)
{
    fc_arrival_tag_renew(test->a.replica, 41);
    fc_test_publish_one(&test->a, &test->acme, "urn:one", "{}");
    assert_int_equal(fc_replica_arrival_mark(test->a.replica).index, 3);
    return test->a.replica;
}

static void test_the_number_has_index_and_tag(void **state)
{
    struct fc_replica *replica = tagged_replica(*state);
    char cursor[FC_ARRIVAL_CURSOR_BYTES];
    assert_ok(fc_arrival_cursor_write(replica, 3, cursor));
    assert_string_equal(cursor + 16, ".1000000000003000042");
    assert_ok(fc_arrival_cursor_write(replica, 0, cursor));
    assert_string_equal(cursor + 16, ".1000000000000000000");
}

static void test_reading(void **state)
{
    static const struct {
        const char *after_epoch;
        enum fc_err err;
        uint64_t index;
    } cases[] = {
        {".1000000000003000042", FC_OK, 3},
        {".1000000000002000000", FC_OK, 2},
        {".3", FC_OK, 3},
        {".0", FC_OK, 0},
        {".1000000000003000043", FC_E_STALE},
        {".1000000000003000000", FC_E_STALE},
        {".1000000000002000042", FC_E_STALE},
        {".1000000000004000042", FC_E_STALE},
        {".9999999999999999999", FC_E_STALE},
        {".4", FC_E_STALE},
        {".10000000000030000420", FC_E_FORMAT},
        {".-1", FC_E_FORMAT},
        {".", FC_E_FORMAT},
        {"03", FC_E_FORMAT},
    };
    struct fc_replica *replica = tagged_replica(*state);
    uint64_t index = 0;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        char text[64];
        (void)snprintf(text, sizeof text, "%016" PRIx64 "%s",
                       fc_replica_arrival_mark(replica).epoch, cases[i].after_epoch);
        const enum fc_err err = fc_arrival_cursor_read(replica, fc_span_str(text), &index);
        if (err != cases[i].err || (err == FC_OK && index != cases[i].index))
            fail_msg("%s: %s", text, fc_err_name(err));
    }
    assert_int_equal(fc_arrival_cursor_read(replica, fc_span_str("00000000000000ff.1"), &index),
                     FC_E_STALE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        FC_TEST_ON(test_the_number_has_index_and_tag, "", 0),
        FC_TEST_ON(test_reading, "", 0),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
