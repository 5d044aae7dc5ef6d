/* Takes care of a participant's reading key and groups during a recovery, in which a lost or stolen
 * feed key is replaced. Some of the work has to wait until the reading key is imported, so marker
 * files (node/state/home/marks.h) record what is left. All these functions print their errors. */
#ifndef FC_NODE_CMD_CATALOGUE_GROUPS_AFTER_RECOVERY_H
#define FC_NODE_CMD_CATALOGUE_GROUPS_AFTER_RECOVERY_H

#include "node/cmd/catalogue/ingest/publisher_setup.h"

/* Call this before the new feed key can sign. It suspends restricted publishing if the feed's last
 * versions may have been lost, since one of them may have removed a member from a group. That is
 * assumed if the peers did not answer, or if the old key has signed more versions than this node
 * holds. `key_report`, the answer to KEY_PROBLEMS, shows the latter. */
[[nodiscard]] enum fc_exit fc_groups_before_recovery(struct fc_cli *cli, struct fc_client *client,
                                                     const struct fc_hash *participant,
                                                     bool peers_answered,
                                                     const struct fc_json_value *key_report);

/* Withdraws a stolen reading key, so that nobody encrypts to it. `key` is the new feed key. */
[[nodiscard]] enum fc_exit fc_groups_withdraw_key(struct fc_cli *cli, struct fc_client *client,
                                                  const struct fc_hash *participant,
                                                  const struct fc_publisher_options *key);

/* Finishes what a recovery left pending, provided that the old reading key is on this node:
 * replaces the withdrawn key and lists the groups' members. If `key` is NULL, the feed key in the
 * home is used. */
[[nodiscard]] enum fc_exit fc_groups_resume(struct fc_cli *cli, struct fc_client *client,
                                            const struct fc_hash *participant,
                                            const struct fc_publisher_options *key);

#endif
