#include "node/governance/own_keys.h"

#include <stdlib.h>

#include "store/core/proof/proof.h"

/* Selects a key. If `charter` is not NULL, a key that is not one of its governors' is skipped. */
static enum fc_exit add_key(struct fc_cli *cli, struct fc_own_keys *own, const char *name,
                            const struct fc_charter *charter)
{
    char *in_home = nullptr;
    struct fc_keyfile key;
    bool is_file = fc_governance_is_file(name);
    enum fc_exit status = FC_EXIT_OK;
    if (!is_file)
        status = fc_cli_key_path(cli, "governor", name, &in_home);
    if (status != FC_EXIT_OK)
        return status;

    enum fc_err err = fc_keyfile_read(is_file ? name : in_home, &key);
    if (err != FC_OK) {
        status = fc_cli_fail(cli, err, "%s", is_file ? name : in_home);
    } else if (charter && !fc_proof_governs(charter, &key.public_key)) {
        status = FC_EXIT_OK; /* skip the key of a retired or future governor */
    } else if (key.has_command && own->choice != FC_KEY_BY_OPTION) {
        fc_cli_note(cli, "the key %s signs by running a command: to use it, add --key %s", name,
                    name);
    } else if (own->count < FC_GOVERNANCE_KEYS_MAX) {
        own->names[own->count] = name;
        own->keys[own->count++] = key.public_key;
    }
    free(in_home);
    return status;
}

enum fc_exit fc_own_keys_find(struct fc_cli *cli, const char *const *names, uint32_t count,
                              const struct fc_charter *charter, struct fc_own_keys *out)
{
    enum fc_exit status = FC_EXIT_OK;
    *out = (struct fc_own_keys){.choice = count > 0 ? FC_KEY_BY_OPTION : FC_KEY_BY_DEFAULT};
    for (uint32_t i = 0; i < count && status == FC_EXIT_OK; i++)
        status = add_key(cli, out, names[i], nullptr);
    if (count > 0)
        return status;

    enum fc_err err = fc_home_keys(&cli->home, "governor", &out->found, &out->found_count);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s/keys", cli->home.path);
    for (size_t i = 0; i < out->found_count && status == FC_EXIT_OK; i++)
        status = add_key(cli, out, out->found[i], charter);
    if (status == FC_EXIT_OK && out->count > 1) {
        fc_cli_note(cli,
                    "keys/ contains keys of several governors: specify yours with --key to sign");
        out->count = 0;
    }
    return status;
}

void fc_own_keys_finish(struct fc_own_keys *own)
{
    fc_home_names_free(own->found, own->found_count);
}
