/* The recovery keys that --recovery supplies to `restore` and `takeover`. The participant that such
 * a key belongs to is called its "owner". The commands open the keys, identify the owners, and then
 * choose names for the owners' new feed keys. All these functions print their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_KEY_OWNERS_H
#define FC_NODE_CMD_NODE_RECOVERY_KEY_OWNERS_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/ledger.h"

enum { FC_OWNERS_OPTIONS = 64 }; /* how often --recovery may be given; a folder holds any number */

struct fc_owner {
    struct fc_keyfile recovery; /* opened, so it includes the secret key */
    char *path;                 /* of the recovery key; owned */
    bool is_named;              /* the key was given by itself, not found in a folder */
    struct fc_hash id;          /* the participant; set by fc_owners_identify */
    /* The NAME in keys/feed-NAME.key; set by fc_owners_choose_key_names. */
    char name[FC_HOME_NAME_BYTES_MAX + 1];
};

struct fc_saved_reading_key {
    char *path;
    struct fc_hash participant;
    struct fc_key public_key;
};

struct fc_owners {
    struct fc_owner *list;
    /* `left_out` counts the keys that were dropped with a warning. */
    size_t count, cap, left_out;
    /* Exported reading keys that were found in the same folders as the recovery keys. */
    struct fc_saved_reading_key *reading;
    size_t reading_count;
};

/* Opens the recovery keys. Each of `places` is a key file, the name of a key in keys/, or a folder
 * of keys. Call fc_owners_finish even on failure. */
enum fc_exit fc_owners_open(struct fc_cli *cli, const char *const *places, uint32_t count,
                            struct fc_owners *owners);

/* Finds each key's participant, and drops duplicate keys. Fails if no key can recover a feed.
 *
 * `is_final` says that the node has caught up, so that the ledger will not change. Unusable keys
 * are then dropped with a warning. Before that, they stay in the list with a zero id. */
enum fc_exit fc_owners_identify(struct fc_cli *cli, const struct fc_ledger *ledger, bool is_final,
                                struct fc_owners *owners);

/* Drops the owners for which `should_omit` is true, and prints `reason` for each, unless it is
 * NULL. */
void fc_owners_leave_out(const struct fc_cli *cli, struct fc_owners *owners,
                         bool (*should_omit)(void *ctx, const struct fc_owner *owner), void *ctx,
                         const char *reason);

/* Chooses the name of each owner's new feed key, preferring the name that the old key had.
 * `operator_id` is the participant that runs this node. `inventory` is the backup's node.json,
 * which lists the old names, or NULL.
 * `is_takeover_key` says whether a takeover on this node has created a key. */
enum fc_exit fc_owners_choose_key_names(struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const struct fc_hash *operator_id,
                                        const struct fc_json_value *inventory,
                                        bool (*is_takeover_key)(void *ctx,
                                                                const struct fc_key *key),
                                        void *ctx, struct fc_owners *owners);

/* Returns the owner with this id, or NULL. */
static inline const struct fc_owner *fc_owners_find(const struct fc_owners *owners,
                                                    const struct fc_hash *id)
{
    for (size_t i = 0; i < owners->count; i++)
        if (fc_hash_eq(&owners->list[i].id, id))
            return &owners->list[i];
    return nullptr;
}

/* Installs in the home each key of `owners->reading` that belongs to an owner. */
enum fc_exit fc_owners_import_reading_keys(struct fc_cli *cli, const struct fc_owners *owners);
void fc_owners_finish(struct fc_owners *owners);

#endif
