/* Where a passphrase comes from: a file (--passphrase-file, FEDCAT_PASSPHRASE_FILE), else the
 * terminal, without echo. */
#ifndef FC_NODE_CONTROL_CLI_PASSPHRASE_H
#define FC_NODE_CONTROL_CLI_PASSPHRASE_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"

/* Opens a key file, asking for the passphrase only when it is sealed. On a failure the one clear
 * line is printed and `*status`, if not NULL, is the exit status. Wipe the key after use. */
enum fc_err fc_passphrase_open_key(struct fc_cli *cli, const char *path,
                                   struct fc_keyfile *key, enum fc_exit *status);
/* Makes a key file from fresh entropy; asks for a passphrase when `sealed`. Prints a failure. */
enum fc_err fc_passphrase_create_key(struct fc_cli *cli, const char *path,
                                     enum fc_key_kind kind, bool sealed,
                                     struct fc_key *public_key, enum fc_exit *status);
/* Seals a key file that is there, or seals it anew under another passphrase, for which a terminal
 * is needed. Prints a failure. */
[[nodiscard]] enum fc_exit fc_passphrase_seal_key(struct fc_cli *cli, const char *path);
/* From here on what is typed for one key is tried for the next before it is asked for: `kept` is
 * empty and outlives its use. forget wipes it. */
void fc_passphrase_keep(struct fc_cli *cli, struct fc_buf *kept);
void fc_passphrase_forget(struct fc_cli *cli);

#endif
