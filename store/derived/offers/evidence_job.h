/* Processes the evidence in one document: its labels, its status lists, or a register's row. This
 * is a step of the document's job (run.h). It verifies the evidence, and schedules jobs for the
 * offers that the evidence concerns. */
#ifndef FC_STORE_DERIVED_OFFERS_EVIDENCE_JOB_H
#define FC_STORE_DERIVED_OFFERS_EVIDENCE_JOB_H

#include "store/derived/offers/run.h"

/* Verifies the evidence in the entry `stored`, and puts the outcomes in `job->evidence`. Trusted
 * status lists that revoke or suspend something also go into `job->kept_lists`, so that the replica
 * keeps a copy.
 *
 * Pass NULL as `stored` if the document is gone or carries no evidence, which withdraws any that it
 * had. `arena` holds the job's temporary data. */
enum fc_err fc_evidence_job_run(struct fc_offer_run *run, struct fc_offer_job *job,
                                const struct fc_stored_entry *stored, struct fc_arena *arena);

#endif
