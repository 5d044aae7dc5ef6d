/* Writes a table of text as CSV or XLSX, so that a spreadsheet never evaluates a cell and
 * fc_workbook_read returns the same text. */
#ifndef FC_NODE_FORMATS_TABLE_WRITER_H
#define FC_NODE_FORMATS_TABLE_WRITER_H

#include "store/util/bytes.h"

struct fc_table_writer { /* set `separator` for CSV; the rest starts as zero */
    char separator;      /* 0: XLSX */
    struct fc_buf body, columns;
    size_t rows;
};
/* Describes the next column of a workbook. What is typed into a `text` column stays text. */
void fc_table_writer_column(struct fc_table_writer *writer, unsigned width, bool text);
/* The first row has the headings. A cell is UTF-8, or NULL. */
void fc_table_writer_row(struct fc_table_writer *writer, const char *const *cells, size_t count);
/* Appends the file and frees the writer's memory. FC_E_BOUND: too many rows or columns; FC_E_NOMEM.
 */
FC_MUST_USE enum fc_err fc_table_writer_end(struct fc_table_writer *writer, size_t columns,
                                            struct fc_buf *out);

#endif
