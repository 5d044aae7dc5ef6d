/* Writes unsigned takedown records.
 *
 * An ordinary takedown covers one version of an entry, named by its commitment. A takedown whose
 * reason ends in a tag, such as "[rule 3: block this key]", is a rule (protocol.md, 11.10). A block
 * covers all versions of an entry and its parts, until a lift ends it. Of the rules for one key,
 * the one with the highest serial (here 3) is in force. */
#ifndef FC_NODE_GOVERNANCE_TAKEDOWNS_H
#define FC_NODE_GOVERNANCE_TAKEDOWNS_H

#include "node/control/cli/client.h"

/* Appends `takedown` as a record under the charter in force, which must exist. */
FC_MUST_USE enum fc_err fc_takedowns_write(const struct fc_ledger *ledger,
                                           const struct fc_takedown *takedown, struct fc_buf *out);

/* Given the takedown of a dataset, appends an ordinary takedown for each of its parts that has
 * none. */
FC_MUST_USE enum fc_err fc_takedowns_of_parts(struct fc_client *client,
                                              const struct fc_ledger *ledger,
                                              const struct fc_takedown *dataset,
                                              struct fc_buf *out);

/* Appends an ordinary takedown for each version that only a block covers, because earlier releases
 * ignore blocks. Every node writes the same records, so governors' signatures add up. */
FC_MUST_USE enum fc_err fc_takedowns_of_blocked(struct fc_client *client,
                                                const struct fc_ledger *ledger, struct fc_buf *out);

/* Whether the record is a rule (store/core/record/rule.h). */
bool fc_takedowns_is_rule(const struct fc_record *record);

/* After a rule was submitted: warns and returns FC_EXIT_REFUSED if what it says is not in force. */
enum fc_exit fc_takedowns_check_in_force(struct fc_cli *cli, const struct fc_ledger *ledger,
                                         const struct fc_record *record);

#endif
