#include "node/http/server/job_feed.h"

#include "node/http/server/inside.h"
#include "node/state/home/keyfile.h"

void fc_job_feed_init(struct fc_job_feed *job, const struct fc_http_call *call)
{
    *job = (struct fc_job_feed){.home = fc_http_home(call),
                                .now_ms = fc_http_now_ms(call),
                                .toolbox = call->server->toolbox};
}

void fc_job_feed_finish(struct fc_job_feed *job)
{
    fc_plan_feed_close(job->feed);
    fc_keyfile_wipe_buf(&job->response); /* it may have restricted offers */
}

enum fc_err fc_job_feed_look(struct fc_job_feed *job,
                             enum fc_err (*look)(void *ctx, struct fc_replica *replica), void *ctx)
{
    struct fc_http_tools *tools;
    struct fc_replica *replica;
    enum fc_err err = fc_toolbox_take(job->toolbox, &tools);
    if (err != FC_OK)
        return err;
    err = fc_reader_begin(tools->reader, &replica);
    if (err == FC_OK) {
        err = look(ctx, replica);
        fc_reader_end(tools->reader);
    }
    fc_toolbox_give(job->toolbox, tools);
    return err;
}

struct question {
    struct fc_job_feed *job;
    struct fc_buf request;
};

static enum fc_err answer_question(void *ctx, struct fc_replica *replica)
{
    const struct question *question = ctx;
    struct fc_job_feed *job = question->job;
    struct fc_service service = {.replica = replica, .home = job->home};
    fc_buf_clear(&job->response);
    return fc_service_look(&service, fc_buf_span(&question->request), job->now_ms, &job->response);
}

static enum fc_err ask_service(void *ctx, enum fc_verb verb, struct fc_buf *arguments,
                               struct fc_unpack *answer)
{
    struct question question = {.job = ctx};
    struct fc_span text, body = {};
    enum fc_err code = FC_OK;
    fc_service_request(verb, fc_buf_span(arguments), &question.request);
    enum fc_err err = arguments->failed ? FC_E_NOMEM : fc_buf_check(&question.request);
    if (err == FC_OK)
        err = fc_job_feed_look(question.job, answer_question, &question);
    if (err == FC_OK)
        err = fc_service_read(fc_buf_span(&question.job->response), &code, &text, &body);
    fc_unpack_init(answer, body);
    fc_buf_finish(&question.request);
    fc_buf_finish(arguments);
    return err == FC_OK ? code : err;
}

enum fc_err fc_job_feed_open(struct fc_job_feed *job, const struct fc_hash *participant)
{
    return fc_plan_feed_open(ask_service, job, participant, &job->feed);
}
