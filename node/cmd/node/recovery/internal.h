/* What the files of node/cmd/node/recovery share with each other only. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_INTERNAL_H
#define FC_NODE_CMD_NODE_RECOVERY_INTERNAL_H

#include "node/cmd/node/recovery/recovery_keys.h"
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

struct fc_announcement {
    struct fc_key node_key;
    const struct fc_owners *owners;        /* identified; one of them is the operator */
    const struct fc_json_value *inventory; /* or NULL */
    const char *replaces;                  /* the dead node's key, "none", or NULL: find out */
    bool current;                          /* the records were just fetched from a member */
};

/* Adds the records to this node's store unless it has them, and appends those that a peer needs
 * to `records`. Prints its errors. */
enum fc_exit fc_announce_node(struct fc_cli *cli, const struct fc_announcement *announcement,
                              struct fc_buf *records);

/* Sets the endpoints and the region, which borrow from `config`. */
void fc_announce_describe(const struct fc_config *config, struct fc_descriptor *descriptor);

/* -- feed_recovery.c --------------------------------------------------------------------------- */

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

/* -- backup_inventory.c ------------------------------------------------------------------------ */

/* Prints its errors. */
enum fc_exit fc_inventory_back_up(struct fc_cli *cli, const char *backup);
/* `replica` is the backup's store. A home that has outlived the backup keeps its own sources.
 * Errors of reading and writing files. */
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

/* These two return the errors of reading and writing files. */
FC_MUST_USE enum fc_err fc_backup_sources_save(const struct fc_home *home,
                                               const struct fc_home *backup);
/* Sources that the home already has are kept. `replica` is the backup's store. */
FC_MUST_USE enum fc_err fc_backup_sources_restore(const struct fc_home *home,
                                                  const struct fc_home *backup,
                                                  const struct fc_json_value *inventory,
                                                  struct fc_replica *replica);
/* Warns of each source of the backup that the home lacks. */
void fc_backup_sources_name_removed(const struct fc_cli *cli, const struct fc_home *backup);
/* Call it before the node goes on without having heard a peer. Prints its errors. */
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
    const char *key_path;      /* of its new feed key */
    const char *key_name;      /* in keys/, or NULL */
    const struct fc_key *self; /* if it runs this node, which stays even if a thief retired it */
};
/* Stores the records and appends them to `records`, unless the key has signed a cut-off already.
 * Lists the nodes. `ledger` has the recovery. Prints its errors. */
enum fc_exit fc_kept_nodes_sign(struct fc_cli *cli, const struct fc_ledger *ledger,
                                const struct fc_kept_nodes *kept, struct fc_buf *records);

/* -- via_members.c ----------------------------------------------------------------------------- */

struct fc_recovery_members {
    struct fc_join_request join;
    const char *token_file; /* for reading a private node; or NULL */
    const char *charter;    /* --charter; or NULL */
};

/* Checks that they belong to this home's federation, or else to `expected`. Close it either way. */
enum fc_exit fc_members_open(struct fc_recovery_members *members, struct fc_cli *cli,
                             const char *const *urls, uint32_t count, const char *expected);
/* Stores their peers to dial and their governance records. The home needs a node key. */
enum fc_exit fc_members_fetch(struct fc_recovery_members *members);
/* Submits the records to all of them. True if at least one has accepted them all. */
bool fc_members_submit(struct fc_recovery_members *members, struct fc_span records);
void fc_members_close(struct fc_recovery_members *members);

/* -- restore_progress.c ------------------------------------------------------------------------ */

/* Identifies a backup by the contents of its database. FC_E_MISSING and other file errors. */
FC_MUST_USE enum fc_err fc_restoring_identify(const char *backup, struct fc_hash *id);
/* A guided restore is unfinished until fc_restoring_end; any other, until the node has caught up.
 * File errors. */
FC_MUST_USE enum fc_err fc_restoring_begin(const struct fc_home *home, const struct fc_hash *id,
                                           bool guided);
bool fc_restoring_is_unfinished(const struct fc_home *home, const struct fc_hash *id);
FC_MUST_USE enum fc_err fc_restoring_end(const struct fc_home *home);

#endif
