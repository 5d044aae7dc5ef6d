/* Finds out which documents need a job, by comparing the catalogue with what the last batch saw. No
 * write to the catalogue has to queue anything, and a crash or a restore needs no special case. */
#ifndef FC_STORE_DERIVED_OFFERS_SURVEY_H
#define FC_STORE_DERIVED_OFFERS_SURVEY_H

#include "store/derived/offers/run.h"

struct fc_offer_survey { /* all zero is empty */
    struct fc_offer_sets stored;
    struct fc_docs *appeared, *vanished;
    struct fc_docs *restated; /* visible then and now, with another status */
    bool watchful;            /* any change may concern a document that did not change */
    struct fc_buf facts;      /* as they are now, if it is watchful */
    bool facts_changed;
};
/* Finish it also after an error. */
FC_MUST_USE enum fc_err fc_offer_survey_make(struct fc_offer_run *run, struct fc_offer_survey *out);
void fc_offer_survey_finish(struct fc_offer_survey *survey);
/* About how many jobs are to come; 0 exactly if the stored rows are up to date. */
uint64_t fc_offer_survey_pending(const struct fc_offer_run *run,
                                 const struct fc_offer_survey *survey);
/* Makes `sets`, a copy of the stored ones, those of the present. */
FC_MUST_USE enum fc_err fc_offer_survey_apply(struct fc_offer_run *run,
                                              const struct fc_offer_survey *survey,
                                              struct fc_offer_sets *sets);

/* Makes the documents due that the run's news concern, by the stored names and by those of `jobs`,
 * and forgets the news. */
FC_MUST_USE enum fc_err fc_offer_news_spread(struct fc_offer_run *run,
                                             const struct fc_offer_job *jobs, size_t count,
                                             struct fc_offer_sets *sets);

#endif
