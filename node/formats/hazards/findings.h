/* A list of findings. A finding says that the change of one entry has a hazard. The readers of
 * inputs report what only they can see, such as a hidden row, and the review adds the rest. */
#ifndef FC_NODE_FORMATS_HAZARDS_FINDINGS_H
#define FC_NODE_FORMATS_HAZARDS_FINDINGS_H

#include "node/formats/hazards/hazard.h"
#include "node/formats/table/sheet_problem.h"
#include "store/util/os/spill.h"

struct fc_hazard_finding {
    enum fc_hazard hazard;
    const char *key;
    /* Its `code` and `property` are constants. Other strings may be NULL when it is added, and are
     * then read back as "". The message gives the reason, without a remedy that only accepts it. */
    struct fc_sheet_problem problem;
};

struct fc_hazard_findings { /* all zero is empty */
    struct fc_stored_finding *list;
    size_t count, cap;
    struct fc_spill_text texts;
};

/* Copies the finding, which must not point into `findings`. Fails only with FC_E_NOMEM. */
enum fc_err fc_hazard_findings_add(struct fc_hazard_findings *findings,
                                   const struct fc_hazard_finding *finding);
/* The strings are valid until the list changes. */
struct fc_hazard_finding fc_hazard_findings_at(const struct fc_hazard_findings *findings,
                                               size_t index);
/* Keeps the first `count`. */
void fc_hazard_findings_truncate(struct fc_hazard_findings *findings, size_t count);
void fc_hazard_findings_finish(struct fc_hazard_findings *findings);

#endif
