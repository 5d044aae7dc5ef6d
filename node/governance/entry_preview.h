/* Shows a governor the entry that a takedown names, before they sign it. */
#ifndef FC_NODE_GOVERNANCE_ENTRY_PREVIEW_H
#define FC_NODE_GOVERNANCE_ENTRY_PREVIEW_H

#include "node/control/cli/client.h"

/* Prints the key and the start of the document from this home's node, or why they are not
 * available. Prints nothing for a record that is not a takedown. */
void fc_entry_preview_record(const struct fc_cli *cli, const struct fc_record *record, FILE *out);
/* The same as the member "preview" of an open object, without what is not available. */
void fc_entry_preview_json(const struct fc_cli *cli, const struct fc_record *record,
                           struct fc_json *json);
/* False, with the reason printed, if the record names a rule set or a list of issuers that this
 * node cannot load. */
bool fc_entry_preview_allows(const struct fc_cli *cli, const struct fc_record *record);

#endif
