/* Search index rebuild, as run by commands. */
#ifndef FC_NODE_CMD_NODE_REINDEX_H
#define FC_NODE_CMD_NODE_REINDEX_H

#include "node/control/cli/client.h"

/* Rebuilds the index and shows the progress until it is done; a running node rebuilds in the
 * background. Returns FC_E_CLOSED if the node stopped; it resumes the rebuild when it restarts. */
enum fc_err fc_reindex(struct fc_cli *cli, struct fc_client *client, uint64_t *entries);

/* Prepares the index for a command that searches while the node is stopped. Rebuilds the index if
 * it is outdated, or finishes an interrupted rebuild, and shows the progress on standard error.
 * Returns the store's errors. */
enum fc_err fc_reindex_if_outdated(const struct fc_cli *cli, struct fc_client *client);

#endif
