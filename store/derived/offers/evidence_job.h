/* The job of a document that carries labels, status lists or a register's row. It checks them, and
 * schedules jobs for the offers that they concern. */
#ifndef FC_STORE_DERIVED_OFFERS_EVIDENCE_JOB_H
#define FC_STORE_DERIVED_OFFERS_EVIDENCE_JOB_H

#include "store/derived/offers/run.h"

/* Sets the job's evidence and kept lists. Pass NULL as `stored` if the document is gone or carries
 * no evidence, which withdraws any that it had. `arena` holds the job's temporary data. */
FC_MUST_USE enum fc_err fc_evidence_job_run(struct fc_offer_run *run, struct fc_offer_job *job,
                                            const struct fc_stored_entry *stored,
                                            struct fc_arena *arena);

#endif
