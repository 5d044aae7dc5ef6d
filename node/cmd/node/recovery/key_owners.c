#include "node/cmd/node/recovery/key_owners.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/cmd/catalogue/groups/key_export.h"
#include "node/cmd/node/recovery/internal.h"
#include "node/control/cli/passphrase.h"
#include "node/governance/governance.h"
#include "node/state/config/config.h"
#include "store/util/list.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

void fc_owners_finish(struct fc_owners *owners)
{
    for (size_t i = 0; i < owners->count; i++) {
        fc_keyfile_wipe(&owners->list[i].recovery);
        free(owners->list[i].path);
    }
    free(owners->list);
    for (size_t i = 0; i < owners->reading_count; i++)
        free(owners->reading[i].path);
    free(owners->reading);
    *owners = (struct fc_owners){};
}

enum fc_exit fc_owners_import_reading_keys(struct fc_cli *cli, const struct fc_owners *owners)
{
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < owners->reading_count; i++)
        if (fc_owners_find(owners, &owners->reading[i].participant) &&
            fc_reading_key_install(cli, owners->reading[i].path) != FC_EXIT_OK)
            status = FC_EXIT_PARTLY;
    return status;
}

/* Adds an owner, and takes ownership of `path`. All paths are collected before any key is opened,
 * so that growing the list leaves no secret in freed memory. */
static enum fc_exit add_path(struct fc_cli *cli, char *path, bool is_named,
                             struct fc_owners *owners)
{
    if (!path || !fc_list_room(owners->list, owners->count, owners->cap)) {
        free(path);
        return fc_cli_fail(cli, FC_E_NOMEM, "--recovery");
    }
    owners->list[owners->count++] = (struct fc_owner){.path = path, .is_named = is_named};
    return FC_EXIT_OK;
}

/* Takes ownership of `path`. The caller has reserved space in the list. */
static void add_reading_key(struct fc_owners *owners, char *path, const struct fc_hash *reader,
                            const struct fc_key *public_key)
{
    struct fc_saved_reading_key *saved = &owners->reading[owners->reading_count++];
    saved->path = path;
    saved->participant = *reader;
    saved->public_key = *public_key;
}

/* Adds a folder's recovery keys and exported reading keys. Keys of other kinds are skipped; an
 * unreadable one is added, so that opening it says why. */
static enum fc_exit add_folder(struct fc_cli *cli, const char *folder, struct fc_owners *owners)
{
    struct fc_directory files;
    size_t before = owners->count;
    enum fc_exit status = FC_EXIT_OK;
    enum fc_err err = fc_directory_list(folder, "*.key", &files);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", folder);
    for (size_t i = 0; i < files.count; i++) {
        struct fc_keyfile key;
        char *path = strdup(files.entries[i].path);
        struct fc_hash reader;
        struct fc_key public_key;
        if (path && fc_reading_key_identify(path, &reader, &public_key) &&
            fc_list_room_of(owners->reading, owners->reading_count))
            add_reading_key(owners, path, &reader, &public_key);
        else if (status != FC_EXIT_OK ||
                 (path && fc_keyfile_read(path, &key) == FC_OK && key.kind != FC_KEY_RECOVERY))
            free(path);
        else
            status = add_path(cli, path, false, owners);
    }
    fc_directory_finish(&files);
    if (status != FC_EXIT_OK || owners->count > before)
        return status;
    fc_cli_warn(cli, "%s: no recovery key (*.key) in this folder", folder);
    return FC_EXIT_MISSING;
}

enum fc_exit fc_owners_open(struct fc_cli *cli, const char *const *places, uint32_t count,
                            struct fc_owners *owners)
{
    struct fc_buf passphrase = {};
    enum fc_exit status = FC_EXIT_OK;
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++) {
        struct stat info;
        if (stat(places[i], &info) == 0 && S_ISDIR(info.st_mode))
            status = add_folder(cli, places[i], owners);
        else
            status = add_path(cli, strdup(places[i]), true, owners);
    }

    fc_passphrase_keep(cli, &passphrase);
    for (size_t i = 0; i < owners->count && status == FC_EXIT_OK; i++)
        status =
            fc_governance_key(cli, "recovery", owners->list[i].path, &owners->list[i].recovery);
    fc_passphrase_forget(cli);

    /* A key that is named may be in a folder too, and only one of the two is kept. */
    for (size_t i = 0; i < owners->count; i++)
        for (size_t j = 0; j < owners->count && owners->list[i].is_named; j++)
            owners->list[j].is_named |= fc_key_eq(&owners->list[i].recovery.public_key,
                                                  &owners->list[j].recovery.public_key);
    return status;
}

