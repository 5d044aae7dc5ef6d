/* Output of an import: what was imported, and what failed, with its location and remedy. */
#ifndef FC_NODE_CMD_CATALOGUE_INGEST_IMPORT_REPORT_H
#define FC_NODE_CMD_CATALOGUE_INGEST_IMPORT_REPORT_H

#include "node/control/cli/cli.h"
#include "node/ingest/import/sheet_import.h"

/* Adds the keys to the open JSON object, as an array called `name`. */
void fc_import_keys_json(struct fc_json *json, const char *name, char *const *keys, size_t count);

/* Prints each key as a note after `label`. A long list is truncated. */
void fc_import_keys_print(const struct fc_cli *cli, const char *label, char *const *keys,
                          size_t count);

/* Prints the report, as JSON with --json. Returns FC_EXIT_OK if everything was imported. If entries
 * failed, values were lost or pages are missing, returns FC_EXIT_PARTLY, or FC_EXIT_USAGE if no
 * entry succeeded. */
[[nodiscard]] enum fc_exit fc_import_report_print(struct fc_cli *cli,
                                                  const struct fc_import_report *report);

/* Runs a spreadsheet import, prints its problems and its result, and returns the exit status. This
 * function sets the callbacks in `import`. It is defined in sheet_report.c. */
enum fc_exit fc_sheet_import_print(struct fc_cli *cli, struct fc_sheet_import import);

#endif
