#include "node/control/cli/journal_error.h"

#include <stdio.h>

bool fc_journal_error_print(struct fc_cli *cli, enum fc_err err,
                            const struct fc_lmdb_damage *damage)
{
    const char *text = "the journal is damaged or incomplete; fedcat verify --repair rolls back to "
                       "the last good commit, and peers supply later changes";
    if (err == FC_E_LOCKED && damage->shared) {
        char who[32] = "another process";
        if (damage->shared_pid > 0)
            (void)snprintf(who, sizeof who, "process %d", damage->shared_pid);
        fc_cli_warn(cli,
                    "%s/store/data.mdb: cannot recover from a crash while %s has the file open; "
                    "stop that process or wait for it, then try again",
                    cli->home.path, who);
        cli->status = fc_cli_exit(err);
        return true;
    }
    if (err != FC_E_CORRUPT || !damage->found)
        return false;
    if (damage->repair) {
        text =
            "the journal is damaged, and data.mdb has no intact commit to roll back to; restore a "
            "backup with fedcat restore --force, or move store/ away and run fedcat join again";
    } else if (damage->resumed) {
        text =
            "the repair of the damaged journal was interrupted; run fedcat verify --repair again";
    }
    fc_cli_warn(cli, "%s/store/journal: %s", cli->home.path, text);
    cli->status = fc_cli_exit(err);
    return true;
}
