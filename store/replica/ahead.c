#include "store/replica/ahead.h"

#include <assert.h>
#include <stdlib.h>

#include "store/replica/helpers.h"

struct job {
    struct fc_helpers_job job;
    struct fc_op op;
    const struct fc_content *content;
    /* What came of it: */
    struct fc_ahead_content result;
    struct fc_buf out; /* the content in the form that it did not come in */
};
struct fc_ahead {
    const struct fc_change *change;
    struct fc_crew *crew;
    struct fc_ops ops; /* that are still to be put */
    struct job *jobs, *taken;
    uint32_t count;
};

static enum fc_err check(struct job *job, struct fc_codec *codec)
{
    const struct fc_content *content = job->content;
    struct fc_ahead_content *result = &job->result;
    enum fc_err err = fc_content_plain(codec, content, job->op.size, &job->out, &result->plain);
    if (err != FC_OK)
        return err;
    struct fc_hash actual = fc_commitment(content->salt, result->plain);
    if (!fc_hash_eq(&actual, &job->op.commitment))
        return FC_E_SIGNATURE;
    err = content->compressed ? FC_OK : fc_content_pack(codec, result->plain, &job->out);
    result->frame = content->compressed ? content->bytes : fc_buf_span(&job->out);
    return err;
}

static size_t work(struct fc_helpers_job *given, struct fc_codec *codec)
{
    struct job *job = (struct job *)(void *)given;
    job->result.err = check(job, codec);
    return job->out.cap;
}

/* As many as there is room for. */
static void put_more(struct fc_ahead *ahead)
{
    const struct fc_change *change = ahead->change;
    struct fc_op op;
    while (!fc_crew_full(ahead->crew) && fc_ops_next(&ahead->ops, &op)) {
        const struct fc_content *content =
            op.kind == FC_OP_PUT
                ? fc_contents_find(change->contents, change->content_count, &op.key_hash)
                : NULL;
        if (!content)
            continue;
        struct job *job = &ahead->jobs[ahead->count++];
        *job = (struct job){.job.work = work, .op = op, .content = content};
        fc_crew_put(ahead->crew, job);
    }
}

struct fc_ahead *fc_ahead_begin(const struct fc_change *change, struct fc_ops ops)
{
    uint32_t count = change->content_count < ops.count ? change->content_count : ops.count;
    struct fc_crew *crew = fc_helpers_call(change->replica, count);
    struct fc_ahead *ahead = crew ? calloc(1, sizeof *ahead) : NULL;
    if (!ahead)
        return NULL;
    *ahead = (struct fc_ahead){
        .change = change, .crew = crew, .ops = ops, .jobs = calloc(ops.count, sizeof *ahead->jobs)};
    if (ahead->jobs) {
        put_more(ahead);
        return ahead;
    }
    free(ahead);
    return NULL;
}

const struct fc_ahead_content *fc_ahead_take(struct fc_ahead *ahead)
{
    if (ahead->taken)
        fc_buf_finish(&ahead->taken->out);
    put_more(ahead);
    ahead->taken = fc_crew_take(ahead->crew);
    assert(ahead->taken);
    return &ahead->taken->result;
}

void fc_ahead_end(struct fc_ahead *ahead)
{
    if (!ahead)
        return;
    while (fc_crew_take(ahead->crew)) {
    }
    for (uint32_t i = 0; i < ahead->count; i++)
        fc_buf_finish(&ahead->jobs[i].out);
    free(ahead->jobs);
    free(ahead);
}
