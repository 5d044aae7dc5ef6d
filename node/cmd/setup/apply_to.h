/* All it takes to join a federation that is there: a node made, its store, and the application of
 * its operator, handed in or written to a file. */
#ifndef FC_NODE_CMD_SETUP_APPLY_TO_H
#define FC_NODE_CMD_SETUP_APPLY_TO_H

#include "node/cmd/setup/operator.h"
#include "node/state/config/bootfile.h"

struct fc_apply_to {
    const char *source;     /* the address of a member's page, or what the file `boot` came from */
    const char *federation; /* its id, from elsewhere; NULL: to be compared at the terminal */
    struct fc_operator operator;
};
/* `boot` is read already, or empty for an address. Given again, what is there stays, and the same
 * application is handed in once more. Prints what fails. */
enum fc_exit fc_apply_to(struct fc_cli *cli, struct fc_apply_to *input, struct fc_bootfile *boot);

#endif
