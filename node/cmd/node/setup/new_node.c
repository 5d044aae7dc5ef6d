#include "node/cmd/node/setup/new_node.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/passphrase.h"
#include "node/governance/identity.h"
#include "node/state/config/config.h"
#include "store/util/os/file.h"

static char **copy_list(const char *const *list, uint32_t count)
{
    char **copy = calloc(count ? count : 1, sizeof *copy);
    for (uint32_t i = 0; copy && i < count; i++)
        copy[i] = strdup(list[i]);
    return copy;
}

/* Writes fedcat.yaml with the defaults and the plan's settings. An existing file is not replaced;
 * fc_file_write then returns FC_E_KNOWN. */
static enum fc_exit write_config(struct fc_cli *cli, const struct fc_new_node *plan)
{
    struct fc_config *config = nullptr;
    struct fc_buf text = {};
    char *path = fc_home_path(&cli->home, "fedcat.yaml");
    enum fc_err err = path ? fc_config_default(&config) : FC_E_NOMEM;
    if (err == FC_OK) {
        free(config->listen);
        free(config->announce);
        free(config->region);
        free(config->operator_name);
        config->listen = copy_list(plan->listen, plan->listen_count);
        config->listen_count = plan->listen_count;
        config->announce = copy_list(plan->announce, plan->announce_count);
        config->announce_count = plan->announce_count;
        config->region = strdup(plan->region ? plan->region : "");
        config->operator_name = strdup(plan->operator_name);
    }
    if (err == FC_OK && plan->http) {
        free(config->http.listen);
        config->http.listen = strdup(plan->http);
        config->http.listen_given = true;
        err = config->http.listen ? FC_OK : FC_E_NOMEM;
    }

    if (err == FC_OK)
        err = fc_config_write(config, &text);
    if (err == FC_OK)
        err = fc_file_write(path, fc_buf_span(&text), 0600, true);

    enum fc_exit status = FC_EXIT_OK;
    if (err == FC_E_KNOWN)
        fc_cli_note(cli, "%s already exists and was not changed", path);
    else if (err != FC_OK)
        status = fc_cli_fail(cli, err, "%s", path);
    fc_config_free(config);
    fc_buf_finish(&text);
    free(path);
    return status;
}

enum fc_exit fc_new_node_ensure_key(struct fc_cli *cli, enum fc_key_kind kind, const char *name,
                                    bool sealed, struct fc_key *public_key)
{
    char *path = nullptr;
    enum fc_exit status = fc_cli_key_path(cli, fc_key_kind_name(kind), name, &path);
    if (status == FC_EXIT_OK && access(path, F_OK) == 0) {
        struct fc_keyfile key;
        enum fc_err err = fc_keyfile_read(path, &key);
        *public_key = key.public_key;
        if (err != FC_OK)
            status = fc_cli_fail(cli, err, "%s", path);
    } else if (status == FC_EXIT_OK) {
        enum fc_err err = fc_passphrase_create_key(cli, path, kind, sealed, public_key, &status);
        if (err == FC_OK)
            status = FC_EXIT_OK;
    }
    free(path);
    return status;
}

/* Whether keys for the operator `name` were ever created in this home. The configuration is written
 * after the keys, so a configuration that names this operator proves it even if the keys have since
 * been moved away. */
static bool had_keys(const struct fc_home *home, const char *name)
{
    struct fc_config *config = nullptr;
    if (!fc_home_has(home, "fedcat.yaml"))
        return false;
    if (fc_identity_has_key(home, "feed", name) || fc_identity_has_key(home, "recovery", name))
        return true;
    bool same = fc_home_exists(home) && fc_config_load(home, &config, nullptr) == FC_OK &&
                strcmp(config->operator_name, name) == 0;
    fc_config_free(config);
    return same;
}

enum fc_exit fc_new_node_make(struct fc_cli *cli, const struct fc_new_node *plan,
                              struct fc_new_node_keys *keys)
{
    const char *name = plan->operator_name;
    bool is_new_operator = !had_keys(&cli->home, name);
    enum fc_exit status = FC_EXIT_OK;
    *keys = (struct fc_new_node_keys){};
    enum fc_err err = fc_home_create(&cli->home);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", cli->home.path);

    /* Create the keys of a new operator, and otherwise only read those that are here. The key that
     * may need a passphrase comes first, so that a failure leaves no partial identity. */
    if ((is_new_operator && !plan->recovery_elsewhere) ||
        fc_identity_has_key(&cli->home, "recovery", name))
        status = fc_new_node_ensure_key(cli, FC_KEY_RECOVERY, name, plan->sealed, &keys->recovery);
    if (status == FC_EXIT_OK && (is_new_operator || fc_identity_has_key(&cli->home, "feed", name)))
        status = fc_new_node_ensure_key(cli, FC_KEY_FEED, name, false, &keys->feed);
    if (status == FC_EXIT_OK)
        status = fc_new_node_ensure_key(cli, FC_KEY_NODE, "", false, &keys->node);
    if (status != FC_EXIT_OK)
        return status;
    return write_config(cli, plan);
}
