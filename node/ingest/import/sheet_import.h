/* Imports spreadsheets into a feed, and reports what changed. */
#ifndef FC_NODE_INGEST_IMPORT_SHEET_IMPORT_H
#define FC_NODE_INGEST_IMPORT_SHEET_IMPORT_H

#include "node/formats/sheet/sheet.h"
#include "node/ingest/import/import.h"

struct fc_sheet_file {
    const char *path;
    struct fc_span bytes;
};
/* Uses the publisher, prefix, dry run and deletion limit of `plan`. Entries that a sheet created
 * and these files lack are deleted only if a limit is given and no offer failed. With `strict`, any
 * problem refuses all files. Prints the report and returns the exit status. */
enum fc_exit fc_sheet_import(const struct fc_harvest *plan, struct fc_sheet_options options,
                             bool strict, const struct fc_sheet_file *files, size_t count);

#endif
