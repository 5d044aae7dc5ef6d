#include "store/core/replica/updates/workers.h"

/* Limits the memory of the results that wait to be collected. */
enum { WAITING_BYTES_MAX = 32 * 1024 * 1024 };

static void *create_codec(void *ctx)
{
    struct fc_codec *codec = nullptr;
    (void)ctx;
    return fc_codec_create(&codec) == FC_OK ? codec : nullptr;
}

static void destroy_codec(void *ctx, void *codec)
{
    (void)ctx;
    fc_codec_destroy(codec);
}

static size_t run_job(void *ctx, void *codec, void *data)
{
    struct fc_workers_job *job = data;
    (void)ctx;
    return job->work(job, codec);
}

static void destroy_pool(void *data)
{
    fc_thread_pool_destroy(data);
}

struct fc_thread_pool *fc_workers_call(struct fc_replica *replica, size_t jobs)
{
    /* `equip` and `put_away` create and destroy each thread's own codec. */
    const struct fc_thread_pool_plan plan = {.bytes_max = WAITING_BYTES_MAX,
                                             .equip = create_codec,
                                             .put_away = destroy_codec,
                                             .work = run_job};
    struct fc_thread_pool *pool = replica->worker_pool.data;
    if (jobs < FC_WORKERS_JOBS_MIN || replica->alone)
        return nullptr;
    if (!pool && fc_thread_pool_create(&plan, &pool) == FC_OK)
        replica->worker_pool = (struct fc_replica_guest){pool, destroy_pool};
    return pool;
}
