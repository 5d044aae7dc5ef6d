/* Work that several threads do: it comes out as it went in, and none waits that nobody has room
 * for.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdatomic.h>
#include <stdlib.h>
#include <unistd.h>

#include "store/util/thread_pool.h"

enum { THREADS = 4, JOBS = 20000, JOB_BYTES = 10 };

struct job {
    uint32_t number, squared;
    size_t bytes;
    atomic_int done;
};
struct work {
    atomic_int equipped, put_away, done;
    int tools_max; /* equip gives no more */
    unsigned slow; /* each so many jobs take their time */
};

static void *equip(void *ctx)
{
    struct work *work = ctx;
    return atomic_fetch_add(&work->equipped, 1) < work->tools_max ? calloc(1, 1) : nullptr;
}

static void put_away(void *ctx, void *tools)
{
    struct work *work = ctx;
    atomic_fetch_add(&work->put_away, 1);
    free(tools);
}

static size_t square(void *ctx, void *tools, void *given)
{
    struct work *work = ctx;
    struct job *job = given;
    uint8_t *busy = tools;
    if (*busy || atomic_fetch_add(&job->done, 1) != 0)
        abort(); /* cmocka's asserts are for the first thread alone */
    *busy = 1;
    if (work->slow && job->number % work->slow == 0)
        usleep(2000);
    job->squared = job->number * job->number;
    atomic_fetch_add(&work->done, 1);
    *busy = 0;
    return job->bytes;
}

static struct fc_thread_pool *create(struct work *work, uint32_t threads, size_t bytes_max)
{
    const struct fc_thread_pool_plan plan = {work, threads, bytes_max, equip, put_away, square};
    struct fc_thread_pool *crew;
    assert_int_equal(fc_thread_pool_create(&plan, &crew), FC_OK);
    return crew;
}

static void in_order(struct work *work, uint32_t threads, size_t bytes_max)
{
    struct job *jobs = calloc(JOBS, sizeof *jobs);
    struct fc_thread_pool *crew = create(work, threads, bytes_max);
    assert_null(fc_thread_pool_take(crew));
    for (uint32_t put = 0, taken = 0; taken < JOBS; taken++) {
        for (; put < JOBS && !fc_thread_pool_full(crew); put++) {
            jobs[put].number = put;
            jobs[put].bytes = JOB_BYTES;
            fc_thread_pool_put(crew, &jobs[put]);
        }
        const struct job *job = fc_thread_pool_take(crew);
        if (job != &jobs[taken] || job->squared != taken * taken)
            fail_msg("job %u came out of turn or undone", taken);
    }
    assert_null(fc_thread_pool_take(crew));
    fc_thread_pool_destroy(crew);
    free(jobs);
}

static void jobs_come_out_as_they_went_in(void **state)
{
    struct work alone = {.tools_max = 1}, several = {.tools_max = 100, .slow = 1000},
                lacking = {.tools_max = 2};
    (void)state;
    in_order(&alone, 1, SIZE_MAX);
    in_order(&several, THREADS, SIZE_MAX);
    assert_int_equal(several.put_away, THREADS);
    in_order(&several, THREADS, 1);   /* whoever has one done waits until it is taken */
    in_order(&lacking, THREADS, 100); /* there is no memory for more than one other thread */
    assert_int_equal(lacking.put_away, 2);
}

/* While the caller does something else, no more is done than may wait. */
static void what_waits_has_a_bound(void **state)
{
    enum { WAITING = 50 };
    static struct job jobs[1000];
    struct work work = {.tools_max = 100};
    struct fc_thread_pool *crew = create(&work, THREADS, WAITING * JOB_BYTES);
    (void)state;
    for (uint32_t i = 0; i < 1000; i++) {
        jobs[i].number = i;
        jobs[i].bytes = JOB_BYTES;
        fc_thread_pool_put(crew, &jobs[i]);
    }
    for (int i = 0; i < 5000 && work.done < WAITING; i++)
        usleep(1000);
    usleep(20000);
    assert_in_range(work.done, WAITING, WAITING + THREADS);
    assert_ptr_equal(fc_thread_pool_take(crew), &jobs[0]);
    fc_thread_pool_destroy(crew); /* with all the rest within */
    assert_int_equal(work.put_away, THREADS);
}

static void without_memory_there_is_none(void **state)
{
    struct work work = {.tools_max = 0};
    const struct fc_thread_pool_plan plan = {&work, THREADS, 1, equip, put_away, square};
    struct fc_thread_pool *crew;
    (void)state;
    assert_int_equal(fc_thread_pool_create(&plan, &crew), FC_E_NOMEM);
    assert_null(crew);
    fc_thread_pool_destroy(nullptr);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(jobs_come_out_as_they_went_in),
        cmocka_unit_test(what_waits_has_a_bound),
        cmocka_unit_test(without_memory_there_is_none),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
