/* Owners: the participants whose recovery keys the operator has supplied. All these functions print
 * their errors. */
#ifndef FC_NODE_CMD_NODE_RECOVERY_KEY_OWNERS_H
#define FC_NODE_CMD_NODE_RECOVERY_KEY_OWNERS_H

#include "node/control/cli/cli.h"
#include "node/state/home/keyfile.h"
#include "store/core/ledger/ledger.h"

enum { FC_OWNERS_OPTIONS = 64 }; /* how often --recovery may be given; a folder holds any number */

struct fc_owner {
    struct fc_keyfile recovery; /* opened, so it includes the secret key */
    char *path;                 /* of the recovery key; owned */
    struct fc_hash id;
    char name[FC_HOME_NAME_BYTES_MAX + 1]; /* of its feed key in keys/ */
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

/* Opens each key file, name in keys/, or folder of recovery keys. Finish `owners` either way. */
enum fc_exit fc_owners_open(struct fc_cli *cli, const char *const *places, uint32_t count,
                            struct fc_owners *owners);

/* Finds each key's participant, and drops duplicate keys. A key that cannot recover a feed is
 * dropped if the ledger `is_final`, and otherwise gets a zero id. Fails if no key is usable. */
enum fc_exit fc_owners_identify(struct fc_cli *cli, const struct fc_ledger *ledger, bool is_final,
                                struct fc_owners *owners);

/* Drops the owners for which `should_omit` is true, and prints `reason` for each. */
void fc_owners_leave_out(const struct fc_cli *cli, struct fc_owners *owners,
                         bool (*should_omit)(void *ctx, const struct fc_owner *owner), void *ctx,
                         const char *reason);

/* Chooses the names of their new feed keys, keeping those of the old node where they are known.
 * `operator_id` runs this node; `inventory` may be NULL. */
enum fc_exit fc_owners_choose_key_names(struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const struct fc_hash *operator_id,
                                        const struct fc_json_value *inventory,
                                        struct fc_owners *owners);

/* NULL if the participant is not one of them. */
static inline const struct fc_owner *fc_owners_find(const struct fc_owners *owners,
                                                    const struct fc_hash *id)
{
    for (size_t i = 0; i < owners->count; i++)
        if (fc_hash_eq(&owners->list[i].id, id))
            return &owners->list[i];
    return NULL;
}

/* Imports those of the reading keys that are the owners'. */
enum fc_exit fc_owners_import_reading_keys(struct fc_cli *cli, const struct fc_owners *owners);
void fc_owners_finish(struct fc_owners *owners);

#endif
