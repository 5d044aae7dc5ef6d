/* Writes a table of text as CSV or XLSX, so that a spreadsheet never evaluates a cell and
 * fc_workbook_read returns the same text. */
#ifndef FC_NODE_FORMATS_TABLE_WRITER_H
#define FC_NODE_FORMATS_TABLE_WRITER_H

#include "store/util/bytes.h"

/* Start with a zeroed writer, and set `separator` for CSV. */
struct fc_table_writer {
    char separator;        /* 0 for XLSX */
    struct fc_buf body;    /* the CSV text, or the worksheet's XML */
    struct fc_buf columns; /* two bytes for each: its width and its style */
    size_t rows;           /* the number of rows written so far */
};

/* Describes the next XLSX column; call it before the first row. With `is_text`, whatever is typed
 * into the column stays text. */
void fc_table_writer_column(struct fc_table_writer *writer, unsigned width, bool is_text);

/* Appends a row. The first row holds the headings. Each cell is UTF-8, or NULL if it is empty. */
void fc_table_writer_row(struct fc_table_writer *writer, const char *const *cells, size_t count);

/* Appends the file to `out` and frees the writer's memory. `columns` is the number of columns in
 * the table. Returns FC_E_BOUND if there are too many rows or columns, or FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_table_writer_end(struct fc_table_writer *writer, size_t columns,
                                            struct fc_buf *out);

#endif
