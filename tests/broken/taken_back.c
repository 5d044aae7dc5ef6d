/* Whoever holds a head that a later incarnation took back keeps it until a newer one comes. */
#include "store/core/ledger/frozen.h"

bool __real_fc_frozen_by(const struct fc_ledger *ledger, const struct fc_hash *participant,
                         fc_version held, struct fc_freeze *out);
bool __wrap_fc_frozen_by(const struct fc_ledger *ledger, const struct fc_hash *participant,
                         fc_version held, struct fc_freeze *out);

bool __wrap_fc_frozen_by(const struct fc_ledger *ledger, const struct fc_hash *participant,
                         fc_version held, struct fc_freeze *out)
{
    (void)held;
    return __real_fc_frozen_by(ledger, participant, 0, out);
}
