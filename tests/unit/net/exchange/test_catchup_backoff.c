#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "net/exchange/catchup.h"
#include "tests/support/peers_case.h"

static int begin(void **state)
{
    core_peers_init(&all, 0, (struct fc_core_config){});
    *state = core_peers_begin(&all);
    return 0;
}

static struct fc_hash feed(uint32_t number)
{
    struct fc_hash participant = {{0}};
    fc_put_be32(participant.b, number);
    return participant;
}

static void each_failure_doubles_the_rest(void **state)
{
    struct fc_core *core = *state;
    struct fc_hash one = feed(1), other = feed(2);
    assert_int_equal(fc_backoff_until_us(core, &one), 0);
    for (uint32_t i = 0; i < FC_BACKOFF_DOUBLINGS_MAX + 3; i++) {
        uint32_t doublings = i < FC_BACKOFF_DOUBLINGS_MAX ? i : FC_BACKOFF_DOUBLINGS_MAX;
        uint64_t wait_us = (uint64_t)FC_BACKOFF_US << doublings;
        assert_int_equal(fc_backoff_doublings(core, &one), doublings);
        fc_backoff_add(core, &one);
        uint64_t until_us = fc_backoff_until_us(core, &one) - core->now_us;
        assert_in_range(until_us, wait_us * 3 / 4, wait_us * 5 / 4);
    }
    assert_int_equal(fc_backoff_until_us(core, &other), 0);
    fc_backoff_forget(core, &one);
    fc_backoff_forget(core, &other); /* it has none */
    assert_int_equal(fc_backoff_until_us(core, &one), 0);
    assert_int_equal(fc_backoff_doublings(core, &one), 0);
}

static void of_too_many_the_first_to_end_gives_way(void **state)
{
    struct fc_core *core = *state;
    for (uint32_t i = 1; i <= FC_BACKOFFS_MAX; i++) {
        struct fc_hash participant = feed(i);
        fc_backoff_add(core, &participant);
        core->now_us += FC_SECOND_US;
    }
    struct fc_hash first = feed(1), second = feed(2), next = feed(1000);
    fc_backoff_add(core, &first); /* it ends last now */
    fc_backoff_add(core, &next);
    assert_int_equal(core->backoff_count, FC_BACKOFFS_MAX);
    assert_int_not_equal(fc_backoff_until_us(core, &first), 0);
    assert_int_not_equal(fc_backoff_until_us(core, &next), 0);
    assert_int_equal(fc_backoff_until_us(core, &second), 0);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, peers_teardown_in_step)
    const struct CMUnitTest tests[] = {
        TEST(each_failure_doubles_the_rest),
        TEST(of_too_many_the_first_to_end_gives_way),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