/* Sets the owner's id and returns NULL, or returns why its key cannot recover a feed. */
static const char *identify_owner(const struct fc_ledger *ledger, struct fc_owner *owner)
{
    owner->id = (struct fc_hash){{0}};
    /* While two rival charters exist, a revocation is not final, because choosing ("pinning") one
     * of them may void it. A new machine has not made that choice yet. */
    bool disputed = false;
    (void)fc_ledger_charter(ledger, &disputed);
    const char *problem = "no participant that this node knows has this recovery key";
    for (size_t i = 0; i < fc_ledger_participant_count(ledger); i++) {
        struct fc_participant found;
        fc_ledger_participant_at(ledger, i, &found);
        if (!fc_key_eq(&found.certificate->certificate.recovery_key, &owner->recovery.public_key))
            continue;
        if (found.revocation && !disputed) {
            problem = "the governors have revoked its participant, and only they can readmit it";
        } else if (found.recovery_frozen) {
            problem = "two of its recoveries conflict: ask the governors to renew the certificate";
        } else if (found.unsettled || found.revocation) {
            problem = "its certificate depends on a disputed charter: see fedcat charter pin";
        } else {
            owner->id = found.id;
            return nullptr;
        }
    }
    return problem;
}

/* Makes two passes. The first identifies every key, and leaves a zero id for an unusable one. The
 * second removes keys from the list, and calls identify_owner again only to get the reason. */
enum fc_exit fc_owners_identify(struct fc_cli *cli, const struct fc_ledger *ledger, bool is_final,
                                struct fc_owners *owners)
{
    size_t usable = 0, kept = 0;
    for (size_t i = 0; i < owners->count; i++)
        if (identify_owner(ledger, &owners->list[i]) == nullptr) /* no problem */
            usable++;

    /* Compact the list. Drop unusable keys with a warning, if there will be no later attempt, and
     * drop duplicates silently. */
    for (size_t i = 0; i < owners->count; i++) {
        struct fc_owner *owner = &owners->list[i];
        bool dropped = fc_hash_is_zero(&owner->id) && (is_final || usable == 0);
        if (dropped) {
            fc_cli_warn(cli, "%s%s: %s", owner->path, usable ? " was left out" : "",
                        identify_owner(ledger, owner));
            owners->left_out++;
        }
        for (size_t j = 0; j < kept && !dropped; j++)
            dropped = fc_key_eq(&owners->list[j].recovery.public_key, &owner->recovery.public_key);
        if (dropped)
            free(owner->path);
        else
            owners->list[kept++] = *owner;
        /* Wipe the slot if its key was moved or dropped. */
        if (kept <= i)
            fc_keyfile_wipe(&owner->recovery);
    }
    owners->count = kept;
    return usable > 0 ? FC_EXIT_OK : FC_EXIT_REFUSED;
}

void fc_owners_leave_out(const struct fc_cli *cli, struct fc_owners *owners,
                         bool (*should_omit)(void *ctx, const struct fc_owner *owner), void *ctx,
                         const char *reason)
{
    size_t kept = 0;
    for (size_t i = 0; i < owners->count; i++) {
        struct fc_owner *owner = &owners->list[i];
        if (should_omit(ctx, owner)) {
            if (reason) {
                fc_cli_warn(cli, "%s was left out: %s", owner->path, reason);
                owners->left_out++;
            }
            free(owner->path);
        } else {
            owners->list[kept++] = *owner;
        }
        /* Wipe the slot if its key was moved or dropped. */
        if (kept <= i)
            fc_keyfile_wipe(&owner->recovery);
    }
    owners->count = kept;
}

