/* The background scanner's queue, with tasks that end when the test says so. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <time.h>

#include <cmocka.h>

#include "node/http/interop/scanner.h"
#include "store/kv/lmdb/lmdb.h"
#include "tests/support/tempdir.h"

#define assert_ok(expression) assert_int_equal((expression), FC_OK)

struct job {
    struct fc_scanner_task task;
    atomic_bool may_end;
    atomic_uint steps, destroyed;
};

static enum fc_err step(struct fc_scanner_task *task, struct fc_replica *replica,
                        struct fc_scanner_cache *cache, uint64_t until_us)
{
    struct job *job = (struct job *)task;
    (void)replica;
    (void)cache;
    (void)until_us;
    job->steps++;
    return job->may_end ? FC_OK : FC_E_AGAIN;
}

static void destroy(struct fc_scanner_task *task)
{
    ((struct job *)task)->destroyed++;
}

static enum fc_err add(struct fc_scanner *scanner, struct job *job)
{
    job->task = (struct fc_scanner_task){.step = step, .destroy = destroy};
    return fc_scanner_add(scanner, &job->task);
}

static void rest(unsigned *tries)
{
    assert_true(++*tries < 120 * 1000);
    nanosleep(&(struct timespec){.tv_nsec = 1000 * 1000}, nullptr);
}

static void a_full_queue_refuses_until_a_task_ends_or_is_released(void **state)
{
    enum { REFUSED = FC_SCANNER_TASKS_MAX, AFTER_END, AFTER_RELEASE, JOBS };
    static struct job jobs[JOBS];
    struct fc_replica_config config = {
        .verifier = fc_verifier_plain(), .federation = {{1}}, .create = true};
    struct fc_replica *replica;
    struct fc_readers *readers;
    struct fc_scanner *scanner;
    unsigned tries = 0;
    (void)state;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "store");
    const struct fc_kv_lmdb_config store = {.path = path, .create = true};
    assert_ok(fc_kv_lmdb_open(&store, &config.kv));
    assert_ok(fc_replica_open(&config, &replica));
    assert_ok(fc_readers_create(replica, &readers));
    assert_ok(fc_scanner_create(readers, &scanner));
    for (size_t i = 0; i < FC_SCANNER_TASKS_MAX; i++)
        assert_ok(add(scanner, &jobs[i]));
    assert_int_equal(add(scanner, &jobs[REFUSED]), FC_E_AGAIN);
    for (size_t i = 0; i < FC_SCANNER_TASKS_MAX; i++) /* they take turns */
        while (jobs[i].steps < 2)
            rest(&tries);

    jobs[0].may_end = true;
    while (fc_scanner_result(&jobs[0].task) != FC_OK)
        rest(&tries);
    assert_ok(add(scanner, &jobs[AFTER_END]));
    assert_int_equal(jobs[0].destroyed, 0);

    fc_scanner_release(&jobs[1].task); /* of two, at most one is running */
    fc_scanner_release(&jobs[2].task);
    assert_ok(add(scanner, &jobs[AFTER_RELEASE]));
    assert_int_equal(jobs[1].destroyed + jobs[2].destroyed, 1);

    for (size_t i = 0; i < JOBS; i++)
        if (i != 1 && i != 2 && i != REFUSED)
            fc_scanner_release(&jobs[i].task);
    fc_scanner_destroy(scanner); /* while they go on */
    for (size_t i = 0; i < JOBS; i++)
        assert_int_equal(jobs[i].destroyed, 1);
    fc_readers_destroy(readers);
    fc_replica_close(replica);
    free(path);
    tempdir_destroy(dir);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_full_queue_refuses_until_a_task_ends_or_is_released),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
