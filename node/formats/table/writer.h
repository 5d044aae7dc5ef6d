/* Writes a table of text as CSV or XLSX, so that a spreadsheet never evaluates a cell and
 * fc_workbook_read returns the same text, or in a column of numbers the same number. */
#ifndef FC_NODE_FORMATS_TABLE_WRITER_H
#define FC_NODE_FORMATS_TABLE_WRITER_H

#include "store/util/bytes.h"

/* An XLSX column. */
struct fc_table_column {
    uint8_t width;
    bool is_text;     /* whatever is typed into it stays text */
    bool has_numbers; /* its cells are written as numbers where fc_table_is_number allows */
    bool is_hidden;
};

/* Start with a zeroed writer, and set `separator` for CSV. */
struct fc_table_writer {
    char separator;        /* 0 for XLSX */
    struct fc_buf body;    /* the CSV text, or the worksheet's XML */
    struct fc_buf columns; /* an array of struct fc_table_column */
    size_t rows;           /* the number of rows written so far */
};

/* Describes the next XLSX column; call it before the first row. */
void fc_table_writer_column(struct fc_table_writer *writer, struct fc_table_column column);

/* Whether the text is a plain decimal, such as 12.50, whose value a spreadsheet program keeps. */
bool fc_table_is_number(const char *text);

/* Appends a row. The first row holds the headings. Each cell is UTF-8, or NULL if it is empty. */
void fc_table_writer_row(struct fc_table_writer *writer, const char *const *cells, size_t count);

/* Appends the file to `out` and frees the writer's memory. `columns` is the number of columns in
 * the table. Returns FC_E_BOUND if there are too many rows or columns, or FC_E_NOMEM. */
enum fc_err fc_table_writer_end(struct fc_table_writer *writer, size_t columns, struct fc_buf *out);

#endif
