/* The error messages for a store that does not open because it cannot be recovered from a crash. */
#ifndef FC_NODE_CONTROL_CLI_JOURNAL_ERROR_H
#define FC_NODE_CONTROL_CLI_JOURNAL_ERROR_H

#include "node/control/cli/cli.h"
#include "store/kv/lmdb/recovery.h"

/* Prints it and sets cli->status if that is why opening ended with `err`; else returns false. */
bool fc_journal_error_print(struct fc_cli *cli, enum fc_err err,
                            const struct fc_lmdb_damage *damage);

#endif
