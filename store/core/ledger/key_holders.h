/* Finds participants by their keys, without a look at the others. */
#ifndef FC_STORE_CORE_LEDGER_KEY_HOLDERS_H
#define FC_STORE_CORE_LEDGER_KEY_HOLDERS_H

#include "store/core/ledger/ledger.h"

/* Iterates, in order of id, over the participants with a certificate that has this feed key or
 * recovery key. That certificate need not stand any more. Start with `*cursor` at 0. Returns false
 * at the end. */
bool fc_ledger_next_key_holder(const struct fc_ledger *ledger, const struct fc_key *key,
                               size_t *cursor, struct fc_participant *out);

#endif
