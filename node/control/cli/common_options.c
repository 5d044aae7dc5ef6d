/* The options that every command takes. */
#include "node/control/cli/cli.h"

static const struct fc_option common_options[] = {
    {"home", 0, "DIR",
     "The node's directory (default: $FEDCAT_HOME if it is set, /var/lib/fedcat for the system "
     "user fedcat, and otherwise ~/.local/share/fedcat)",
     FC_OPTION_TEXT, offsetof(struct fc_cli, directory), .group = 90},
    {"json", 0, nullptr, "Print JSON", FC_OPTION_FLAG, offsetof(struct fc_cli, json), .group = 90},
    {"quiet", 'q', nullptr, "Suppress notes and progress", FC_OPTION_FLAG,
     offsetof(struct fc_cli, quiet), .group = 90},
    {"passphrase-file", 0, "FILE",
     "Read key passphrases from this file (default: $FEDCAT_PASSPHRASE_FILE, else prompt on the "
     "terminal)",
     FC_OPTION_TEXT, offsetof(struct fc_cli, passphrase_file), .group = 90},
    {0}};

const struct fc_option *fc_cli_common_options(void)
{
    return common_options;
}
