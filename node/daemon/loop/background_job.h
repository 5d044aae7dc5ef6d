/* Background jobs for requests that read the whole store: backups (fedcat backup, including the
 * first release's form of the request) and verification (fedcat verify). Each runs on its own
 * thread while the node keeps working. */
#ifndef FC_NODE_DAEMON_LOOP_BACKGROUND_JOB_H
#define FC_NODE_DAEMON_LOOP_BACKGROUND_JOB_H

#include "node/control/rpc/service.h"
#include "store/core/replica/reader.h"

/* The set of running jobs. */
struct fc_background_job;

/* Copies the service's current view of the node; the replica comes from `readers`. */
FC_MUST_USE enum fc_err fc_background_job_create(const struct fc_service *service,
                                                 struct fc_readers *readers,
                                                 struct fc_background_job **out);

/* Whether the request is one that runs as a background job. */
bool fc_background_job_is_for(struct fc_span request);

/* Takes ownership of the connection, answers the request and closes it. Returns false, leaving the
 * connection to the caller, for other requests or if all slots are busy. */
bool fc_background_job_take(struct fc_background_job *jobs, struct fc_span request, int client);
bool fc_background_job_busy(const struct fc_background_job *jobs); /* whether a job is running */

/* Aborts the running jobs. Accepts NULL. */
void fc_background_job_destroy(struct fc_background_job *jobs);

#endif
