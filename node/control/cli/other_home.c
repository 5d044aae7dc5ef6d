#include "node/control/cli/other_home.h"

enum fc_exit fc_other_home_open(const struct fc_cli *cli, const char *path, struct fc_cli *other)
{
    *other = *cli;
    other->home = (struct fc_home){};
    other->only_reads = true;
    const enum fc_err err = fc_home_init(&other->home, path);
    if (err != FC_OK)
        return fc_cli_fail(other, err, "%s", path);
    if (!fc_home_has(&other->home, "store/data.mdb")) {
        fc_cli_warn(cli, "%s: neither a node's home nor a backup, because it has no store/data.mdb",
                    path);
        return FC_EXIT_MISSING;
    }
    if (fc_home_has(&other->home, "incomplete")) {
        fc_cli_warn(cli, "%s: this backup is incomplete; use another one", path);
        return FC_EXIT_USAGE;
    }
    return FC_EXIT_OK;
}

void fc_other_home_close(struct fc_cli *other)
{
    fc_home_finish(&other->home);
}
