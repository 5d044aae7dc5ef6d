/* Looks at the backup that `repair` was given, before anything is proposed. A dry run is a
 * rehearsal, so it verifies the whole backup. A real run leaves that to the installation. */
#include "node/cmd/node/repair/internal.h"

#include <inttypes.h>
#include <stdlib.h>

#include "node/cmd/node/recovery/backup_directory.h"
#include "node/cmd/node/recovery/backup_series.h"
#include "node/control/cli/other_home.h"
#include "store/util/date.h"

static enum fc_exit verify(struct fc_cli *cli, const char *path, struct fc_replica *replica)
{
    struct fc_error damage;
    struct fc_digest digest;
    struct fc_backup_age age = {};
    char date[FC_DATE_TEXT_BYTES];
    /* The index is not checked, because a node rebuilds one that does not fit. */
    enum fc_err err = fc_backup_verify(replica, false, &damage);
    if (err != FC_OK) {
        fc_cli_warn(cli, "%s: this backup is damaged (%s); use an earlier one", path, damage.text);
        return fc_cli_exit(err);
    }
    err = fc_replica_digest(replica, &digest);
    if (err != FC_OK)
        return fc_cli_fail(cli, err, "%s", path);
    (void)fc_backup_state(path, &(struct fc_key){}, &age);
    fc_repair_say("backup", "%s is sound: %" PRIu64 " entries in %" PRIu64 " feeds%s%s", path,
                  digest.entries, digest.feeds, age.time_ms ? ", made " : "",
                  age.time_ms ? fc_date_text(age.time_ms, date) : "");
    return FC_EXIT_OK;
}

static enum fc_exit open_and_verify(struct fc_cli *cli, const char *path)
{
    struct fc_cli backup;
    struct fc_client *client = nullptr;
    enum fc_exit status = fc_other_home_open(cli, path, &backup);
    if (status == FC_EXIT_OK && fc_client_open(&backup, &client) != FC_OK)
        status = backup.status;
    if (status == FC_EXIT_OK && fc_client_running(client)) {
        fc_cli_warn(cli, "%s is the home of a running node, not a backup", path);
        status = FC_EXIT_USAGE;
    }
    if (status == FC_EXIT_OK)
        status = verify(cli, path, fc_client_service(client)->replica);
    fc_client_close(client);
    fc_other_home_close(&backup);
    return status;
}

enum fc_exit fc_repair_check_backup(const struct fc_repair *repair)
{
    char *path = nullptr;
    if (!repair->options->path)
        return FC_EXIT_OK;
    enum fc_exit status = fc_backup_series_find(repair->cli, repair->options->path, &path);
    if (status == FC_EXIT_OK && repair->is_dry_run)
        status = open_and_verify(repair->cli, path);
    free(path);
    return status;
}
