/* Internal interfaces of the commands backup, restore, takeover and recover. They use these terms:
 *
 * - An "owner" is a participant whose recovery key was given on the command line (key_owners.h).
 * - A "recovery" is a certificate, signed with that key, which gives a feed a new feed key.
 * - The "inventory" is the file node.json in a backup. It lists the keys, tokens and grants that
 *   the node had, without their secrets.
 * - A "mark" is a flag file in HOME/marks, which records a fact such as an unfinished step of a
 *   recovery.
 *
 * Functions that return an exit status print their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_INTERNAL_H
#define FC_NODE_CMD_NODE_RECOVERY_INTERNAL_H

#include "node/cmd/node/recovery/backup_sources.h"
#include "node/cmd/node/recovery/key_owners.h"
#include "node/cmd/node/recovery/via_members.h"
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
    const struct fc_json_value *inventory; /* NULL if no backup was restored */
    const char *replaces;                  /* the dead node's key, "none", or NULL to detect it */
    bool records_are_current;              /* the records were just fetched from a member */
};

/* Signs and stores the records that announce the new node and retire the dead one, unless an
 * earlier run has done so. Then appends to `records` everything that a peer needs in order to
 * accept the new node. */
enum fc_exit fc_announce_node(struct fc_cli *cli, const struct fc_announcement *announcement,
                              struct fc_buf *records);

/* Fills in the descriptor's endpoints and region from the configuration. They point into
 * `config`. */
void fc_announce_fill_descriptor(const struct fc_config *config, struct fc_descriptor *descriptor);

/* -- feed_recovery.c --------------------------------------------------------------------------- */

/* Builds the participant's next recovery, unsigned. The caller must still set the new feed key. The
 * spans in `out` point into the ledger.
 *
 * The versions that the old key signed stay valid up to `last_kept`. `skip` is the number of
 * incarnations to leave unused, in case there are recoveries that this node does not know of. */
enum fc_exit fc_recovery_draft(struct fc_cli *cli, const struct fc_ledger *ledger,
                               const struct fc_hash *participant, fc_version last_kept,
                               uint16_t skip, struct fc_certificate *out);

/* Appends the signed certificate. */
enum fc_exit fc_recovery_sign(struct fc_cli *cli, const struct fc_certificate *certificate,
                              const struct fc_keyfile *recovery, struct fc_buf *record);

/* -- new_feed_key.c ---------------------------------------------------------------------------- */

/* Creates the feed key for an incarnation under a temporary name in keys/, or finds the one that an
 * interrupted attempt created. Sets `*key` to its public key. A `sealed` key is protected by a
 * passphrase. */
enum fc_exit fc_recovery_key_create(struct fc_cli *cli, const char *name, uint16_t incarnation,
                                    bool sealed, struct fc_key *key);

/* Renames the key from fc_recovery_key_create to keys/feed-NAME.key. The previous file of that name
 * gets the suffix ".retired-N". Does nothing if the new key has been renamed already. */
enum fc_exit fc_recovery_key_install(struct fc_cli *cli, const char *name, uint16_t incarnation);

/* Installs the certified key of `incarnation` if `current_name` is still its temporary name. */
enum fc_exit fc_recovery_key_resume(struct fc_cli *cli, const char *current_name,
                                    uint16_t incarnation);

/* -- backup_inventory.c ------------------------------------------------------------------------ */

/* Writes the inventory and the sources into the backup directory. `serial` is the backup's number
 * in its series, or 0. */
enum fc_exit fc_inventory_back_up(struct fc_cli *cli, const char *backup, uint64_t serial);

/* Restores the inventory, sources and marks. `replica` is the backup's store. If the home is the
 * one that was backed up, it keeps its own sources and marks. Returns file errors. */
enum fc_err fc_inventory_restore(const struct fc_cli *cli, const char *backup,
                                 struct fc_replica *replica);

/* Whether the backed-up node had this reading key of the participant, or had exported it
 * earlier. */
bool fc_inventory_had_reading_key(const struct fc_json_value *inventory,
                                  const struct fc_hash *participant, const struct fc_key *key);

/* The inventory of the backup that this home was restored from, or NULL. Free it. */
struct fc_json_value *fc_inventory_load(const struct fc_home *home);

/* Warns of what a restore does not bring back: tokens, grants, the secrets of sources, and the keys
 * of participants other than the owners. `stolen` says that a thief has the old machine. */
void fc_inventory_warn_unrestored(const struct fc_cli *cli, const struct fc_json_value *inventory,
                                  const struct fc_owners *owners, bool stolen);

/* -- kept_nodes.c ------------------------------------------------------------------------------ */

/* The participant whose nodes must be authorised again after a recovery. */
struct fc_kept_nodes {
    struct fc_client *client;
    const struct fc_config *config;
    struct fc_hash participant;
    const char *key_path; /* of its new feed key */
    const char *key_name; /* that key's name in keys/, or NULL */
    /* This node's key if the participant runs it, or else NULL. The node is kept even if a thief
     * retired it. */
    const struct fc_key *self;
};

/* Stops a replaced feed key from adding nodes. The new key signs a descriptor for each of the
 * participant's current nodes, and then a "cut-off", a record that voids all descriptors of the old
 * key. Nothing is signed if the new key already has a cut-off.
 *
 * The records are stored and appended to `records`, and the nodes are printed. `ledger` must
 * already contain the recovery. */
enum fc_exit fc_kept_nodes_sign(struct fc_cli *cli, const struct fc_ledger *ledger,
                                const struct fc_kept_nodes *kept, struct fc_buf *records);

/* -- restore_progress.c ------------------------------------------------------------------------ */

/* Sets `*id` to a hash of the backup's database. Returns FC_E_MISSING if the backup has no
 * database, or another file error. */
enum fc_err fc_restoring_hash_backup(const char *backup, struct fc_hash *id);

/* Records in HOME/restoring that the backup `id` is being restored. `guided` is true for a restore
 * with --recovery, which also replaces the keys. Returns file errors. */
enum fc_err fc_restoring_begin(const struct fc_home *home, const struct fc_hash *id, bool guided);
/* Whether a restore of the backup `id` was begun and is not finished. A guided restore finishes
 * with fc_restoring_end. Any other finishes when the node has caught up with its peers. */
bool fc_restoring_is_unfinished(const struct fc_home *home, const struct fc_hash *id);
/* Removes HOME/restoring. */
enum fc_err fc_restoring_end(const struct fc_home *home);

#endif
