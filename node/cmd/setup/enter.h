/* A node's store made for a federation: from then on it is of that one. */
#ifndef FC_NODE_CMD_SETUP_ENTER_H
#define FC_NODE_CMD_SETUP_ENTER_H

#include "node/control/cli/cli.h"
#include "node/state/config/bootfile.h"

/* Opens the store or makes it, puts the charter in, and keeps whom to dial. `source` is what faults
 * are told of. Prints them: it is of another federation, or the charter lacks signatures. */
enum fc_exit fc_enter(struct fc_cli *cli, const char *source, struct fc_bootfile *boot);

#endif
