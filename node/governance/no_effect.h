/* Tells governors when a decision has no effect, and what to do about it. */
#ifndef FC_NODE_GOVERNANCE_NO_EFFECT_H
#define FC_NODE_GOVERNANCE_NO_EFFECT_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/preview.h"

/* Explains why a record that is not submitted yet can have no effect, if that is so. Returns true
 * if what it asks for is then not the case. */
bool fc_no_effect_pending(const struct fc_cli *cli, const struct fc_ledger *ledger,
                          const struct fc_record *record);
/* The same for a certificate or revocation that the ledger holds and that counts. */
bool fc_no_effect_stored(const struct fc_cli *cli, const struct fc_ledger *ledger,
                         const struct fc_held *held);

#endif
