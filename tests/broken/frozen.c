/* Whoever holds a head of a frozen feed keeps it. */
#include "store/core/ledger/frozen.h"

bool __wrap_fc_frozen_prefers(const struct fc_freeze *freeze, struct fc_frozen_head a,
                              struct fc_frozen_head b);

bool __wrap_fc_frozen_prefers(const struct fc_freeze *freeze, struct fc_frozen_head a,
                              struct fc_frozen_head b)
{
    (void)freeze, (void)a, (void)b;
    return false;
}
