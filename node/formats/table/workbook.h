/* Spreadsheet reader: CSV in its usual dialects and encodings, XLSX and ODS, as rows of non-empty
 * cells. */
#ifndef FC_NODE_FORMATS_TABLE_WORKBOOK_H
#define FC_NODE_FORMATS_TABLE_WORKBOOK_H

#include "node/formats/table/cells.h"

/* Detects a file's format and reads it into `book`, which the caller must free with
 * fc_workbook_finish even after a failure. Returns FC_E_FORMAT or FC_E_BOUND with the reason in
 * `book->error`, or FC_E_NOMEM. */
enum fc_err fc_workbook_read(struct fc_span bytes, const struct fc_workbook_options *options,
                             struct fc_workbook *book);

/* Whether a whole file is XLSX, ODS or the binary format of old versions of Excel. */
bool fc_workbook_detect(struct fc_span bytes);

/* Whether the path has the extension of a spreadsheet. */
bool fc_workbook_is_named(const char *path);

#endif
