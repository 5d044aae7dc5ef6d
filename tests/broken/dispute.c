/* Nodes give up heads during a dispute, although a pin may restore them. */
#include "store/core/ledger/frozen.h"

bool __wrap_fc_frozen_awaits_pin(const struct fc_ledger *ledger, const struct fc_hash *certificate);

bool __wrap_fc_frozen_awaits_pin(const struct fc_ledger *ledger, const struct fc_hash *certificate)
{
    (void)ledger, (void)certificate;
    return false;
}
