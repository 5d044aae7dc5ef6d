#include "node/cmd/node/setup/bind_federation.h"

#include <stdlib.h>

#include "node/control/cli/client.h"
#include "node/control/cli/client_status.h"
#include "node/state/home/cursor_tag.h"
#include "store/core/replica/replica.h"
#include "store/index/postings/observer.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/util/os/entropy.h"

static enum fc_err add_charter(struct fc_replica *replica, struct fc_span charter)
{
    enum fc_err err = fc_replica_begin(replica);
    if (err != FC_OK)
        return err;
    err = fc_replica_add_record(replica, charter);
    if (err == FC_OK)
        return fc_replica_commit(replica);
    fc_replica_abort(replica);
    /* It is no error if the store already has this charter or a later one. */
    return err == FC_E_KNOWN || err == FC_E_STALE ? FC_OK : err;
}

static enum fc_exit refuse_other_federation(const struct fc_cli *cli)
{
    fc_cli_warn(cli, "%s: this node already belongs to another federation; use a different --home",
                cli->home.path);
    return FC_EXIT_REFUSED;
}

/* Opens the store, or creates it for this federation, and adds the charter. */
static enum fc_exit make_store(struct fc_cli *cli, const char *source,
                               const struct fc_bootfile *boot)
{
    char *path = fc_home_path(&cli->home, "store");
    struct fc_lmdb_damage damage = {.repair = false};
    struct fc_kv_lmdb_config kv_config = {.path = path, .create = true, .damage = &damage};
    struct fc_replica_config config = {.verifier = fc_verifier_plain(),
                                       .federation = boot->federation,
                                       .create = true,
                                       .observer = &fc_search_index};
    struct fc_replica *replica = nullptr;

    enum fc_err err = path ? fc_entropy_fill(config.seed, sizeof config.seed) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_kv_lmdb_open(&kv_config, &config.kv);
    if (err == FC_OK)
        err = fc_replica_open(&config, &replica);
    if (err == FC_OK)
        err = fc_cursor_tag_draw(replica);
    if (err == FC_OK && boot->charter.len > 0)
        err = add_charter(replica, fc_buf_span(&boot->charter));
    fc_replica_close(replica);
    free(path);

    if (err == FC_OK)
        return FC_EXIT_OK;
    /* If the store could not be recovered from a crash, this prints why and sets `cli->status`. */
    if (fc_journal_error_print(cli, err, &damage))
        return cli->status;
    if (err == FC_E_FEDERATION)
        return refuse_other_federation(cli);
    if (err == FC_E_QUORUM) {
        fc_cli_warn(cli,
                    "%s: not enough valid signatures from governors: have more of them sign it "
                    "with fedcat review",
                    source);
        return FC_EXIT_REFUSED;
    }
    return fc_cli_fail(cli, err, "%s/store", cli->home.path);
}

static enum fc_exit save_bootfile(struct fc_cli *cli, struct fc_bootfile *boot)
{
    enum fc_err err = fc_bootfile_save(&cli->home, boot);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "%s/bootstrap.json", cli->home.path);
}

enum fc_exit fc_federation_bind(struct fc_cli *cli, const char *source, struct fc_bootfile *boot)
{
    enum fc_exit status = make_store(cli, source, boot);
    if (status != FC_EXIT_OK)
        return status;
    return save_bootfile(cli, boot);
}

/* Saves the bootstrap file for a running node, which rereads it by itself. */
static enum fc_exit update_running_node(struct fc_cli *cli, struct fc_client *client,
                                        struct fc_bootfile *boot)
{
    struct fc_client_status status;
    const enum fc_err err = fc_client_status(client, &status);
    if (err != FC_OK)
        return fc_client_fail(cli, client, err, "cannot ask the running node");
    if (!fc_hash_eq(&status.federation, &boot->federation))
        return refuse_other_federation(cli);
    return save_bootfile(cli, boot);
}

enum fc_exit fc_federation_bind_or_update(struct fc_cli *cli, const char *source,
                                          struct fc_bootfile *boot)
{
    struct fc_client *client = nullptr;
    if (!fc_client_node_runs(cli))
        return fc_federation_bind(cli, source, boot);
    enum fc_exit status;
    if (fc_client_open(cli, &client) == FC_OK)
        status = update_running_node(cli, client, boot);
    else
        status = cli->status;
    fc_client_close(client);
    return status;
}
