/* Joining an existing federation: creates the node and its store, then submits the operator's
 * application or writes it to a file. */
#ifndef FC_NODE_CMD_SETUP_APPLY_TO_H
#define FC_NODE_CMD_SETUP_APPLY_TO_H

#include "node/cmd/setup/operator.h"
#include "node/state/config/bootfile.h"

struct fc_apply_to {
    const char *source;     /* an existing node's URL, or the file that `boot` came from */
    const char *federation; /* the expected id; NULL: ask the user to confirm it */
    struct fc_operator operator;
};
/* `boot` is already loaded, or empty if the source is a URL. A repeated call keeps existing files
 * and resubmits the same application. Prints any error. */
enum fc_exit fc_apply_to(struct fc_cli *cli, struct fc_apply_to *input, struct fc_bootfile *boot);

#endif
