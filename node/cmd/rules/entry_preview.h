/* Shows a governor the entry that a takedown names, before they sign it. */
#ifndef FC_NODE_CMD_RULES_ENTRY_PREVIEW_H
#define FC_NODE_CMD_RULES_ENTRY_PREVIEW_H

#include "node/control/cli/client.h"

/* Prints the key and the start of the document, or why they are not available. `client` is NULL
 * for a governor without a node. */
void fc_entry_preview(struct fc_client *client, const struct fc_takedown *takedown, FILE *out);
/* The same for a record, with this home's node if there is one. Prints nothing for other types. */
void fc_entry_preview_record(const struct fc_cli *cli, const struct fc_record *record, FILE *out);

#endif
