/* The code relies on "= {0}" clearing all of a union, which GCC 15 and later do only with an
 * option (CMakeLists.txt). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

union small_or_large {
    uint8_t small;
    uint8_t large[256];
};

static void zero_clears_every_member_of_a_union(void **state)
{
    (void)state;
    static const uint8_t zeros[256];
    /* The second round finds the bytes that the first one left on the stack. */
    for (int round = 0; round < 2; round++) {
        union small_or_large value = {0};
        assert_memory_equal(value.large, zeros, sizeof zeros);
        memset(value.large, 0xff, sizeof value.large);
        assert_memory_not_equal(value.large, zeros, sizeof zeros);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(zero_clears_every_member_of_a_union)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
