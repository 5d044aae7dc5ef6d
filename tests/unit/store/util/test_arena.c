/* Memory that goes at once: aligned, bounded, and used again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "store/util/arena.h"

static void parts_do_not_overlap(void **state)
{
    struct fc_arena arena = {};
    uint8_t *parts[500];
    (void)state;
    for (int round = 0; round < 3; round++) {
        for (size_t i = 0; i < 500; i++) {
            parts[i] = fc_arena_alloc(&arena, i * 3);
            assert_non_null(parts[i]);
            assert_int_equal((uintptr_t)parts[i] % alignof(max_align_t), 0);
            memset(parts[i], (int)(i & 0xff), i * 3);
        }
        for (size_t i = 0; i < 500; i++)
            for (size_t k = 0; k < i * 3; k++)
                assert_int_equal(parts[i][k], i & 0xff);
        fc_arena_clear(&arena);
    }
    fc_arena_finish(&arena);
    assert_int_equal(arena.total_bytes, 0);
}

static void it_holds_no_more_than_it_may(void **state)
{
    struct fc_arena arena = {.bytes_max = 100000};
    size_t taken = 0;
    (void)state;
    while (fc_arena_alloc(&arena, 1000))
        taken += 1000;
    assert_true(taken > 80000 && taken <= 100000 && arena.total_bytes <= 100000);
    assert_int_equal(fc_arena_error(&arena), FC_E_BOUND);
    fc_arena_clear(&arena);
    assert_non_null(fc_arena_alloc(&arena, 1000));
    assert_null(fc_arena_alloc(&arena, 200000));
    fc_arena_finish(&arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(parts_do_not_overlap),
        cmocka_unit_test(it_holds_no_more_than_it_may),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
