#include "node/cmd/catalogue/export/export_pipeline.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/thread_pool.h"

enum {
    JOBS_MAX = 128,
    QUEUED_BYTES_MAX = 2 * 1024 * 1024, /* limit on the size of queued documents */
};

struct job {
    struct fc_export_document document;
    uint8_t *texts; /* owned copy of the document's strings */
    void *result;
    bool settled; /* has passed the sequential stage */
};

struct fc_export_line {
    struct fc_export_line_plan plan;
    struct fc_thread_pool *pool;
    struct job jobs[JOBS_MAX]; /* a ring, indexed by `added` modulo its size */
    size_t added, finished;
    size_t bytes; /* size of the documents in flight */
};

/* Runs on a pool thread. A job is queued once for `make` and, after it has been settled, again for
 * `write`. The pool takes the return value as the size of the result. */
static size_t run_job(void *ctx, void *thread_state, void *item)
{
    const struct fc_export_line *pipeline = ctx;
    struct job *job = item;
    (void)thread_state;
    if (job->settled)
        pipeline->plan.write(pipeline->plan.ctx, &job->document, job->result);
    else
        job->result = pipeline->plan.make(pipeline->plan.ctx, &job->document);
    return job->document.content.len;
}

static void clear_job(struct fc_export_line *pipeline, struct job *job)
{
    if (job->result)
        pipeline->plan.forget(job->result);
    free(job->texts);
    *job = (struct job){};
}

/* Waits for the oldest job in the pool. If the job still needs `settle`, runs that and queues the
 * job again. Otherwise outputs and frees it. The pool returns jobs in the order in which they were
 * queued, so the documents stay in order. */
static enum fc_err advance_oldest_job(struct fc_export_line *pipeline)
{
    const struct fc_export_line_plan *plan = &pipeline->plan;
    struct job *job = fc_thread_pool_take(pipeline->pool);
    enum fc_err err = job->result ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && plan->settle && !job->settled) {
        err = plan->settle(plan->ctx, &job->document, job->result);
        job->settled = true;
        if (err == FC_OK) {
            fc_thread_pool_put(pipeline->pool, job);
            return FC_OK;
        }
    }

    pipeline->finished++;
    pipeline->bytes -= job->document.content.len;
    if (err == FC_OK)
        err = plan->give(plan->ctx, &job->document, job->result);
    clear_job(pipeline, job);
    return err;
}

/* Copies `text` to `*cursor`, advances the cursor and returns the copy. */
static struct fc_span copy_span(uint8_t **cursor, struct fc_span text)
{
    uint8_t *copy = *cursor;
    if (text.len > 0)
        memcpy(copy, text.data, text.len);
    *cursor += text.len;
    return fc_span(copy, text.len);
}

enum fc_err fc_export_line_add(struct fc_export_line *pipeline,
                               const struct fc_message_entry *entry, struct fc_span content)
{
    enum fc_err err = FC_OK;
    /* While the ring is full or too many bytes are queued, work on earlier jobs. */
    while (
        err == FC_OK && pipeline->added > pipeline->finished &&
        (pipeline->added - pipeline->finished == JOBS_MAX || pipeline->bytes >= QUEUED_BYTES_MAX))
        err = advance_oldest_job(pipeline);
    if (err != FC_OK)
        return err;

    struct job *job = &pipeline->jobs[pipeline->added % JOBS_MAX];
    struct fc_entry *entry_copy = &job->document.entry.entry;
    job->texts = malloc(entry->entry.key.len + entry->entry.media_type.len + content.len + 1);
    if (!job->texts)
        return FC_E_NOMEM;
    uint8_t *cursor = job->texts;
    job->document.entry = *entry;
    entry_copy->key = copy_span(&cursor, entry->entry.key);
    entry_copy->media_type = copy_span(&cursor, entry->entry.media_type);
    job->document.content = copy_span(&cursor, content);

    pipeline->added++;
    pipeline->bytes += content.len;
    fc_thread_pool_put(pipeline->pool, job);
    return FC_OK;
}

enum fc_err fc_export_line_flush(struct fc_export_line *pipeline)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && pipeline->finished < pipeline->added)
        err = advance_oldest_job(pipeline);
    return err;
}

enum fc_err fc_export_line_create(const struct fc_export_line_plan *plan,
                                  struct fc_export_line **out)
{
    struct fc_export_line *pipeline = calloc(1, sizeof *pipeline);
    *out = pipeline;
    if (!pipeline)
        return FC_E_NOMEM;
    pipeline->plan = *plan;

    /* fc_export_line_add limits the queued bytes, so the pool need not. */
    const struct fc_thread_pool_plan pool = {
        .ctx = pipeline, .bytes_max = SIZE_MAX, .work = run_job};
    enum fc_err err = fc_thread_pool_create(&pool, &pipeline->pool);
    if (err != FC_OK) {
        free(pipeline);
        *out = nullptr;
    }
    return err;
}

void fc_export_line_destroy(struct fc_export_line *pipeline)
{
    if (!pipeline)
        return;
    fc_thread_pool_destroy(pipeline->pool);
    for (size_t i = 0; i < JOBS_MAX; i++)
        clear_job(pipeline, &pipeline->jobs[i]);
    free(pipeline);
}
