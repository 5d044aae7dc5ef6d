#include "node/cmd/node/setup/next_steps.h"

#include <stdio.h>
#include <string.h>

void fc_next_line(const char *command, const char *description)
{
    printf("  fedcat %-24s %s\n", command, description);
}

void fc_next_start(const struct fc_cli *cli, bool is_running)
{
    if (cli->directory)
        printf("\nNext steps (add --home %s to each):\n", cli->directory);
    else
        puts("\nNext:");
    if (is_running)
        fc_next_line("status", "check the node, which is already running");
    /* This is the home of the system-wide service. */
    else if (strcmp(cli->home.path, "/var/lib/fedcat") == 0)
        puts("  sudo systemctl enable --now fedcat    start the node");
    else
        fc_next_line("run", "start the node");
}
