/* What is kept for clients of others' protocols. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/http/interop/interop.h"

static void test_places_remembered(void **state)
{
    (void)state;
    struct fc_interop_setup setup = {.default_policy = fc_span_str("[1]")};
    struct fc_interop *interop;
    struct fc_hash query = {{1}}, other = {{2}};
    struct fc_interop_place place = {.placed = true}, found;
    assert_int_equal(fc_interop_create(&setup, &interop), FC_OK);
    assert_true(fc_span_eq(fc_interop_default_policy(interop), setup.default_policy));
    assert_int_equal(fc_interop_recall(interop, &query, 100, &found), 0);
    assert_false(found.placed);
    for (uint64_t i = 1; i <= FC_INTEROP_PLACES_MAX + 1; i++) {
        place.key_hash.b[0] = (uint8_t)i;
        fc_interop_remember(interop, &query, 10 * i, &place, 0);
    }
    assert_int_equal(fc_interop_recall(interop, &query, 35, &found), 30);
    assert_int_equal(found.key_hash.b[0], 3);
    assert_int_equal(fc_interop_recall(interop, &query, 15, &found), 0); /* the oldest went */
    assert_int_equal(fc_interop_recall(interop, &other, 35, &found), 0);

    assert_int_equal(fc_interop_resume(interop, &query, 35, &found, 1), 0);
    assert_int_equal(fc_interop_resume(interop, &other, 30, &found, 1), 0);
    assert_int_equal(fc_interop_resume(interop, &query, 30, &found, FC_INTEROP_RESUME_MS), 0);
    assert_int_equal(fc_interop_resume(interop, &query, 30, &found, 1), 30);
    assert_int_equal(found.key_hash.b[0], 3);
    assert_int_equal(fc_interop_resume(interop, &query, 30, &found, 1), 0); /* only once */
    assert_false(found.placed);
    assert_int_equal(fc_interop_recall(interop, &query, 30, &found), 30);
    fc_interop_destroy(interop);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_places_remembered),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
