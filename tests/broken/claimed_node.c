/* The check takes a node for a member's although only another member claims it. */
#include "store/core/ledger/ledger.h"

static enum fc_err any_claim_as_own(const struct fc_ledger *ledger, const struct fc_key *key,
                                    const struct fc_hash *operator_id, struct fc_node *out)
{
    enum fc_err err = fc_ledger_own_node(ledger, key, operator_id, out);
    out->participant = *operator_id;
    return err;
}

#define fc_ledger_own_node any_claim_as_own
#include "sim/run/promise.c" // NOLINT(bugprone-suspicious-include)
