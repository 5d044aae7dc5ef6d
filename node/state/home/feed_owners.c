#include "node/state/home/feed_owners.h"

#include <string.h>

#include "store/core/ledger/key_holders.h"
#include "store/core/ledger/recent.h"

bool fc_feed_owners_ledger_changed(const struct fc_ledger *ledger, struct fc_ledger_id *seen)
{
    const struct fc_ledger_id before = *seen;
    *seen = fc_ledger_id(ledger);
    return memcmp(&before, seen, sizeof before) != 0;
}

enum fc_err fc_feed_owners_find(const struct fc_ledger *ledger, const struct fc_key *key,
                                size_t skip, struct fc_participant *out)
{
    for (size_t cursor = 0; fc_ledger_next_key_holder(ledger, key, &cursor, out);)
        if (!out->revocation && fc_key_eq(&out->certificate->certificate.feed_key, key) &&
            skip-- == 0)
            return FC_OK;
    return FC_E_MISSING;
}
