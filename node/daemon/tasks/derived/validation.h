/* Background validation ("judging") of entries against the federation's rules
 * (store/derived/rules/verdict_batch.h): a thread validates one batch at a time, and the event loop
 * stores the verdicts. Without rules there is no thread. */
#ifndef FC_NODE_DAEMON_TASKS_DERIVED_VALIDATION_H
#define FC_NODE_DAEMON_TASKS_DERIVED_VALIDATION_H

#include "node/state/config/log.h"
#include "store/core/replica/reader.h"

struct fc_judging;

/* The arguments are borrowed. Fails only with FC_E_NOMEM. */
enum fc_err fc_judging_create(struct fc_replica *replica, struct fc_readers *readers,
                              const struct fc_log *log, struct fc_judging **out);
void fc_judging_destroy(struct fc_judging *validator); /* NULL is fine */

/* Returns a descriptor that becomes readable when a batch is finished, or -1 if none is under
 * way. */
int fc_judging_fd(const struct fc_judging *validator);

/* When the next batch is due; UINT64_MAX: there is nothing to do. */
uint64_t fc_judging_due_us(const struct fc_judging *validator);

/* Stores a finished batch and starts the next if one is due. A failure is logged and retried. */
void fc_judging_run(struct fc_judging *validator, uint64_t now_us);

#endif
