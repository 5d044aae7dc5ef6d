/* Whoever is sent does the work while others go on, and is back when he is awaited. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <unistd.h>

#include "node/os/background_call.h"

struct work {
    atomic_bool may_end;
    int done;
};

static void do_it(void *ctx)
{
    struct work *work = ctx;
    while (!work->may_end) {
        usleep(100);
    }
    work->done++;
}

static void one_goes_on_meanwhile(void **state)
{
    struct fc_background_call errand = {0};
    struct work work = {0};
    (void)state;
    assert_true(fc_background_call_is_back(&errand));
    fc_background_call_await(&errand);
    for (int i = 1; i <= 3; i++) {
        work.may_end = false;
        fc_background_call_send(&errand, do_it, &work);
        assert_false(fc_background_call_is_back(&errand));
        work.may_end = true;
        while (!fc_background_call_is_back(&errand)) {
            usleep(100);
        }
        fc_background_call_await(&errand);
        assert_int_equal(work.done, i);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(one_goes_on_meanwhile)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
