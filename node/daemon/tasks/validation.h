/* Background judging of entries under the federation's rules (store/derived/rules/batch.h): a
 * thread judges one batch at a time, and the event loop stores it. Without rules there is no
 * thread. */
#ifndef FC_NODE_DAEMON_TASKS_VALIDATION_H
#define FC_NODE_DAEMON_TASKS_VALIDATION_H

#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_judging;
/* The arguments are borrowed. FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_judging_create(struct fc_replica *replica, struct fc_readers *readers,
                                          const struct fc_log *log, struct fc_judging **out);
void fc_judging_destroy(struct fc_judging *judging); /* NULL is fine */

/* Readable when a batch has been judged; -1: none is being judged. */
int fc_judging_fd(const struct fc_judging *judging);
/* When the next batch is due; UINT64_MAX: there is nothing to do. */
uint64_t fc_judging_due_us(const struct fc_judging *judging);
/* Stores a finished batch and starts the next if one is due. A failure is logged and retried. */
void fc_judging_run(struct fc_judging *judging, uint64_t now_us);

#endif
