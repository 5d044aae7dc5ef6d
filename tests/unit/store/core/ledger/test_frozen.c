/* Which head of a frozen feed stands, as store/core/ledger/frozen.h has it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "store/core/ledger/frozen.h"
#include "tests/support/rng.h"

static void test_what_is_preferred(void **state)
{
    (void)state;
    static const struct fc_freeze freeze = {.last_valid = 10};
    static const struct fc_frozen_head best_first[] = {
        {10, true}, {10, false}, {11, false}, {12, false}, {9, false}, {8, false}, {1, false},
    };
    enum { COUNT = sizeof best_first / sizeof *best_first };
    for (int i = 0; i < COUNT; i++)
        for (int k = 0; k < COUNT; k++)
            assert_int_equal(fc_frozen_prefers(&freeze, best_first[i], best_first[k]), i < k);
}

/* A recovery from 1.5 on took back what was signed later under the key before. */
static void test_what_was_taken_back(void **state)
{
    (void)state;
    const struct fc_freeze freeze = {
        .last_valid = fc_version_make(1, 7), .incarnation = 2, .floor = 5};
    const struct fc_frozen_head best_first[] = {
        {fc_version_make(1, 9), true},  {fc_version_make(2, 6), false},
        {fc_version_make(2, 7), false}, {fc_version_make(1, 5), false},
        {fc_version_make(1, 4), false}, {fc_version_make(1, 7), false},
        {fc_version_make(1, 8), false}, {fc_version_make(3, 9), false},
        {fc_version_make(1, 6), false},
    };
    enum { COUNT = sizeof best_first / sizeof *best_first };
    for (int i = 0; i < COUNT; i++)
        for (int k = 0; k < COUNT; k++)
            assert_int_equal(fc_frozen_prefers(&freeze, best_first[i], best_first[k]), i < k);
}

/* Whoever goes over to what it prefers comes to the same head, whatever it hears of first. */
static void test_every_order_ends_alike(void **state)
{
    (void)state;
    uint64_t seed = 14;
    for (int round = 0; round < 200; round++) {
        struct fc_freeze freeze = {.last_valid = test_rng_below(&seed, 20)};
        struct fc_frozen_head heads[6], ends[2];
        for (int i = 0; i < 6; i++)
            heads[i] = (struct fc_frozen_head){1 + test_rng_below(&seed, 20), false};
        heads[test_rng_below(&seed, 6)].named = round % 2 == 0;
        for (int way = 0; way < 2; way++) {
            ends[way] = heads[way ? 5 : 0];
            for (int i = 0; i < 6; i++)
                if (fc_frozen_prefers(&freeze, heads[way ? 5 - i : i], ends[way]))
                    ends[way] = heads[way ? 5 - i : i];
        }
        assert_int_equal(ends[0].version, ends[1].version);
        assert_int_equal(ends[0].named, ends[1].named);
    }
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_what_is_preferred),
        cmocka_unit_test(test_what_was_taken_back),
        cmocka_unit_test(test_every_order_ends_alike),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
