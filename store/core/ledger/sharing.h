/* How a ledger changes while other threads read a snapshot of it (fc_ledger_share).
 *
 * A snapshot shares the ledger's state, its roll, so the ledger must not change that. Copying the
 * roll for each new record would take time in proportion to the federation. Instead, the ledger
 * alternates between two rolls: it keeps the previous one as a spare, and once no snapshot uses
 * that any more, adds the records that it has missed and continues with it.
 *
 * A roll is still copied if a slow reader holds the spare, and after a charter or a pin. */
#ifndef FC_STORE_CORE_LEDGER_SHARING_H
#define FC_STORE_CORE_LEDGER_SHARING_H

#include "store/core/ledger/ledger.h"

/* Creates the spare roll in advance, so that the first change does not have to copy the state. Does
 * nothing if memory is short. */
void fc_ledger_prepare_sharing(struct fc_ledger *ledger);

#endif
