/* The job of a document that carries labels, status lists or a register's row: checks them, and
 * makes the offers due that they concern. */
#ifndef FC_STORE_DERIVED_OFFERS_EVIDENCE_JOB_H
#define FC_STORE_DERIVED_OFFERS_EVIDENCE_JOB_H

#include "store/derived/offers/run.h"

/* Sets the job's evidence and kept lists. `stored` is NULL if the document has none, or is gone;
 * what it had before then ends. `arena` is for the job. */
FC_MUST_USE enum fc_err fc_evidence_job_run(struct fc_offer_run *run, struct fc_offer_job *job,
                                            const struct fc_stored_entry *stored,
                                            struct fc_arena *arena);

#endif
