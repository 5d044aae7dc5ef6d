/* Exported reading keys: the line "participant ID", followed by the key file. */
#ifndef FC_NODE_CMD_GROUPS_KEY_TRANSFER_H
#define FC_NODE_CMD_GROUPS_KEY_TRANSFER_H

#include "node/control/cli/client.h"

/* Both print what is wrong. */
/* Writes the participant's current reading key to a new file that only its owner can read. */
FC_MUST_USE enum fc_exit fc_reading_key_export(struct fc_cli *cli, struct fc_client *client,
                                               const struct fc_hash *participant, const char *file);
FC_MUST_USE enum fc_exit fc_reading_key_import(struct fc_cli *cli, struct fc_client *client,
                                               const char *file);

#endif
