/* Catching up from a command: runs the node for as long as it is needed, and waits until it is in
 * sync. All these functions print their errors. */
#ifndef FC_NODE_CMD_RECOVERY_CATCH_UP_H
#define FC_NODE_CMD_RECOVERY_CATCH_UP_H

#include <sys/types.h>

#include "node/control/cli/cli.h"

enum { FC_CATCH_UP_WAIT_MS = 2 * 60 * 1000 }; /* a peer redials after a minute at the latest */

struct fc_catch_up {
    pid_t child;    /* the node, if this command started it; otherwise 0 */
    uint32_t peers; /* in sync with them after the last wait */
};

/* Starts the node unless it runs. It logs to HOME/catch-up.log and ends with this process. */
enum fc_exit fc_catch_up_start(struct fc_cli *cli, struct fc_catch_up *run);
/* Waits until the node is in sync with its peers. Gives up after `wait_ms` without progress: then
 * `run->peers` is 0 and the caller explains. */
enum fc_exit fc_catch_up_wait(struct fc_cli *cli, struct fc_catch_up *run, uint64_t wait_ms);
/* Stops the node if this command started it. */
void fc_catch_up_stop(struct fc_catch_up *run);

#endif
