/* A workbook in memory, as rows of non-empty cells, and the rules for a cell's text. A large one is
 * kept in file-backed memory (store/util/os/spill.h). */
#ifndef FC_NODE_FORMATS_TABLE_CELLS_H
#define FC_NODE_FORMATS_TABLE_CELLS_H

#include "store/util/bytes.h"
#include "store/util/os/spill.h"

enum {
    FC_WORKBOOK_BYTES_MAX = 512 * 1024 * 1024, /* unpacked; also the text of all cells together */
    FC_WORKBOOK_CELLS_MAX = 32 * 1024 * 1024,
    FC_WORKSHEETS_MAX = 256,
    FC_WORKSHEET_ROWS_MAX = 1048576,
    FC_WORKSHEET_COLUMNS_MAX = 16384,
    FC_CELL_BYTES_MAX = 1024 * 1024,
    FC_HEADING_ROWS = 100, /* non-empty rows in which the headings are looked for */
    FC_COLUMN_NAME_BYTES = 8,
};

enum fc_cell_kind {
    FC_CELL_TEXT,   /* also a date cell, in ISO 8601 */
    FC_CELL_NUMBER, /* of a workbook: its text has a decimal point and no grouping */
    FC_CELL_ERROR,  /* "#REF!", or a formula without a result */
};
struct fc_cell {
    uint32_t text, link; /* for fc_workbook_text; the text is trimmed UTF-8 with LF line ends */
    uint16_t column;
    uint8_t kind;
    uint8_t unit; /* in the workbook's `units` */
};
struct fc_workbook_row {
    uint32_t number;       /* as a spreadsheet shows it */
    uint32_t first, count; /* its cells, in order of column */
    uint16_t worksheet;
    uint16_t width; /* in a CSV file, its cells including the empty ones; else 0 */
    bool is_total;  /* it sums up a table, and is not a record */
};
struct fc_worksheet {
    uint32_t name;
    uint32_t first, count; /* its rows */
    bool hidden;
};
struct fc_workbook {
    struct fc_spill_text text;
    struct fc_cell *cells;
    struct fc_workbook_row *rows;
    size_t cell_count, cell_cap, row_count, row_cap;
    struct fc_worksheet worksheets[FC_WORKSHEETS_MAX];
    size_t worksheet_count;
    /* Texts that number formats show beside a number, such as "€" or "MB". The first is none. */
    uint32_t units[UINT8_MAX + 1];
    uint64_t cell_bytes;
    bool is_csv;
    bool epoch_1904;
    const char *guessed_encoding; /* the code page, if it was detected; else NULL */
    struct {                      /* why it could not be read */
        const char *code;
        uint32_t row;
        char message[240];
    } error;
};

struct fc_workbook_options { /* all zero: detect everything */
    const char *encoding;
    const char *language; /* the likely one, for detecting a code page */
    /* Recognises the caller's headings, which show the separator of a CSV file best. */
    bool (*is_heading)(const char *text);
};

void fc_workbook_finish(struct fc_workbook *book);

static inline const char *fc_workbook_text(const struct fc_workbook *book, uint32_t text)
{
    return text ? (const char *)book->text.bytes + text : "";
}
/* Whether text would be evaluated without the apostrophes that it may start with. Readers remove
 * one apostrophe from such text. */
static inline bool fc_cell_is_formula(const char *text)
{
    const char first = text[strspn(text, "'")];
    return first && strchr("=+-@#", first);
}
/* NULL: the cell is empty. */
const struct fc_cell *fc_workbook_cell(const struct fc_workbook *book, size_t row, size_t column);
/* Writes "A", "B"... "AA" and returns `out`. */
char *fc_column_name(size_t column, char out[FC_COLUMN_NAME_BYTES]);
/* Whether text is an error value such as "#NAME?", in any language. */
bool fc_cell_is_error(struct fc_span text);
/* Appends text as a cell would hold it: trimmed, with LF line ends and composed accents. */
void fc_cell_normalise(struct fc_span text, struct fc_buf *out);

enum { FC_SERIAL_DATE_BYTES = 40 };
/* Writes a spreadsheet's day number in ISO 8601. False: it is not a date. */
bool fc_serial_date(double serial, bool epoch_1904, char out[FC_SERIAL_DATE_BYTES]);

#endif
