#include "store/core/replica/workers.h"

enum { WAITING_BYTES_MAX = 32 * 1024 * 1024 };

static void *equip(void *ctx)
{
    struct fc_codec *codec = NULL;
    (void)ctx;
    return fc_codec_create(&codec) == FC_OK ? codec : NULL;
}

static void put_away(void *ctx, void *tools)
{
    (void)ctx;
    fc_codec_destroy(tools);
}

static size_t work(void *ctx, void *tools, void *data)
{
    struct fc_workers_job *job = data;
    (void)ctx;
    return job->work(job, tools);
}

static void destroy(void *data)
{
    fc_thread_pool_destroy(data);
}

struct fc_thread_pool *fc_workers_call(struct fc_replica *replica, size_t jobs)
{
    const struct fc_thread_pool_plan plan = {
        .bytes_max = WAITING_BYTES_MAX, .equip = equip, .put_away = put_away, .work = work};
    struct fc_thread_pool *crew = replica->helpers.data;
    if (jobs < FC_WORKERS_JOBS_MIN || replica->alone)
        return NULL;
    if (!crew && fc_thread_pool_create(&plan, &crew) == FC_OK)
        replica->helpers = (struct fc_replica_guest){crew, destroy};
    return crew;
}
