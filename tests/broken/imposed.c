/* No certificate is ever marked as imposed. */
#include "store/core/ledger/imposed.h"

enum fc_imposed __wrap_fc_ledger_imposes_now(const struct fc_ledger *ledger,
                                             const struct fc_held *held);

enum fc_imposed __wrap_fc_ledger_imposes_now(const struct fc_ledger *ledger,
                                             const struct fc_held *held)
{
    (void)ledger;
    (void)held;
    return FC_IMPOSED_NOTHING;
}
