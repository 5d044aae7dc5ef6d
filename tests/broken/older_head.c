/* Announcements assume that a higher version always replaces a lower one. */
#include "net/exchange/best_head.h"

bool __wrap_fc_best_head_may_be_better(struct fc_core *core,
                                       const struct fc_participant *participant,
                                       fc_version version);
bool __wrap_fc_best_head_may_replace_newer(const struct fc_core *core,
                                           const struct fc_arrival *arrival);

bool __wrap_fc_best_head_may_be_better(struct fc_core *core,
                                       const struct fc_participant *participant, fc_version version)
{
    (void)core, (void)participant, (void)version;
    return false;
}

bool __wrap_fc_best_head_may_replace_newer(const struct fc_core *core,
                                           const struct fc_arrival *arrival)
{
    (void)core, (void)arrival;
    return false;
}
