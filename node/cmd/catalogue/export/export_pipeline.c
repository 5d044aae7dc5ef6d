#include "node/cmd/catalogue/export/export_pipeline.h"

#include <stdlib.h>
#include <string.h>

#include "store/util/thread_pool.h"

enum {
    JOBS = 128,
    WAITING_BYTES = 2 * 1024 * 1024, /* limit on the size of queued documents */
};

struct job {
    struct fc_export_document document;
    uint8_t *texts; /* owned copy of the document's strings */
    void *made;
    bool settled;
};
struct fc_export_line {
    struct fc_export_line_plan plan;
    struct fc_thread_pool *crew;
    struct job jobs[JOBS];
    size_t added, given;
    size_t bytes; /* size of the documents in flight */
};

static size_t work(void *ctx, void *tools, void *given)
{
    const struct fc_export_line *line = ctx;
    struct job *job = given;
    (void)tools;
    if (job->settled)
        line->plan.write(line->plan.ctx, &job->document, job->made);
    else
        job->made = line->plan.make(line->plan.ctx, &job->document);
    return job->document.content.len;
}

static void clear(struct fc_export_line *line, struct job *job)
{
    if (job->made)
        line->plan.forget(job->made);
    free(job->texts);
    *job = (struct job){0};
}

/* Advances the oldest job: outputs it, or queues it for its second stage. All jobs pass through the
 * same stages, which keeps them in order. */
static enum fc_err move_next(struct fc_export_line *line)
{
    const struct fc_export_line_plan *plan = &line->plan;
    struct job *job = fc_thread_pool_take(line->crew);
    enum fc_err err = job->made ? FC_OK : FC_E_NOMEM;
    if (err == FC_OK && plan->settle && !job->settled) {
        err = plan->settle(plan->ctx, &job->document, job->made);
        job->settled = true;
        if (err == FC_OK) {
            fc_thread_pool_put(line->crew, job);
            return FC_OK;
        }
    }
    line->given++;
    line->bytes -= job->document.content.len;
    if (err == FC_OK)
        err = plan->give(plan->ctx, &job->document, job->made);
    clear(line, job);
    return err;
}

static struct fc_span keep(uint8_t **at, struct fc_span text)
{
    uint8_t *kept = *at;
    if (text.len > 0)
        memcpy(kept, text.data, text.len);
    *at += text.len;
    return fc_span(kept, text.len);
}

enum fc_err fc_export_line_add(struct fc_export_line *line, const struct fc_message_entry *entry,
                               struct fc_span content)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && line->added > line->given &&
           (line->added - line->given == JOBS || line->bytes >= WAITING_BYTES))
        err = move_next(line);
    if (err != FC_OK)
        return err;
    struct job *job = &line->jobs[line->added % JOBS];
    struct fc_entry *own = &job->document.entry.entry;
    job->texts = malloc(entry->entry.key.len + entry->entry.media_type.len + content.len + 1);
    if (!job->texts)
        return FC_E_NOMEM;
    uint8_t *at = job->texts;
    job->document.entry = *entry;
    own->key = keep(&at, entry->entry.key);
    own->media_type = keep(&at, entry->entry.media_type);
    job->document.content = keep(&at, content);
    line->added++;
    line->bytes += content.len;
    fc_thread_pool_put(line->crew, job);
    return FC_OK;
}

enum fc_err fc_export_line_flush(struct fc_export_line *line)
{
    enum fc_err err = FC_OK;
    while (err == FC_OK && line->given < line->added)
        err = move_next(line);
    return err;
}

enum fc_err fc_export_line_create(const struct fc_export_line_plan *plan,
                                  struct fc_export_line **out)
{
    struct fc_export_line *line = calloc(1, sizeof *line);
    *out = line;
    if (!line)
        return FC_E_NOMEM;
    line->plan = *plan;
    const struct fc_thread_pool_plan crew = {.ctx = line,
                                             .bytes_max =
                                                 SIZE_MAX, /* limited here, not by the pool */
                                             .work = work};
    enum fc_err err = fc_thread_pool_create(&crew, &line->crew);
    if (err != FC_OK) {
        free(line);
        *out = NULL;
    }
    return err;
}

void fc_export_line_destroy(struct fc_export_line *line)
{
    if (!line)
        return;
    fc_thread_pool_destroy(line->crew);
    for (size_t i = 0; i < JOBS; i++)
        clear(line, &line->jobs[i]);
    free(line);
}
