/* Exports and imports the keys that backups leave out. An exported reading key is the line
 * "participant ID", followed by the key file. The functions that take `cli` print their errors. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_KEY_EXPORT_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_KEY_EXPORT_H

#include "node/control/cli/client.h"

/* Writes the participant's current reading key to a new file that only its owner can read. */
[[nodiscard]] enum fc_exit fc_reading_key_export(struct fc_cli *cli, struct fc_client *client,
                                                 const struct fc_hash *participant,
                                                 const char *file);

/* Writes the home's reading, recovery and governor keys to a folder. Identical copies that are
 * already there are accepted. */
[[nodiscard]] enum fc_exit fc_keys_export(struct fc_cli *cli, const char *folder);

/* Returns whether the file is an exported reading key; if so, sets its participant and public
 * key. */
bool fc_reading_key_identify(const char *file, struct fc_hash *participant,
                             struct fc_key *public_key);

/* Copies an exported reading key into the home. */
[[nodiscard]] enum fc_exit fc_reading_key_install(struct fc_cli *cli, const char *file);

/* Installs an exported reading key, or all of those in a folder. Then finishes any work on the
 * groups that has been waiting for the key since a recovery (fc_groups_resume). */
[[nodiscard]] enum fc_exit fc_reading_key_import(struct fc_cli *cli, struct fc_client *client,
                                                 const char *path);

#endif
