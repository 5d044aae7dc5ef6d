/* Requests of commands that go through the whole store: a copy of it (fedcat backup), also as those
 * of the first release ask for it, a check of all that is in it (fedcat verify). Threads of their
 * own answer them while the node goes on. */
#ifndef FC_NODE_DAEMON_LOOP_BACKGROUND_JOB_H
#define FC_NODE_DAEMON_LOOP_BACKGROUND_JOB_H

#include "node/control/rpc/service.h"
#include "store/replica/reader.h"

struct fc_background_job;
/* What the service says of the node is as it was now; the replica is `readers`'. */
FC_MUST_USE enum fc_err fc_background_job_create(const struct fc_service *service,
                                                 struct fc_readers *readers,
                                                 struct fc_background_job **aside);
bool fc_background_job_is_for(struct fc_span request);
/* Takes over the connection of a command that asked for one of these, answers and closes it. False,
 * and the connection stays the caller's, for all else, and when as many are under way as may be. */
bool fc_background_job_take(struct fc_background_job *aside, struct fc_span request, int client);
bool fc_background_job_busy(const struct fc_background_job *aside); /* one of them is under way */
void fc_background_job_destroy(
    struct fc_background_job *aside); /* cuts off what is under way; NULL is fine */

#endif
