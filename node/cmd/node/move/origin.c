/* Opens the old home or backup, and finds out whose it was. */
#include "node/cmd/node/move/internal.h"

#include <stdlib.h>

#include "node/cmd/node/recovery/backup_directory.h"
#include "node/control/cli/other_home.h"
#include "node/governance/identity.h"
#include "node/governance/ledger_load.h"
#include "node/state/access/privacy_state.h"
#include "node/state/home/state_file.h"
#include "store/util/list.h"

/* Adds the key's participant, if any certificate has ever named the key. */
static enum fc_err add_key(struct fc_origin *origin, const struct fc_key *key, const char *name)
{
    for (size_t i = 0; i < fc_ledger_record_count(origin->ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(origin->ledger, i);
        if (held->record.type != FC_RECORD_CERTIFICATE ||
            !fc_key_eq(&held->certificate.feed_key, key))
            continue;
        if (!fc_list_room_of(origin->keys, origin->key_count))
            return FC_E_NOMEM;
        struct fc_old_key *added = &origin->keys[origin->key_count++];
        added->participant = held->certificate.participant;
        (void)snprintf(added->name, sizeof added->name, "%s", name);
        break;
    }
    return FC_OK;
}

static enum fc_err list_keys_of_home(struct fc_origin *origin)
{
    char **names = nullptr;
    size_t count = 0;
    enum fc_err err = fc_home_keys(&origin->cli.home, "feed", &names, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        const struct fc_key key = fc_identity_key(&origin->cli.home, "feed", names[i]);
        err = add_key(origin, &key, names[i]);
    }
    fc_home_names_free(names, count);
    return err;
}

/* A backup has no keys, but its inventory lists them. Those of the first releases have none. */
static enum fc_err list_keys_of_backup(struct fc_origin *origin)
{
    struct fc_json_value *inventory = nullptr;
    enum fc_err err = fc_state_file_load(fc_home_path(&origin->cli.home, "node.json"),
                                         FC_BACKUP_INVENTORY_BYTES, &inventory);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    const struct fc_json_value *names = fc_json_get(inventory, "feed_keys"), *name;
    void *cursor = nullptr;
    for (const char *hex; err == FC_OK && (hex = fc_json_next(names, &cursor, &name));) {
        struct fc_key key;
        if (fc_cli_key(hex, &key) == FC_OK && fc_json_as_text(name))
            err = add_key(origin, &key, fc_json_as_text(name));
    }
    fc_json_free(inventory);
    return err;
}

static enum fc_exit read_settings(struct fc_origin *origin)
{
    struct fc_config *config = nullptr;
    if (fc_cli_config(&origin->cli, &config) != FC_OK)
        return origin->cli.status;
    (void)snprintf(origin->operator_name, sizeof origin->operator_name, "%s",
                   config->operator_name);
    origin->is_private = config->http.privacy == FC_PRIVACY_ALWAYS ||
                         fc_privacy_rule_of_home(&origin->cli.home, origin->ledger).on;
    fc_config_free(config);
    return FC_EXIT_OK;
}

enum fc_exit fc_origin_open(const struct fc_cli *cli, const char *path, struct fc_origin *origin)
{
    *origin = (struct fc_origin){};
    enum fc_exit status = fc_other_home_open(cli, path, &origin->cli);
    if (status != FC_EXIT_OK)
        return status;
    if (fc_client_open(&origin->cli, &origin->client) != FC_OK)
        return origin->cli.status;
    status =
        fc_ledger_load_from(&origin->cli, origin->client, FC_LEDGER_DECISIONS, &origin->ledger);
    if (status == FC_EXIT_OK)
        status = read_settings(origin);
    if (status != FC_EXIT_OK)
        return status;

    origin->is_backup = !fc_home_exists(&origin->cli.home);
    /* A backup has no reading keys, so its groups are opened with those put into the new home. */
    if (origin->is_backup && fc_client_service(origin->client))
        fc_client_service(origin->client)->home = &cli->home;
    const enum fc_err err =
        origin->is_backup ? list_keys_of_backup(origin) : list_keys_of_home(origin);
    if (err != FC_OK)
        return fc_cli_fail(&origin->cli, err, "cannot list the keys of %s", path);
    return FC_EXIT_OK;
}

void fc_origin_close(struct fc_origin *origin)
{
    free(origin->keys);
    fc_ledger_destroy(origin->ledger);
    fc_client_close(origin->client);
    fc_other_home_close(&origin->cli);
}

const struct fc_hash *fc_origin_key_holder(const struct fc_origin *origin, const char *name)
{
    for (size_t i = 0; i < origin->key_count; i++)
        if (strcmp(origin->keys[i].name, name) == 0)
            return &origin->keys[i].participant;
    return nullptr;
}

static bool is_first(const struct fc_certificate *certificate)
{
    const struct fc_hash id = fc_participant_id(&certificate->feed_key, &certificate->recovery_key);
    return fc_hash_eq(&id, &certificate->participant);
}

const struct fc_certificate *fc_origin_first_certificate(const struct fc_origin *origin,
                                                         const struct fc_hash *participant)
{
    const struct fc_held *held;
    for (size_t i = 0; (held = fc_ledger_certificate_at(origin->ledger, participant, i)); i++)
        if (is_first(&held->certificate))
            return &held->certificate;
    return nullptr;
}

/* Only the first recovery key is part of the id. One that governors have set since is no proof. */
static struct fc_hash find_owner(const struct fc_origin *origin, const struct fc_key *recovery_key)
{
    for (size_t i = 0; i < fc_ledger_participant_count(origin->ledger); i++) {
        struct fc_participant member;
        fc_ledger_participant_at(origin->ledger, i, &member);
        const struct fc_certificate *first = fc_origin_first_certificate(origin, &member.id);
        if (first && fc_key_eq(&first->recovery_key, recovery_key))
            return member.id;
    }
    return (struct fc_hash){{0}};
}

static bool is_nobody(void *ctx, const struct fc_owner *owner)
{
    (void)ctx;
    return fc_hash_is_zero(&owner->id);
}

enum fc_exit fc_origin_identify(struct fc_cli *cli, const struct fc_origin *origin,
                                struct fc_owners *owners)
{
    const size_t given = owners->count;
    for (size_t i = 0; i < owners->count; i++)
        owners->list[i].id = find_owner(origin, &owners->list[i].recovery.public_key);
    fc_owners_leave_out(cli, owners, is_nobody, nullptr,
                        "no member of the old federation was first admitted with this key");
    return given > 0 && owners->count == 0 ? FC_EXIT_REFUSED : FC_EXIT_OK;
}
