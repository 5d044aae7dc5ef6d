/* Tells governors when a decision (a certificate, revocation or takedown) has no effect, and what
 * to do about it. */
#ifndef FC_NODE_GOVERNANCE_SUMMARY_NO_EFFECT_H
#define FC_NODE_GOVERNANCE_SUMMARY_NO_EFFECT_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/decisions/preview.h"

/* Checks a record that is not submitted yet. If a later decision overrides it, prints why and
 * returns true. A record that merely repeats one in force gets a note, and the result is false. */
bool fc_no_effect_pending(const struct fc_cli *cli, const struct fc_ledger *ledger,
                          const struct fc_record *record);

/* Like fc_no_effect_pending, for a certificate or revocation that is already in the ledger and is
 * valid under the current charter. `held` is the ledger's copy of it. */
bool fc_no_effect_stored(const struct fc_cli *cli, const struct fc_ledger *ledger,
                         const struct fc_held *held);

#endif
