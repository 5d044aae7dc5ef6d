#include "node/control/cli/cli.h"
#include "node/governance/governance.h"

struct input {
    struct fc_governance_input common;
    const char *path;
};

static const struct fc_option options[] = {
    FC_GOVERNANCE_OPTIONS, FC_ARGUMENT(path, "missing argument: the file to sign"), {0}};

static enum fc_exit run(struct fc_cli *cli, int argc, char **argv)
{
    struct input input = {0};
    enum fc_exit status = fc_cli_parse(cli, argc, argv, &input);
    return status != FC_EXIT_OK ? status : fc_governance_cosign(cli, &input.common, input.path, 0);
}

const struct fc_command fc_command_cosign = {
    .name = "cosign",
    .args = "FILE",
    .summary = "Add a governor's signature to a file of records",
    .help = "Shows the file's records, signs them and writes the file back (or to --out). Pass the "
            "file on until it has enough signatures, then run fedcat review FILE on a node.",
    .example = "fedcat cosign nimbus.fcr --key keys/governor-bruno.key",
    .options = options,
    .run = run,
};
