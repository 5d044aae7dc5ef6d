/* `fedcat export` to a spreadsheet, and the empty template. Both print what is wrong. */
#ifndef FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_SHEET_H
#define FC_NODE_CMD_CATALOGUE_EXPORT_EXPORT_SHEET_H

#include "node/control/cli/client.h"
#include "node/formats/sheet/sheet.h"

/* By a name, "csv" or "xlsx", or by a path that ends in one. */
bool fc_export_sheet_format(const char *name, enum fc_sheet_format *format);
/* Writes the offers of one participant; NULL: of the node's operator. */
enum fc_exit fc_export_sheet(struct fc_cli *cli, struct fc_client *client, const char *participant,
                             enum fc_sheet_format format, const char *language, FILE *out);
/* "-" writes CSV to standard output. An existing file is never replaced. */
enum fc_exit fc_export_template(struct fc_cli *cli, const char *path, const char *language);

#endif
