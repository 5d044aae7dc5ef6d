/* A call waits only for calls of its own kind, and a group's calls are cancelled together. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <signal.h>
#include <stdatomic.h>
#include <unistd.h>

#include "node/os/call_queue.h"

struct work {
    struct fc_background_call call;
    atomic_bool has_begun, may_end;
    atomic_int notified;
    char name[16];
    enum fc_thread_role role;
    sigset_t blocked;
};

static const struct fc_call_kind limited = {"limited", FC_THREAD_BLOCKING, 1, 1};
static const struct fc_call_kind other = {"other", FC_THREAD_READER};

static void run(void *arg)
{
    struct work *work = arg;
    pthread_getname_np(pthread_self(), work->name, sizeof work->name);
    pthread_sigmask(SIG_BLOCK, nullptr, &work->blocked);
    work->role = fc_thread_role();
    work->has_begun = true;
    while (!work->may_end)
        usleep(100);
}

static enum fc_err submit(struct work *work, const struct fc_call_kind *kind)
{
    work->call.kind = kind;
    work->call.run = run;
    work->call.arg = work;
    return fc_call_submit(&work->call);
}

static void a_slow_call_delays_only_its_own_kind(void **state)
{
    struct work slow = {}, next = {.may_end = true}, refused = {}, unrelated = {.may_end = true};
    (void)state;
    assert_true(fc_call_is_done(&slow.call));
    assert_int_equal(submit(&slow, &limited), FC_OK);
    assert_int_equal(submit(&next, &limited), FC_OK);
    assert_int_equal(submit(&refused, &limited), FC_E_AGAIN);
    fc_call_start(&unrelated.call, &other, run, &unrelated);
    fc_call_wait(&unrelated.call);
    assert_string_equal(unrelated.name, "other");
    assert_int_equal(unrelated.role, FC_THREAD_READER);
    assert_true(sigismember(&unrelated.blocked, SIGTERM));
    assert_false(sigismember(&unrelated.blocked, SIGSEGV));
    assert_false(fc_call_is_done(&slow.call));
    assert_false(next.has_begun);
    slow.may_end = true;
    fc_call_wait(&next.call);
    assert_true(fc_call_is_done(&slow.call));
    assert_string_equal(next.name, "limited");
    assert_int_equal(fc_thread_role(), FC_THREAD_LOOP);
}

static struct work running, cancelled;

static void notify(struct fc_background_call *call)
{
    ((struct work *)call->arg)->notified++;
    running.may_end = true;
}

static void closing_a_group_cancels_and_waits(void **state)
{
    struct fc_call_group group = {};
    (void)state;
    running.call = cancelled.call = (struct fc_background_call){.then = notify, .group = &group};
    assert_int_equal(submit(&running, &limited), FC_OK);
    assert_int_equal(submit(&cancelled, &limited), FC_OK);
    fc_call_group_close(&group);
    assert_true(running.call.has_run);
    assert_false(cancelled.call.has_run || cancelled.has_begun);
    assert_int_equal(running.notified, 1);
    assert_int_equal(cancelled.notified, 1);
    assert_int_equal(submit(&cancelled, &other), FC_E_CLOSED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_slow_call_delays_only_its_own_kind),
                                       cmocka_unit_test(closing_a_group_cancels_and_waits)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
