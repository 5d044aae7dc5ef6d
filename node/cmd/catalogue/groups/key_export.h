/* Copies of keys that backups leave out. An exported reading key is the line "participant ID",
 * followed by the key file. The functions that take `cli` print what is wrong. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_KEY_EXPORT_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_KEY_EXPORT_H

#include "node/control/cli/client.h"

/* Writes the participant's current reading key to a new file that only its owner can read. */
FC_MUST_USE enum fc_exit fc_reading_key_export(struct fc_cli *cli, struct fc_client *client,
                                               const struct fc_hash *participant, const char *file);
/* Writes the home's reading, recovery and governor keys to a folder, which may have them already.
 */
FC_MUST_USE enum fc_exit fc_keys_export(struct fc_cli *cli, const char *folder);

/* Whether the file is an exported reading key, and whose. */
bool fc_reading_key_identify(const char *file, struct fc_hash *participant,
                             struct fc_key *public_key);
/* Copies such a file into the home. */
FC_MUST_USE enum fc_exit fc_reading_key_install(struct fc_cli *cli, const char *file);
/* The same for a file or all in a folder; then finishes what a recovery has left to do. */
FC_MUST_USE enum fc_exit fc_reading_key_import(struct fc_cli *cli, struct fc_client *client,
                                               const char *path);

#endif
