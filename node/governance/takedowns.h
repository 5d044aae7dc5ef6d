/* Writes unsigned takedown records.
 *
 * An ordinary takedown covers one version of an entry, which it names by a hash called the
 * commitment. A takedown whose reason ends in a tag, such as "[rule 3: block this key]", is a
 * "rule" (protocol.md, 11.10). The number in the tag is its serial. Of the rules for one key, the
 * one with the highest serial is in force.
 *
 * A "block" is a rule that covers all versions of an entry, until a later rule lifts it. It also
 * covers the entry's "parts", the further entries into which a large dataset is split. */
#ifndef FC_NODE_GOVERNANCE_TAKEDOWNS_H
#define FC_NODE_GOVERNANCE_TAKEDOWNS_H

#include "node/control/cli/client.h"

/* Appends `takedown` as a record under the charter in force, which must exist. */
enum fc_err fc_takedowns_write(const struct fc_ledger *ledger, const struct fc_takedown *takedown,
                               struct fc_buf *out);

/* Given the takedown of a dataset, appends an ordinary takedown for each of its parts that has
 * none. Every node must write these, because the signatures of governors on different nodes merge
 * only if the records are identical. */
enum fc_err fc_takedowns_of_parts(struct fc_client *client, const struct fc_ledger *ledger,
                                  const struct fc_takedown *dataset, struct fc_buf *out);

/* Whether the record is a rule (store/core/record/rule.h). */
bool fc_takedowns_is_rule(const struct fc_record *record);

/* Checks that a rule has taken effect after it was submitted. If it has not, prints why and returns
 * FC_EXIT_REFUSED. A rule that is only suspended by a dispute between charters passes, and so does
 * a record that is not a rule. */
enum fc_exit fc_takedowns_check_in_force(struct fc_cli *cli, const struct fc_ledger *ledger,
                                         const struct fc_record *record);

#endif
