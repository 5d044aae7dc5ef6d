#include "node/cmd/setup/enter.h"

#include <stdlib.h>
#include <unistd.h>

#include "node/control/cli/journal_error.h"
#include "store/kv/lmdb/lmdb.h"
#include "store/os/entropy.h"
#include "store/replica/replica.h"

static enum fc_err add_charter(struct fc_replica *replica, struct fc_span charter)
{
    enum fc_err err = fc_replica_begin(replica);
    if (err != FC_OK) {
        return err;
    }
    err = fc_replica_add_record(replica, charter);
    if (err == FC_OK) {
        return fc_replica_commit(replica);
    }
    fc_replica_abort(replica);
    return err == FC_E_KNOWN || err == FC_E_STALE ? FC_OK : err;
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
                                       .index = true};
    struct fc_replica *replica = NULL;
    enum fc_err err = path ? fc_entropy_fill(config.seed, sizeof config.seed) : FC_E_NOMEM;
    if (err == FC_OK) {
        err = fc_kv_lmdb_open(&kv_config, &config.kv);
    }
    if (err == FC_OK) {
        err = fc_replica_open(&config, &replica);
    }
    if (err == FC_OK && boot->charter.len > 0) {
        err = add_charter(replica, fc_buf_span(&boot->charter));
    }
    fc_replica_close(replica);
    free(path);
    if (err == FC_OK) {
        return FC_EXIT_OK;
    }
    if (fc_journal_error_print(cli, err, &damage)) {
        return cli->status;
    }
    if (err == FC_E_FEDERATION) {
        fc_cli_warn(cli,
                    "%s: this node already belongs to another federation; use a different --home",
                    cli->home.path);
        return FC_EXIT_REFUSED;
    }
    if (err == FC_E_QUORUM) {
        fc_cli_warn(cli,
                    "%s: not enough valid signatures from governors: have more of them sign it "
                    "with fedcat charter sign",
                    source);
        return FC_EXIT_REFUSED;
    }
    return fc_cli_fail(cli, err, "%s/store", cli->home.path);
}

enum fc_exit fc_enter(struct fc_cli *cli, const char *source, struct fc_bootfile *boot)
{
    enum fc_exit status = make_store(cli, source, boot);
    if (status != FC_EXIT_OK) {
        return status;
    }
    enum fc_err err = fc_bootfile_save(&cli->home, boot);
    return err == FC_OK ? FC_EXIT_OK : fc_cli_fail(cli, err, "%s/bootstrap.json", cli->home.path);
}
