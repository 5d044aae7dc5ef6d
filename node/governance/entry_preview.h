/* Shows a governor what a takedown record is about before they sign it. Usually that is an entry.
 * But changes to the federation's settings, such as a new rule set, are also written as takedown
 * records, and then the new setting is shown. */
#ifndef FC_NODE_GOVERNANCE_ENTRY_PREVIEW_H
#define FC_NODE_GOVERNANCE_ENTRY_PREVIEW_H

#include "node/control/cli/client.h"

/* Prints the key and the start of the document from this home's node, or why they are not
 * available. Prints nothing for a record that is not a takedown. */
void fc_entry_preview_record(const struct fc_cli *cli, const struct fc_record *record, FILE *out);

/* Adds the same information to an open object as "preview", omitting what is not available. */
void fc_entry_preview_json(const struct fc_cli *cli, const struct fc_record *record,
                           struct fc_json *json);

/* Returns whether the record may be signed. The result is false, and the reason is printed, if the
 * record proposes a rule set or a list of issuers that this node cannot load. */
bool fc_entry_preview_allows(const struct fc_cli *cli, const struct fc_record *record);

#endif
