/* The subcommands of `fedcat register`. Each prints its result or error.
 *
 * A register is an issuer's list of certifications. Each row says that a participant (the holder)
 * is certified under a scheme, such as ISO 27001, and is published as an entry in the issuer's
 * feed. */
#ifndef FC_NODE_CMD_CATALOGUE_REGISTER_INTERNAL_H
#define FC_NODE_CMD_CATALOGUE_REGISTER_INTERNAL_H

#include "node/cmd/catalogue/ingest/list_options.h"
#include "node/ingest/register/register_import.h"

/* Imports the sheet at `path`. The caller sets the publisher, options, `dry_run` and `limit` of
 * `import`. */
enum fc_exit fc_register_run_import(struct fc_cli *cli, const char *path,
                                    const struct fc_list_options *list_options,
                                    struct fc_register_import import);

/* Prints the participant's rows, or writes them to the sheet `out` if that is not NULL. */
enum fc_exit fc_register_run_list(struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *participant, const char *out);

/* Prints the row on one line, after `label`, a word such as "new" or "withdrawn". */
void fc_register_print_row(const char *label, const struct fc_register_row *row);

#endif