/* The participant whose certificates, old or new, name this feed key; NULL if there is none. */
static const struct fc_hash *find_key_holder(const struct fc_ledger *ledger,
                                             const struct fc_key *key)
{
    for (size_t i = 0; i < fc_ledger_record_count(ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(ledger, i);
        if (held->record.type == FC_RECORD_CERTIFICATE &&
            fc_key_eq(&held->certificate.feed_key, key))
            return &held->certificate.participant;
    }
    return nullptr;
}

static enum fc_err read_key(const struct fc_home *home, const char *name, struct fc_keyfile *key)
{
    char *path = nullptr;
    enum fc_err err = fc_home_key_path(home, "feed", name, &path);
    if (err == FC_OK)
        err = fc_keyfile_read(path, key);
    free(path);
    return err;
}

struct naming {
    const struct fc_home *home;
    const struct fc_ledger *ledger;
    struct fc_owners *owners;
    bool (*is_takeover_key)(void *ctx, const struct fc_key *key);
    void *ctx;
};

/* Gives `name` to the owner, if the owner has no key name yet and `name` is available. A name is
 * available if no other owner has taken it, and keys/feed-NAME.key is either absent or one of this
 * owner's keys, or was left without a certificate by an interrupted takeover.
 *
 * With `may_replace_unused`, that file may hold any key that belongs to nobody, such as the one
 * that `init` creates on a second node. */
static void try_name(const struct naming *naming, struct fc_owner *owner, const char *name,
                     bool may_replace_unused)
{
    struct fc_keyfile key;
    if (owner->name[0] || !name || !fc_home_name_fits(name))
        return;
    for (size_t i = 0; i < naming->owners->count; i++)
        if (strcmp(naming->owners->list[i].name, name) == 0)
            return;

    enum fc_err err = read_key(naming->home, name, &key);
    const struct fc_hash *id =
        err == FC_OK ? find_key_holder(naming->ledger, &key.public_key) : nullptr;
    const bool is_owners = id && fc_hash_eq(id, &owner->id);
    const bool is_unused = !id && err == FC_OK;
    const bool is_leftover = is_unused && naming->is_takeover_key(naming->ctx, &key.public_key);
    if (err == FC_E_MISSING || is_owners || is_leftover || (is_unused && may_replace_unused))
        (void)snprintf(owner->name, sizeof owner->name, "%s", name);
}

/* Tries the names that the owners' keys already have in this home. Names with "-next-" are skipped,
 * because they are the temporary names of an unfinished recovery. */
static void try_existing_names(const struct naming *naming)
{
    char **names = nullptr;
    size_t count = 0;
    if (fc_home_keys(naming->home, "feed", &names, &count) != FC_OK)
        count = 0;
    for (size_t i = 0; i < count; i++) {
        struct fc_keyfile key;
        if (strstr(names[i], "-next-") || read_key(naming->home, names[i], &key) != FC_OK)
            continue;
        const struct fc_hash *id = find_key_holder(naming->ledger, &key.public_key);
        for (size_t j = 0; id && j < naming->owners->count; j++)
            if (fc_hash_eq(id, &naming->owners->list[j].id))
                try_name(naming, &naming->owners->list[j], names[i], false);
    }
    fc_home_names_free(names, count);
}

/* Returns the name that the backup's inventory gives to a feed key, or NULL. `inventory` may be
 * NULL. */
static const char *key_name_in(const struct fc_json_value *inventory, const struct fc_key *key)
{
    const char *hex = fc_hex_of(key);
    const char *name = fc_json_get_text(fc_json_get(inventory, "feed_keys"), hex);
    return name && fc_home_name_fits(name) ? name : nullptr;
}

/* Tries the name in the backup's inventory, then the NAME of recovery-NAME.key unless that is
 * `reserved`, and finally the start of the participant's id. */
static void try_fallback_names(const struct naming *naming, const struct fc_json_value *inventory,
                               const char *reserved, struct fc_owner *owner)
{
    char name[FC_HOME_NAME_BYTES_MAX + 1] = "", id[65];
    for (size_t i = 0; i < fc_ledger_record_count(naming->ledger); i++) {
        const struct fc_held *held = fc_ledger_record_at(naming->ledger, i);
        if (held->record.type == FC_RECORD_CERTIFICATE &&
            fc_hash_eq(&held->certificate.participant, &owner->id))
            try_name(naming, owner, key_name_in(inventory, &held->certificate.feed_key), false);
    }

    const char *slash = strrchr(owner->path, '/'), *file = slash ? slash + 1 : owner->path;
    size_t len = strlen(file), prefix = strlen("recovery-"), suffix = strlen(".key");
    if (len > prefix + suffix && strncmp(file, "recovery-", prefix) == 0)
        (void)snprintf(name, sizeof name, "%.*s", (int)(len - prefix - suffix), file + prefix);
    if (strcmp(name, reserved) != 0)
        try_name(naming, owner, name, false);

    fc_hex(owner->id.b, 8, id);
    try_name(naming, owner, id, false);
}

enum fc_exit fc_owners_choose_key_names(struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const struct fc_hash *operator_id,
                                        const struct fc_json_value *inventory,
                                        bool (*is_takeover_key)(void *ctx,
                                                                const struct fc_key *key),
                                        void *ctx, struct fc_owners *owners)
{
    const struct naming naming = {.home = &cli->home,
                                  .ledger = ledger,
                                  .owners = owners,
                                  .is_takeover_key = is_takeover_key,
                                  .ctx = ctx};
    struct fc_config *config = nullptr;
    struct fc_error error = {};
    enum fc_err err = fc_config_load(&cli->home, &config, &error);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/fedcat.yaml: %s", cli->home.path, error.text);

    /* Each owner keeps the first name that works, so the order below is the order of preference. */
    for (size_t i = 0; i < owners->count; i++)
        if (fc_hash_eq(&owners->list[i].id, operator_id))
            try_name(&naming, &owners->list[i], config->operator_name, true);
    try_existing_names(&naming);
    enum fc_exit status = FC_EXIT_OK;
    for (size_t i = 0; i < owners->count; i++) {
        try_fallback_names(&naming, inventory, config->operator_name, &owners->list[i]);
        if (!owners->list[i].name[0])
            status = fc_cli_fail(cli, FC_E_KNOWN, "%s: no free name for its feed key in keys/",
                                 owners->list[i].path);
    }
    fc_config_free(config);
    return status;
}
