/* Output files that the user names: signed records are kept when such a file is replaced. */
#ifndef FC_NODE_CONTROL_CLI_OUTPUT_FILES_H
#define FC_NODE_CONTROL_CLI_OUTPUT_FILES_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"
#include "store/util/os/file.h"

/* Call before `path` is replaced by `next`. If it has governors' signatures or applications that
 * neither `next` nor `ledger` (may be NULL) has, it is copied to PATH.HASH.bak, with a warning.
 * The errors of fc_file_write. */
FC_MUST_USE enum fc_err fc_output_keep(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *path, struct fc_span next);
/* fc_file_draft_open; if the file is a terminal, its stream filters out control characters. */
FC_MUST_USE enum fc_err fc_output_open(const char *path, struct fc_file_draft *draft);
/* fc_output_keep, then like fc_file_write, with the same filter. */
FC_MUST_USE enum fc_err fc_output_write(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const char *path, struct fc_span bytes, unsigned mode);

#endif
