/* Backup inventory: what a node has besides its store, without any secret. A backup keeps it as
 * node.json and sources/; a restore keeps the former in the home as restored-from.json.
 *
 *     {"node_key": "<hex>", "feed_keys": {"<hex>": "NAME", ...}, "tokens": ["NAME", ...], ...}
 *
 * Backups of the first releases have none. */
#include "node/cmd/node/recovery/internal.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/state/access/grant.h"
#include "node/state/home/keyfile.h"
#include "node/state/home/token.h"
#include "node/state/restricted/reading_keys.h"
#include "node/state/sources/source.h"
#include "node/state/sources/url_credentials.h"
#include "store/util/append.h"
#include "store/util/os/file.h"
#include "store/util/os/path.h"

enum { INVENTORY_BYTES = 16 * 1024 * 1024 };
static const char in_backup[] = "node.json", in_home[] = "restored-from.json";

static bool public_key(const struct fc_home *home, const char *kind, const char *name, char hex[65])
{
    struct fc_keyfile key;
    char *path = NULL;
    bool found =
        fc_home_key_path(home, kind, name, &path) == FC_OK && fc_keyfile_read(path, &key) == FC_OK;
    if (found)
        fc_hex(key.public_key.b, sizeof key.public_key.b, hex);
    free(path);
    return found;
}

/* Lists only the keys' names. */
static enum fc_err describe_reading_keys(const struct fc_home *home, struct fc_json *json)
{
    struct fc_reading_keys keys;
    enum fc_err err = fc_reading_keys_load(home, NULL, &keys);
    fc_json_array(json, "reading_keys");
    for (size_t i = 0; i < keys.count; i++)
        fc_json_text(json, NULL, keys.list[i].name);
    fc_json_end(json);
    fc_reading_keys_finish(&keys);
    return err;
}

static enum fc_err describe_grants(const struct fc_home *home, struct fc_json *json)
{
    struct fc_grant *grants = NULL;
    size_t count = 0;
    enum fc_err err = fc_grant_list(home, &grants, &count);
    fc_json_array(json, "grants");
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        fc_json_object(json, NULL);
        fc_json_hash(json, "user", &grants[i].user);
        /* The name of a token's holder may be that of an applicant's contact person. */
        fc_json_text(json, "name", grants[i].issuer[0] ? grants[i].name : grants[i].subject);
        fc_json_hash(json, "participant", &grants[i].participant);
        fc_json_text(json, "role", fc_grant_role_names[grants[i].role]);
        fc_json_end(json);
    }
    fc_json_end(json);
    free(grants);
    return err;
}

static enum fc_err describe(const struct fc_home *home, struct fc_buf *out)
{
    struct fc_token *tokens = NULL;
    char **names = NULL, hex[65];
    size_t name_count = 0, token_count = 0;
    enum fc_err err = fc_home_keys(home, "feed", &names, &name_count);
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_token_list(home, &tokens, &token_count);
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "node_key", public_key(home, "node", "", hex) ? hex : NULL);
    fc_json_object(json, "feed_keys");
    for (size_t i = 0; i < name_count; i++)
        if (public_key(home, "feed", names[i], hex))
            fc_json_text(json, hex, names[i]);
    fc_json_end(json);
    if (err == FC_OK)
        err = describe_reading_keys(home, json);
    if (err == FC_OK)
        err = describe_grants(home, json);
    fc_json_array(json, "tokens");
    for (size_t i = 0; i < token_count; i++)
        fc_json_text(json, NULL, tokens[i].name);
    fc_json_end(json);
    fc_json_end(json);
    if (err == FC_OK)
        err = fc_json_write(json, out);
    fc_json_destroy(json);
    fc_home_names_free(names, name_count);
    free(tokens);
    return err;
}

/* A password is a secret, so its source is copied without it and paused. So is one with a token
 * command: its arguments may be secret, and a backup must not make a node run a program. */
static enum fc_err copy_sources(const struct fc_home *from, const struct fc_home *to)
{
    struct fc_source *sources = NULL;
    size_t count = 0;
    enum fc_err err = fc_source_list(from, &sources, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_source *source = &sources[i];
        source->paused = source->paused || source->login[0] || source->token.command[0];
        source->token.command[0] = 0;
        source->login[0] = 0;
        fc_login_remove(source->url);
        fc_login_remove(source->catalogue);
        err = fc_source_write(to, source, true);
        err = err == FC_E_KNOWN ? FC_OK : err;
    }
    free(sources);
    return err;
}

enum fc_exit fc_inventory_back_up(struct fc_cli *cli, const char *backup)
{
    struct fc_home copy = {0};
    struct fc_buf text = {0};
    char *path = fc_path_join(backup, in_backup);
    enum fc_err err = path ? fc_home_init(&copy, backup) : FC_E_NOMEM;
    if (err == FC_OK)
        err = describe(&cli->home, &text);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), 0600, false);
    if (err == FC_OK)
        err = copy_sources(&cli->home, &copy);
    fc_home_finish(&copy);
    fc_buf_finish(&text);
    free(path);
    return err == FC_OK ? FC_EXIT_OK
                        : fc_cli_fail(cli, err, "cannot back up the key names and sources");
}

