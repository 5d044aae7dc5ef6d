/* KEYFILE.decisions: the certificates, revocations and takedowns that a governor's key has signed.
 * With it, a governor whose records are old still notices what a draft charter would undo. */
#ifndef FC_NODE_GOVERNANCE_SIGNED_DECISIONS_H
#define FC_NODE_GOVERNANCE_SIGNED_DECISIONS_H

#include "node/governance/next_charter.h"
#include "node/governance/signing.h"

/* Adds the decisions among `records` that each key has signed, and forgets those under earlier
 * charters. `ledger` may be NULL. A file that cannot be written gives only a note. */
void fc_signed_decisions_add(struct fc_cli *cli, const struct fc_signing *signing,
                             const struct fc_ledger *ledger, struct fc_span records);

/* Appends the open decisions that the draft lacks: those that the keys remember and, if `on_node`,
 * those that wait in the home. Each goes to `complete` or to `partial`, once. */
enum fc_exit fc_signed_decisions_lacking(struct fc_cli *cli, const struct fc_signing *signing,
                                         const struct fc_ledger *ledger, bool on_node,
                                         const struct fc_next_charter *draft,
                                         struct fc_buf *complete, struct fc_buf *partial);

#endif
