/* A build of the simulator whose dial-only nodes never try the hubs of their own country first, as
 * in release 0.4. tests/sim/capture compares it with the real one. */
#include "net/view/local_hubs.h"

bool __wrap_fc_local_hubs_pick(struct fc_view *view, struct fc_key *out);
uint64_t __wrap_fc_local_hubs_deadline_us(const struct fc_view *view);

bool __wrap_fc_local_hubs_pick(struct fc_view *view, struct fc_key *out)
{
    (void)view, (void)out;
    return false;
}

uint64_t __wrap_fc_local_hubs_deadline_us(const struct fc_view *view)
{
    (void)view;
    return UINT64_MAX;
}
