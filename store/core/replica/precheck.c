#include "store/core/replica/precheck.h"

#include <assert.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "store/core/replica/workers.h"
#include "store/util/list.h"

struct job {
    struct fc_workers_job job;
    const atomic_bool *ended; /* no longer needed */
    struct fc_content content;
    uint64_t size;
    bool named; /* the result holds the expected commitment */
    struct fc_precheck_content result;
    struct fc_buf out; /* the content converted to its other form */
};
struct fc_precheck {
    struct fc_thread_pool *crew;
    struct job *jobs;
    size_t count, cap, put, taken;
    atomic_bool ended;
};

static enum fc_err check(struct job *job, struct fc_codec *codec)
{
    const struct fc_content *content = &job->content;
    struct fc_precheck_content *result = &job->result;
    enum fc_err err = fc_content_plain(codec, content, job->size, &job->out, &result->plain);
    if (err != FC_OK)
        return err;
    struct fc_hash actual = fc_commitment(content->salt, result->plain);
    if (job->named && !fc_hash_eq(&actual, &result->commitment))
        return FC_E_SIGNATURE;
    result->commitment = actual;
    err = content->compressed ? FC_OK : fc_content_pack(codec, result->plain, &job->out);
    result->frame = content->compressed ? content->bytes : fc_buf_span(&job->out);
    return err;
}

static size_t work(struct fc_workers_job *given, struct fc_codec *codec)
{
    struct job *job = (struct job *)(void *)given;
    job->result.err = *job->ended ? FC_E_CLOSED : check(job, codec);
    return job->out.cap;
}

/* Queues as many as fit. */
static void put_more(struct fc_precheck *ahead)
{
    while (ahead->put < ahead->count && !fc_thread_pool_full(ahead->crew)) {
        struct job *job = &ahead->jobs[ahead->put++];
        job->ended = &ahead->ended;
        fc_thread_pool_put(ahead->crew, job);
    }
}

static bool add(struct fc_precheck *list, struct job job)
{
    if (!fc_list_room(list->jobs, list->count, list->cap))
        return false;
    job.job.work = work;
    list->jobs[list->count++] = job;
    return true;
}

/* Takes ownership of the list. */
static struct fc_precheck *start(struct fc_replica *replica, struct fc_precheck *list, bool whole)
{
    list->crew = whole ? fc_workers_call(replica, list->count) : NULL;
    struct fc_precheck *ahead = list->crew ? malloc(sizeof *ahead) : NULL;
    if (!ahead) {
        free(list->jobs);
        return NULL;
    }
    *ahead = *list;
    put_more(ahead);
    return ahead;
}

struct fc_precheck *fc_precheck_begin(const struct fc_change *change, struct fc_ops ops)
{
    struct fc_precheck list = {0};
    struct fc_op op;
    bool whole = fc_workers_call(change->replica, change->content_count) != NULL;
    while (whole && fc_ops_next(&ops, &op)) {
        const struct fc_content *content =
            op.kind == FC_OP_PUT
                ? fc_contents_find(change->contents, change->content_count, &op.key_hash)
                : NULL;
        if (content)
            whole = add(&list, (struct job){.content = *content,
                                            .size = op.size,
                                            .named = true,
                                            .result.commitment = op.commitment});
    }
    return start(change->replica, &list, whole);
}

struct fc_precheck *fc_precheck_begin_block(struct fc_replica *replica, struct fc_span items,
                                            struct fc_span frames)
{
    struct fc_precheck list = {0};
    struct fc_unpack in;
    struct fc_item item;
    struct fc_span frame;
    bool whole = !replica->alone;
    fc_unpack_init(&in, items);
    while (whole && in.pos < in.len && fc_item_read(&in, &item) == FC_OK &&
           fc_item_frame(&item, &frames, &frame) == FC_OK) {
        struct job job = {.content.bytes = frame, .size = item.size};
        job.content.compressed = !fc_content_is_raw(frame, &job.content.bytes);
        memcpy(job.content.salt, item.salt, sizeof item.salt);
        whole = !item.has_content || add(&list, job);
    }
    return start(replica, &list, whole);
}

const struct fc_precheck_content *fc_precheck_take(struct fc_precheck *ahead)
{
    if (ahead->taken > 0)
        fc_buf_finish(&ahead->jobs[ahead->taken - 1].out);
    put_more(ahead);
    struct job *job = fc_thread_pool_take(ahead->crew);
    assert(job == &ahead->jobs[ahead->taken]);
    ahead->taken++;
    return &job->result;
}

void fc_precheck_end(struct fc_precheck *ahead)
{
    if (!ahead)
        return;
    ahead->ended =
        true; /* a few bytes from a peer may decompress to a megabyte, thousands of times */
    while (fc_thread_pool_take(ahead->crew)) {
    }
    for (size_t i = 0; i < ahead->put; i++)
        fc_buf_finish(&ahead->jobs[i].out);
    free(ahead->jobs);
    free(ahead);
}
