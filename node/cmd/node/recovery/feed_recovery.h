/* Feed recovery: the recovery key opens a new incarnation of a feed under a new feed key. Shared by
 * `recover`, `takeover` and `restore`. All these functions print their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_FEED_RECOVERY_H
#define FC_NODE_CMD_NODE_RECOVERY_FEED_RECOVERY_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/cut_off.h"

/* Drafts the participant's next recovery, which keeps the versions up to `held` and skips `skip`
 * incarnations. Its feed key is still the one in force, and its spans borrow from the ledger. */
enum fc_exit fc_recovery_draft(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_hash *participant, fc_version held, uint16_t skip,
                               struct fc_certificate *out);
/* Appends the signed certificate. */
enum fc_exit fc_recovery_sign(struct fc_cli *cli, const struct fc_certificate *certificate,
                              const struct fc_keyfile *recovery, struct fc_buf *record);

/* Creates the key for an incarnation under a temporary name in keys/, or finds the one that an
 * interrupted attempt created. */
enum fc_exit fc_recovery_key_create(struct fc_cli *cli, const char *name, uint16_t incarnation,
                                    bool sealed, struct fc_key *key);
/* Renames that key to keys/feed-NAME.key, and keeps the file that was there as retired. Does
 * nothing if it has been renamed already. */
enum fc_exit fc_recovery_key_install(struct fc_cli *cli, const char *name, uint16_t incarnation);

#endif
