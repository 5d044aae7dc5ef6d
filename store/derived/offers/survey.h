/* Finds out which documents need a job, that is, which must have their links and attestations
 * computed again. Such documents are "due". Jobs run in batches, and a survey compares the
 * catalogue with what the last batch saw. So no write to the catalogue has to queue anything, and a
 * crash or a restore needs no special case. */
#ifndef FC_STORE_DERIVED_OFFERS_SURVEY_H
#define FC_STORE_DERIVED_OFFERS_SURVEY_H

#include "store/derived/offers/run.h"

struct fc_offer_survey {                 /* all zero is empty */
    struct fc_offer_sets stored;         /* as the last batch left them */
    struct fc_docs *appeared, *vanished; /* documents that became, or ceased to be, visible */
    struct fc_docs *status_changed;      /* visible then and now, with another status */
    /* The catalogue has links between entries, or evidence such as labels, so a change may affect
     * other documents. */
    bool has_dependencies;
    /* Hashes of the current issuers and other inputs (facts.h). They are read only if
     * `has_dependencies` is set. */
    struct fc_buf facts;
    bool facts_changed;
};

/* Compares the run's snapshot with the stored sets. Finish `out` even after a failure. */
enum fc_err fc_offer_survey_compare(struct fc_offer_run *run, struct fc_offer_survey *out);
void fc_offer_survey_finish(struct fc_offer_survey *survey);

/* Estimates the number of jobs to come. It is 0 if and only if the stored rows are up to date. */
uint64_t fc_offer_survey_pending(const struct fc_offer_run *run,
                                 const struct fc_offer_survey *survey);

/* Brings `sets`, a copy of the stored ones, up to date, and marks the affected documents as due. */
enum fc_err fc_offer_survey_apply(struct fc_offer_run *run, const struct fc_offer_survey *survey,
                                  struct fc_offer_sets *sets);

/* Marks as due the documents that the changes in `run->triggers` affect, and then clears the
 * triggers. Each document's watch list says what it depends on. The function reads the stored
 * lists, and those of the `count` `jobs` whose results are not stored yet. */
enum fc_err fc_offer_survey_mark_due(struct fc_offer_run *run, const struct fc_offer_job *jobs,
                                     size_t count, struct fc_offer_sets *sets);

#endif
