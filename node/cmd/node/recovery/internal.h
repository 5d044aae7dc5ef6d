/* Internal interfaces of backup, restore, takeover and recovery. An "owner" is a participant whose
 * recovery key was supplied (key_owners.h). The "inventory" is a backup's node.json
 * (backup_inventory.c). Functions that return an exit status print their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_INTERNAL_H
#define FC_NODE_CMD_NODE_RECOVERY_INTERNAL_H

#include "node/cmd/node/recovery/key_owners.h"
#include "node/cmd/node/setup/join_addresses.h"
#include "node/control/cli/cli.h"
#include "node/control/cli/client.h"
#include "node/state/config/config.h"
#include "node/state/home/home.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/cut_off.h"
#include "store/core/replica/replica.h"
#include "store/util/crypto.h"

/* -- replacement_node.c ------------------------------------------------------------------------ */

/* Describes a new node that replaces a dead one. */
struct fc_announcement {
    struct fc_key node_key;
    const struct fc_owners *owners;        /* after fc_owners_identify; includes the operator */
    const struct fc_json_value *inventory; /* or NULL */
    const char *replaces;                  /* the dead node's key, "none", or NULL to detect it */
    bool records_are_current;              /* the records were just fetched from a member */
};

/* Signs the records that announce the new node, stores those that are new, and appends those that a
 * peer needs to `records`. */
enum fc_exit fc_announce_node(struct fc_cli *cli, const struct fc_announcement *announcement,
                              struct fc_buf *records);

/* Sets the endpoints and the region, which borrow from `config`. */
void fc_announce_describe(const struct fc_config *config, struct fc_descriptor *descriptor);

/* -- feed_recovery.c --------------------------------------------------------------------------- */

/* Drafts the participant's next recovery: a certificate with which its recovery key replaces the
 * feed key. The old key's versions stay valid up to `held`, and `skip` incarnation numbers are left
 * unused. The caller sets the new feed key. The spans in `out` borrow from the ledger. */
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

/* -- backup_inventory.c ------------------------------------------------------------------------ */

/* Writes the inventory and the sources into the backup directory. */
enum fc_exit fc_inventory_back_up(struct fc_cli *cli, const char *backup);

/* Restores the inventory, sources and marks. `replica` is the backup's store. If the home is the
 * one that was backed up, it keeps its own sources and marks. Returns file errors. */
FC_MUST_USE enum fc_err fc_inventory_restore(const struct fc_cli *cli, const char *backup,
                                             struct fc_replica *replica);

/* Whether the backed-up node had the key, or had exported it earlier. */
bool fc_inventory_had_reading_key(const struct fc_json_value *inventory,
                                  const struct fc_hash *participant, const struct fc_key *key);

/* The inventory of the backup that this home was restored from, or NULL. Free it. */
struct fc_json_value *fc_inventory_load(const struct fc_home *home);

/* Lists what the operator must still replace: tokens, grants, sources and others' keys. */
void fc_inventory_report(const struct fc_cli *cli, const struct fc_json_value *inventory,
                         const struct fc_owners *owners, bool stolen);

/* -- backup_sources.c -------------------------------------------------------------------------- */

/* Copies the sources into the backup, without their secrets. Returns file errors. */
FC_MUST_USE enum fc_err fc_backup_sources_save(const struct fc_home *home,
                                               const struct fc_home *backup);

/* Adds the backup's sources, keeping those that the home already has. `replica` is the backup's
 * store. Returns file errors. */
FC_MUST_USE enum fc_err fc_backup_sources_restore(const struct fc_home *home,
                                                  const struct fc_home *backup,
                                                  const struct fc_json_value *inventory,
                                                  struct fc_replica *replica);

/* Warns of each source of the backup that the home lacks. */
void fc_backup_sources_warn_removed(const struct fc_cli *cli, const struct fc_home *backup);

/* Pauses, or warns of, the restored sources that cannot be checked because no peer has answered.
 * Call it before the node continues without one. */
enum fc_exit fc_backup_sources_pause_unheard(struct fc_cli *cli);

/* Pauses the restored sources whose entries have changed since the backup. Prints its errors. */
enum fc_exit fc_backup_sources_compare(struct fc_cli *cli, struct fc_client *client,
                                       const struct fc_ledger *ledger);

/* Warns of the sources that are paused or need the operator. */
void fc_backup_sources_report(const struct fc_cli *cli, bool are_in_backup);

/* -- kept_nodes.c ------------------------------------------------------------------------------ */

struct fc_kept_nodes {
    struct fc_client *client;
    const struct fc_config *config;
    struct fc_hash participant;
    const char *key_path; /* of its new feed key */
    const char *key_name; /* in keys/, or NULL */
    /* This node's key if the participant runs it, or else NULL. The node is kept even if a thief
     * retired it. */
    const struct fc_key *self;
};

/* After a recovery, signs a descriptor for each node that stays, and then a cut-off: a record that
 * voids the old feed key's descriptors. Signs nothing if the new key already has a cut-off. Stores
 * the records, appends them to `records`, and lists the nodes. `ledger` must include the
 * recovery. */
enum fc_exit fc_kept_nodes_sign(struct fc_cli *cli, const struct fc_ledger *ledger,
                                const struct fc_kept_nodes *kept, struct fc_buf *records);

/* -- via_members.c ----------------------------------------------------------------------------- */

/* The members' nodes that --via names. */
struct fc_recovery_members {
    struct fc_join_request join;
    const char *token_file; /* for reading a private node; or NULL */
    const char *charter;    /* --charter; or NULL */
};

/* Contacts the nodes, and checks that they belong to this home's federation, or else to `expected`.
 * Call fc_members_close even on failure. */
enum fc_exit fc_members_open(struct fc_recovery_members *members, struct fc_cli *cli,
                             const char *const *urls, uint32_t count, const char *expected);

/* Fetches and stores their bootstrap peers and governance records. The home must have a node
 * key. */
enum fc_exit fc_members_fetch(struct fc_recovery_members *members);

/* Submits the records to all of them. True if at least one has accepted them all. */
bool fc_members_submit(struct fc_recovery_members *members, struct fc_span records);
void fc_members_close(struct fc_recovery_members *members);

/* -- restore_progress.c ------------------------------------------------------------------------ */

/* Identifies a backup by the contents of its database. Returns FC_E_MISSING if it has none, or
 * another file error. */
FC_MUST_USE enum fc_err fc_restoring_identify(const char *backup, struct fc_hash *id);

/* Records that the backup `id` is being restored. A `guided` restore, one with --recovery, is
 * unfinished until fc_restoring_end; any other, until the node has caught up. Returns file
 * errors. */
FC_MUST_USE enum fc_err fc_restoring_begin(const struct fc_home *home, const struct fc_hash *id,
                                           bool guided);
bool fc_restoring_is_unfinished(const struct fc_home *home, const struct fc_hash *id);
FC_MUST_USE enum fc_err fc_restoring_end(const struct fc_home *home);

#endif
