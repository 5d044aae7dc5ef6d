/* Writes output files that the user names, under the rule of store/util/os/output_file.h. A file of
 * records is judged by its contents: it is kept if it holds a draft that exists nowhere else. All
 * functions return the errors of fc_file_write. */
#ifndef FC_NODE_CONTROL_CLI_OUTPUT_FILES_H
#define FC_NODE_CONTROL_CLI_OUTPUT_FILES_H

#include "node/control/cli/cli.h"
#include "store/core/ledger/ledger.h"
#include "store/util/os/output_file.h"

/* Writes a whole file. Records that are in `ledger`, which may be NULL, need no copy. Control
 * characters are filtered out on a terminal. */
enum fc_err fc_output_write(const struct fc_cli *cli, const struct fc_ledger *ledger,
                            const char *path, struct fc_span bytes, unsigned mode);

/* The same for a stream. End it with fc_output_file_close. */
enum fc_err fc_output_open(const struct fc_cli *cli, const char *path, unsigned mode,
                           struct fc_output_file *file);

/* Removes a file that an earlier run may have written. */
enum fc_err fc_output_remove(const struct fc_cli *cli, const char *path);

#endif
