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

/* Explains that more entries would be deleted than the limit allows. */
void fc_import_report_refusal(struct fc_cli *cli, const struct fc_import_report *report);

/* Prints the report, as JSON if requested. FC_EXIT_OK if everything was imported, FC_EXIT_PARTLY if
 * some entries failed or pages are missing, FC_EXIT_USAGE if nothing was imported. */
FC_MUST_USE enum fc_exit fc_import_report_print(struct fc_cli *cli,
                                                const struct fc_import_report *report);

/* Imports spreadsheets with callbacks that print, then prints the result and returns the exit
 * status. */
enum fc_exit fc_sheet_import_print(struct fc_cli *cli, struct fc_sheet_import import);

#endif
