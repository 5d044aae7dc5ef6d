/* `fedcat export` to a spreadsheet, and the empty template. The functions print their errors. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_SHEET_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_SHEET_H

#include "node/control/cli/client.h"
#include "node/formats/sheet/sheet.h"

/* Finds the format from its name, "csv" or "xlsx", or from a path's extension. Returns false if it
 * is neither. */
bool fc_export_sheet_format(const char *name, enum fc_sheet_format *format);

/* Writes the offers of `participant`, or of the node's operator if that is NULL. */
enum fc_exit fc_export_sheet(struct fc_cli *cli, struct fc_client *client, const char *participant,
                             enum fc_sheet_format format, const char *language, FILE *out);

/* Writes an empty template. The path "-" means CSV on standard output. An existing file is never
 * replaced. */
enum fc_exit fc_export_template(struct fc_cli *cli, const char *path, const char *language);

#endif
