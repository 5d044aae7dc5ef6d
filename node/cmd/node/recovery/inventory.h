/* Backup inventory: what a node has besides its store, without any secret. A backup keeps it as
 * node.json and sources/; a restore keeps the former in the home as restored-from.json.
 *
 *     {"node_key": "<hex>", "feed_keys": {"<hex>": "NAME", ...}, "tokens": ["NAME", ...], ...}
 *
 * Backups of the first releases have none. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_INVENTORY_H
#define FC_NODE_CMD_NODE_RECOVERY_INVENTORY_H

#include "node/cmd/node/recovery/owners.h"

/* Prints its errors. */
enum fc_exit fc_inventory_back_up(struct fc_cli *cli, const char *backup);
/* Sources that the home already has are kept. Errors of reading and writing files. */
FC_MUST_USE enum fc_err fc_inventory_restore(const struct fc_home *home, const char *backup);
/* The inventory of the backup that this home was restored from, or NULL. Free it. */
struct fc_json_value *fc_inventory_load(const struct fc_home *home);
/* The name that a feed key had, or NULL. `inventory` may be NULL. */
const char *fc_inventory_key_name(const struct fc_json_value *inventory, const struct fc_key *key);
/* Lists what the operator must still replace: tokens, grants, sources and others' keys. */
void fc_inventory_report(const struct fc_cli *cli, const struct fc_json_value *inventory,
                         const struct fc_owners *owners, bool stolen);

#endif
