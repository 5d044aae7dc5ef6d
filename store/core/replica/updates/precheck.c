#include "store/core/replica/updates/precheck.h"

#include <assert.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "store/core/replica/updates/workers.h"
#include "store/util/list.h"

struct job {
    struct fc_workers_job job;
    const atomic_bool *cancelled;
    struct fc_content content;
    uint64_t size;       /* the expected size after decompression */
    bool has_commitment; /* result.commitment is preset to the expected value */
    struct fc_precheck_content result;
    struct fc_buf out; /* the content decompressed, or compressed if it came plain */
};

struct fc_precheck {
    struct fc_thread_pool *pool;
    struct job *jobs;
    /* Of the `count` jobs, the first `submitted` were given to the pool, and the results of the
     * first `taken` were returned to the caller. */
    size_t count, cap, submitted, taken;
    atomic_bool cancelled;
};

static enum fc_err check_content(struct job *job, struct fc_codec *codec)
{
    const struct fc_content *content = &job->content;
    struct fc_precheck_content *result = &job->result;
    enum fc_err err = fc_content_plain(codec, content, job->size, &job->out, &result->plain);
    if (err != FC_OK)
        return err;
    struct fc_hash actual = fc_commitment(content->salt, result->plain);
    if (job->has_commitment && !fc_hash_eq(&actual, &result->commitment))
        return FC_E_SIGNATURE;
    result->commitment = actual;
    err = content->compressed ? FC_OK : fc_content_pack(codec, result->plain, &job->out);
    result->frame = content->compressed ? content->bytes : fc_buf_span(&job->out);
    return err;
}

/* Runs on a worker thread. Returns the memory that the result occupies. */
static size_t run_job(struct fc_workers_job *header, struct fc_codec *codec)
{
    struct job *job = (struct job *)(void *)header;
    job->result.err = *job->cancelled ? FC_E_CLOSED : check_content(job, codec);
    return job->out.cap;
}

/* Submits jobs until the pool's queue is full. */
static void submit_jobs(struct fc_precheck *precheck)
{
    while (precheck->submitted < precheck->count && !fc_thread_pool_full(precheck->pool)) {
        struct job *job = &precheck->jobs[precheck->submitted++];
        job->cancelled = &precheck->cancelled;
        fc_thread_pool_put(precheck->pool, job);
    }
}

static bool add_job(struct fc_precheck *list, struct job job)
{
    if (!fc_list_room(list->jobs, list->count, list->cap))
        return false;
    job.job.work = run_job;
    list->jobs[list->count++] = job;
    return true;
}

/* Moves `list` to the heap, and submits its first jobs to the thread pool that fc_workers_call
 * returns. If the list is not `usable` or there is no pool, frees the jobs and returns NULL. */
static struct fc_precheck *start_jobs(struct fc_replica *replica, struct fc_precheck *list,
                                      bool usable)
{
    list->pool = usable ? fc_workers_call(replica, list->count) : nullptr;
    struct fc_precheck *precheck = list->pool ? malloc(sizeof *precheck) : nullptr;
    if (!precheck) {
        free(list->jobs);
        return nullptr;
    }
    *precheck = *list;
    submit_jobs(precheck);
    return precheck;
}

struct fc_precheck *fc_precheck_begin(const struct fc_change *change, struct fc_ops ops)
{
    struct fc_precheck list = {};
    struct fc_op op;
    /* Do not build the list if no thread pool would be used for this many documents. */
    bool usable = fc_workers_call(change->replica, change->content_count) != nullptr;
    while (usable && fc_ops_next(&ops, &op)) {
        const struct fc_content *content =
            op.kind == FC_OP_PUT
                ? fc_contents_find(change->contents, change->content_count, &op.key_hash)
                : nullptr;
        if (content)
            usable = add_job(&list, (struct job){.content = *content,
                                                 .size = op.size,
                                                 .has_commitment = true,
                                                 .result.commitment = op.commitment});
    }
    return start_jobs(change->replica, &list, usable);
}

struct fc_precheck *fc_precheck_begin_block(struct fc_replica *replica, struct fc_span items,
                                            struct fc_span frames)
{
    struct fc_precheck list = {};
    struct fc_unpack in;
    struct fc_item item;
    struct fc_span frame;
    /* A replica that is `alone` uses no worker threads. */
    bool usable = !replica->alone;
    fc_unpack_init(&in, items);
    while (usable && in.pos < in.len && fc_item_read_unhashed(&in, &item) == FC_OK &&
           fc_item_frame(&item, &frames, &frame) == FC_OK) {
        struct job job = {.content.bytes = frame, .size = item.size};
        /* A raw frame wraps an uncompressed document. For such a frame, this call also points
         * `bytes` to the document inside. */
        job.content.compressed = !fc_content_is_raw(frame, &job.content.bytes);
        memcpy(job.content.salt, item.salt, sizeof item.salt);
        if (item.has_content)
            usable = add_job(&list, job);
    }
    return start_jobs(replica, &list, usable);
}

const struct fc_precheck_content *fc_precheck_take(struct fc_precheck *precheck)
{
    if (precheck->taken > 0)
        fc_buf_finish(&precheck->jobs[precheck->taken - 1].out);
    submit_jobs(precheck);
    struct job *job = fc_thread_pool_take(precheck->pool);
    assert(job == &precheck->jobs[precheck->taken]);
    precheck->taken++;
    return &job->result;
}

void fc_precheck_end(struct fc_precheck *precheck)
{
    if (!precheck)
        return;
    /* Skip the queued jobs: a few bytes from a peer may decompress to a megabyte, thousands of
     * times. */
    precheck->cancelled = true;
    while (fc_thread_pool_take(precheck->pool)) {
    }
    for (size_t i = 0; i < precheck->submitted; i++)
        fc_buf_finish(&precheck->jobs[i].out);
    free(precheck->jobs);
    free(precheck);
}
