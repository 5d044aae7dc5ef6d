/* Replaced feed keys: keys that a participant used before a recovery. */
#ifndef FC_STORE_CORE_LEDGER_REPLACED_H
#define FC_STORE_CORE_LEDGER_REPLACED_H

#include "store/core/ledger/ledger.h"

/* The standing certificate of the participant that once had this feed key and now has another.
 * NULL if the key is still in use or was never a participant's. Borrowed until the next add. */
const struct fc_certificate *fc_ledger_replaced_key(const struct fc_ledger *ledger,
                                                    const struct fc_key *key);

#endif
