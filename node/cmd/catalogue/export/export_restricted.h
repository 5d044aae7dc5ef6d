/* `fedcat export --restricted`: a participant's own restricted offers, decrypted. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_RESTRICTED_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_RESTRICTED_H

#include "node/control/cli/client.h"

/* `as` is as for --as. FC_EXIT_PARTLY: the output is whole, but some of its lines are errors. */
enum fc_exit fc_export_restricted(struct fc_cli *cli, struct fc_client *client, const char *as,
                                  FILE *out);

#endif
