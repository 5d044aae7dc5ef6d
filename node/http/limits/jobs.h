/* Job threads: slow work of HTTP handlers (asking an identity provider, hashing a passphrase,
 * reading a spreadsheet) runs here, so that the HTTP workers never block. Threads start on demand.
 */
#ifndef FC_NODE_HTTP_LIMITS_JOBS_H
#define FC_NODE_HTTP_LIMITS_JOBS_H

#include "store/base/bytes.h"

enum { FC_HTTP_JOB_THREADS = 4, FC_HTTP_JOBS_MAX = 64 /* waiting for a thread */ };

struct fc_http_job {
    void (*work)(void *argument);
    void *argument;
    void *link;
    bool done; /* false after `wake`: the server stopped before the job began */
    struct fc_http_job *next;
};

struct fc_http_jobs;
/* `wake` is called once for each job that was added, on any thread. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_jobs_create(void (*wake)(void *link), struct fc_http_jobs **jobs);
void fc_http_jobs_destroy(struct fc_http_jobs *jobs); /* NULL is fine; ends it first */
/* The job is borrowed until it is woken. FC_E_AGAIN: too many wait; FC_E_CLOSED; FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_http_jobs_add(struct fc_http_jobs *jobs, struct fc_http_job *job);
/* Cancels the jobs that wait, and waits for those that run. */
void fc_http_jobs_end(struct fc_http_jobs *jobs);

#endif
