/* A file beside each governor's key file, KEYFILE.decisions, remembers the "decisions" that the key
 * has signed: certificates, revocations and takedowns. A new charter cancels every decision that it
 * does not list as carried over. The file lets a governor notice such an omission even if their
 * copy of the records is out of date. */
#ifndef FC_NODE_GOVERNANCE_SIGNED_DECISIONS_H
#define FC_NODE_GOVERNANCE_SIGNED_DECISIONS_H

#include "node/governance/next_charter.h"
#include "node/governance/signing.h"

/* Adds the decisions among `records` that each key has signed, and forgets those under earlier
 * charters. `ledger` may be NULL. A file that cannot be written gives only a note. */
void fc_signed_decisions_add(struct fc_cli *cli, const struct fc_signing *signing,
                             const struct fc_ledger *ledger, struct fc_span records);

/* Adds the decisions that the key file `from` has signed to those of its copy `to`. */
enum fc_err fc_signed_decisions_copy(const struct fc_cli *cli, const struct fc_key *key,
                                     const char *from, const char *to);

/* Finds the decisions that could still take effect but that `draft` does not carry over. It
 * considers those that the keys have signed and, if `on_node` is set, the partly signed ones that
 * wait in the home. Each is appended once: to `complete` if it has enough signatures, and otherwise
 * to `partial`. */
enum fc_exit fc_signed_decisions_find_omitted(struct fc_cli *cli, const struct fc_signing *signing,
                                              const struct fc_ledger *ledger, bool on_node,
                                              const struct fc_next_charter *draft,
                                              struct fc_buf *complete, struct fc_buf *partial);

#endif
