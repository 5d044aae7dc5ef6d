/* The parts of `fedcat register`. Each prints its result, or what is wrong. */
#ifndef FC_NODE_CMD_CATALOGUE_REGISTER_INTERNAL_H
#define FC_NODE_CMD_CATALOGUE_REGISTER_INTERNAL_H

#include "node/ingest/register/register_import.h"

/* `import` has its publisher, options and `dry_run`; this sets the rest. */
enum fc_exit fc_register_run_import(struct fc_cli *cli, const char *path,
                                    struct fc_register_import import);
/* `out` is the path of a sheet to write, or NULL. */
enum fc_exit fc_register_run_list(struct fc_cli *cli, struct fc_client *client,
                                  const struct fc_hash *participant, const char *out);

/* Prints a line: the label, and then the row's key, scheme, holder and service. */
void fc_register_print_row(const char *label, const struct fc_register_row *row);

#endif
