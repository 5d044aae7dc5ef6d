/* Background jobs for requests that read the whole store. Each runs on its own thread while the
 * node keeps working. There are two such requests:
 * - COPY streams a backup to the client (fedcat backup);
 * - VERIFY checks the store (fedcat verify), and is a job only if it does not repair. */
#ifndef FC_NODE_DAEMON_LOOP_BACKGROUND_JOB_H
#define FC_NODE_DAEMON_LOOP_BACKGROUND_JOB_H

#include "node/control/rpc/service.h"
#include "store/core/replica/reader.h"

/* The set of running jobs. */
struct fc_background_job;

/* Creates an empty set of jobs, which keeps a copy of `service`. A verification reads the replica
 * through one of `readers`. */
enum fc_err fc_background_job_create(const struct fc_service *service, struct fc_readers *readers,
                                     struct fc_background_job **out);

/* Whether the request is one that runs as a background job. */
bool fc_background_job_is_for(struct fc_span request);

/* Starts a job that answers the request, and takes ownership of the socket `client`. Returns false,
 * leaving the socket to the caller, if the request is of another kind or too many jobs are
 * running. */
bool fc_background_job_take(struct fc_background_job *jobs, struct fc_span request, int client);
bool fc_background_job_busy(const struct fc_background_job *jobs); /* whether a job is running */

/* Aborts the running jobs. Accepts NULL. */
void fc_background_job_destroy(struct fc_background_job *jobs);

/* For a long read that the node makes by itself. The first function readies the store as for a job,
 * and returns false if that failed or a job is running. The second says whether such a read is in
 * progress; it then counts for fc_background_job_busy. */
bool fc_background_job_prepare_read(struct fc_background_job *jobs);
void fc_background_job_note_reader(struct fc_background_job *jobs, bool is_reading);

#endif
