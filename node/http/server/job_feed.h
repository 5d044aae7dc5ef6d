/* A participant's feed for a plan that is built on a job thread. Each question has a reader of its
 * own, so a long plan never makes the store's writer wait. */
#ifndef FC_NODE_HTTP_SERVER_JOB_FEED_H
#define FC_NODE_HTTP_SERVER_JOB_FEED_H

#include "node/control/change/feed.h"
#include "node/http/server/http.h"
#include "node/http/server/tools.h"

struct fc_job_feed {
    struct fc_plan_feed *feed; /* NULL until it is opened */
    const struct fc_home *home;
    uint64_t now_ms;
    struct fc_http_toolbox *toolbox;
    struct fc_buf response;
};

/* On the handler's thread. */
void fc_job_feed_init(struct fc_job_feed *job, const struct fc_http_call *call);
void fc_job_feed_finish(struct fc_job_feed *job);

/* These two are for the job thread, and return the store's errors. */
enum fc_err fc_job_feed_open(struct fc_job_feed *job, const struct fc_hash *participant);
/* Calls `look` with the replica at its last commit, and returns its result. */
enum fc_err fc_job_feed_look(struct fc_job_feed *job,
                             enum fc_err (*look)(void *ctx, struct fc_replica *replica), void *ctx);

#endif
