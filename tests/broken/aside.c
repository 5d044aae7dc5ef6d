/* Who holds a head that a newcomer would be refused goes on showing it. */
#include "store/core/ledger/frozen.h"

bool __wrap_fc_frozen_out(const struct fc_ledger *ledger, const struct fc_hash *participant,
                          const struct fc_hash *certificate, fc_version version,
                          const struct fc_hash *head);

bool __wrap_fc_frozen_out(const struct fc_ledger *ledger, const struct fc_hash *participant,
                          const struct fc_hash *certificate, fc_version version,
                          const struct fc_hash *head)
{
    (void)ledger, (void)participant, (void)certificate, (void)version, (void)head;
    return false;
}
