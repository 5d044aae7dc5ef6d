/* Writes output files that the user names. Such a file may already hold a draft that exists
 * nowhere else, so it is backed up if replacing it would lose that. */
#ifndef FC_NODE_CONTROL_CLI_OUTPUT_FILES_H
#define FC_NODE_CONTROL_CLI_OUTPUT_FILES_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"
#include "store/util/os/file.h"

/* Call this before the contents of `path` are replaced by `next`. If the file has drafts,
 * signatures or applications that are neither in `next` nor in `ledger` (which may be NULL), it is
 * copied to PATH.HASH.bak, with a warning. Returns the errors of fc_file_write. */
FC_MUST_USE enum fc_err fc_output_keep(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *path, struct fc_span next);

/* Like fc_file_draft_open, but if the file is a terminal, the stream filters out control
 * characters. */
FC_MUST_USE enum fc_err fc_output_open(const char *path, struct fc_file_draft *draft);

/* Backs up a draft as above, then writes the file like fc_file_write. Control characters are
 * filtered out on a terminal. */
FC_MUST_USE enum fc_err fc_output_write(const struct fc_cli *cli, const struct fc_ledger *ledger,
                                        const char *path, struct fc_span bytes, unsigned mode);

#endif
