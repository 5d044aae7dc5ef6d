/* CSV reader (RFC 4180 and spreadsheet dialects): semicolons, commas or tabs; UTF-8 with or without
 * a BOM, UTF-16 or Windows-1252; quoted cells with line breaks. */
#ifndef FC_NODE_FORMATS_INPUT_TABLE_H
#define FC_NODE_FORMATS_INPUT_TABLE_H

#include "store/base/bytes.h"

enum { FC_TABLE_BYTES_MAX = 16 * 1024 * 1024, FC_TABLE_FAULT_BYTES = 200 };

struct fc_table_row {
    size_t number; /* row number in the spreadsheet */
    size_t first, count;
};
struct fc_table {
    struct fc_buf text;
    char **cells; /* of all rows, in order; trimmed */
    size_t cell_count;
    struct fc_table_row *rows; /* non-empty rows */
    size_t row_count;
};
/* `fault` receives the error and its position. FC_E_FORMAT, FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_table_read(struct fc_span bytes, struct fc_table *out,
                                      char fault[FC_TABLE_FAULT_BYTES]);
void fc_table_finish(struct fc_table *table);
/* A cell of a row; "" past the end of the row. */
const char *fc_table_cell(const struct fc_table *table, size_t row, size_t column);
/* A spreadsheet column name: "A", "B"... "AA". */
enum { FC_TABLE_COLUMN_BYTES = 16 };
char *fc_table_column(size_t column, char out[FC_TABLE_COLUMN_BYTES]);

#endif