enum fc_err fc_inventory_restore(const struct fc_home *home, const char *backup)
{
    struct fc_home copy = {0};
    struct fc_buf text = {0};
    char *from = fc_path_join(backup, in_backup), *to = fc_home_path(home, in_home);
    enum fc_err err = from && to ? fc_file_read(from, INVENTORY_BYTES, &text) : FC_E_NOMEM;
    if (err == FC_E_MISSING) {
        fc_buf_text(&text, "{}");
        err = fc_buf_check(&text);
    }
    if (err == FC_OK)
        err = fc_home_init(&copy, backup);
    if (err == FC_OK)
        err = copy_sources(&copy, home);
    if (err == FC_OK)
        err = fc_file_write(to, fc_buf_span(&text), 0600, false);
    fc_home_finish(&copy);
    fc_buf_finish(&text);
    free(from);
    free(to);
    return err;
}

struct fc_json_value *fc_inventory_load(const struct fc_home *home)
{
    struct fc_json_value *inventory = NULL;
    struct fc_buf text = {0};
    char *path = fc_home_path(home, in_home);
    if (!path || fc_file_read(path, INVENTORY_BYTES, &text) != FC_OK ||
        fc_json_parse(fc_buf_span(&text), &inventory, NULL) != FC_OK)
        inventory = NULL;
    fc_buf_finish(&text);
    free(path);
    return inventory;
}

static bool has_file(const struct fc_home *home, const char *before, const char *name,
                     const char *after)
{
    char relative[2 * FC_HOME_NAME_BYTES_MAX];
    (void)snprintf(relative, sizeof relative, "%s%.96s%s", before, name, after);
    return fc_home_has(home, relative);
}

static void report_sources(const struct fc_cli *cli, bool listed)
{
    struct fc_source *sources = NULL;
    size_t count = 0;
    if (fc_source_list(&cli->home, &sources, &count) != FC_OK)
        count = 0;
    for (size_t i = 0; i < count; i++) {
        const struct fc_source *source = &sources[i];
        if (source->token_file[0] && access(source->token_file, R_OK) != 0)
            fc_cli_warn(cli, "source %s: put its access token back in %s", source->name,
                        source->token_file);
        else if (source->token.url[0] && access(source->token.client_secret_file, R_OK) != 0)
            fc_cli_warn(cli, "source %s: put its client secret back in %s", source->name,
                        source->token.client_secret_file);
        else if (source->paused)
            fc_cli_warn(
                cli, "source %s is paused; if it needs a password or a token command, add it again",
                source->name);
    }
    if (!listed && count == 0)
        fc_cli_warn(cli, "if the old node harvested sources, add them here: fedcat source add");
    free(sources);
}

/* Other participants may have lent their keys to the old node. */
static void report_lent_keys(const struct fc_cli *cli, const struct fc_json_value *names,
                             const struct fc_owners *owners, bool stolen)
{
    for (size_t i = 0; i < fc_json_count(names); i++) {
        const char *name = fc_json_as_text(fc_json_at(names, i));
        char id[65], key[17];
        struct fc_hash participant;
        if (!name || sscanf(name, "%64[0-9a-f]-%16[0-9a-f]", id, key) != 2 ||
            fc_cli_hash(id, &participant) != FC_OK || fc_owners_find(owners, &participant))
            continue;
        if (stolen)
            fc_cli_warn(cli,
                        "the thief also has the reading key %s of participant %.12s; tell that "
                        "participant to replace it",
                        key, id);
        else if (!has_file(&cli->home, "keys/reading-", name, ".key"))
            fc_cli_warn(cli,
                        "the reading key %s of participant %.12s is not restored; add your copy "
                        "with fedcat reading-key import",
                        key, id);
    }
}

void fc_inventory_report(const struct fc_cli *cli, const struct fc_json_value *inventory,
                         const struct fc_owners *owners, bool stolen)
{
    const struct fc_json_value *tokens = fc_json_get(inventory, "tokens"), *value = NULL;
    const struct fc_json_value *keys = fc_json_get(inventory, "feed_keys");
    for (size_t i = 0; i < fc_json_count(tokens); i++) {
        const char *name = fc_json_as_text(fc_json_at(tokens, i));
        if (name && fc_home_name_fits(name) && !has_file(&cli->home, "tokens/", name, ".token"))
            fc_cli_warn(cli, "token %s is not restored; issue a new one: fedcat token new", name);
    }
    if (!tokens)
        fc_cli_warn(cli, "programs that publish over HTTP need new tokens: fedcat token new");
    if (fc_json_count(fc_json_get(inventory, "grants")) > 0 &&
        !has_file(&cli->home, "grants", "", ""))
        fc_cli_warn(cli,
                    "users' grants are not restored, because some may have been revoked since the "
                    "backup; %s/%s lists them for fedcat grant add",
                    cli->home.path, in_home);
    report_sources(cli, tokens != NULL);
    report_lent_keys(cli, fc_json_get(inventory, "reading_keys"), owners, stolen);
    for (void *cursor = NULL; keys && fc_json_next(keys, &cursor, &value);) {
        const char *name = fc_json_as_text(value);
        if (name && fc_home_name_fits(name) && !has_file(&cli->home, "keys/feed-", name, ".key"))
            fc_cli_warn(cli,
                        "the old node also had the feed key %s; if that participant still "
                        "publishes here, run fedcat takeover with its recovery key",
                        name);
    }
}
