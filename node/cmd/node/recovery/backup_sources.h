/* Saves sources in a backup, and brings them back without publishing outdated data. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_BACKUP_SOURCES_H
#define FC_NODE_CMD_NODE_RECOVERY_BACKUP_SOURCES_H

#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/state/home/home.h"
#include "node/state/sources/source.h"
#include "store/core/replica/replica.h"
#include "store/util/json/json.h"

/* Copies the sources into the backup, without their secrets. Returns file errors. */
enum fc_err fc_backup_sources_save(const struct fc_home *home, const struct fc_home *backup);

/* Adds the backup's sources, keeping those that the home already has. `replica` is the backup's
 * store. Returns file errors. */
enum fc_err fc_backup_sources_restore(const struct fc_home *home, const struct fc_home *backup,
                                      const struct fc_json_value *inventory,
                                      struct fc_replica *replica);

/* Adds one of the backup's sources, whose settings no peer can confirm. The caller has set
 * `source->restored`, and has written its list of keys. Returns file errors. */
enum fc_err fc_backup_source_add_unconfirmed(const struct fc_home *home,
                                             const struct fc_home *backup,
                                             struct fc_source *source);

/* Warns of each source of the backup that the home lacks. */
void fc_backup_sources_warn_removed(const struct fc_cli *cli, const struct fc_home *backup);

/* Call this before a restored node continues without an answer from any peer. Nothing can then
 * confirm that the settings of the restored sources are current, so this pauses those sources or
 * warns of them. */
enum fc_exit fc_backup_sources_pause_unconfirmed(struct fc_cli *cli);

/* Pauses the restored sources whose entries have changed since the backup. Prints its errors. */
enum fc_exit fc_backup_sources_pause_changed(struct fc_cli *cli, struct fc_client *client,
                                             const struct fc_ledger *ledger);

/* After a rollback to a snapshot, treats the participant's sources as restored ones, and pauses
 * those whose entries have changed since the version `last_signed`. Prints its errors. */
enum fc_exit fc_backup_sources_after_rollback(struct fc_cli *cli, struct fc_client *client,
                                              const struct fc_ledger *ledger,
                                              const struct fc_hash *participant,
                                              fc_version last_signed);

/* Warns of the sources that are paused or need the operator's attention. `are_in_backup` is false
 * if there was no backup, or if it is too old to contain sources. */
void fc_backup_sources_report(const struct fc_cli *cli, bool are_in_backup);

#endif
