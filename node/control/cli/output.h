/* Output files that the user names: signed records are kept when such a file is replaced. */
#ifndef FC_NODE_CONTROL_CLI_OUTPUT_H
#define FC_NODE_CONTROL_CLI_OUTPUT_H

#include "node/control/cli/cli.h"
#include "store/ledger/ledger.h"

/* Call before `path` is replaced by `next`. If it has governors' signatures or applications that
 * neither `next` nor `ledger` (may be NULL) has, it is copied to PATH.HASH.bak, with a warning.
 * The errors of fc_file_write. */
FC_MUST_USE enum fc_err fc_output_keep(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *path, struct fc_span next);
/* fc_output_keep, then fc_file_write. */
FC_MUST_USE enum fc_err fc_output_write(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const char *path, struct fc_span bytes, unsigned mode);

#endif
