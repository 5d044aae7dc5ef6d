/* A workbook in memory, as rows of non-empty cells, and the rules for a cell's text. A large one is
 * kept in file-backed memory (store/util/os/spill.h). */
#ifndef FC_NODE_FORMATS_TABLE_CELLS_H
#define FC_NODE_FORMATS_TABLE_CELLS_H

#include "store/util/bytes.h"
#include "store/util/formula_sign.h"
#include "store/util/os/spill.h"

enum {
    /* The limit on the size of an unpacked file, and also on the text of all cells together. */
    FC_WORKBOOK_BYTES_MAX = 512 * 1024 * 1024,
    FC_WORKBOOK_CELLS_MAX = 32 * 1024 * 1024,
    FC_WORKSHEETS_MAX = 256,
    FC_WORKSHEET_ROWS_MAX = 1048576,
    FC_WORKSHEET_COLUMNS_MAX = 16384,
    FC_CELL_BYTES_MAX = 1024 * 1024,
    /* Column headings are looked for in this many non-empty rows from the top. */
    FC_HEADING_ROWS = 100,
    FC_COLUMN_NAME_BYTES = 8,
};

enum fc_cell_kind {
    FC_CELL_TEXT,   /* also a date cell, in ISO 8601 */
    FC_CELL_NUMBER, /* a numeric XLSX or ODS cell: its number has a decimal point and no grouping */
    FC_CELL_ERROR,  /* "#REF!", or a formula without a result */
    /* Its number format leaves open what it means. Its text is the stored value, and must not be
     * imported: report fc_cell_problem instead. */
    FC_CELL_UNCLEAR,
};

struct fc_cell {
    /* Offsets for fc_workbook_text. The text is what the cell shows, such as "99.95%", but not
     * rounded. It is trimmed UTF-8 with LF line ends. `link` is the target of the cell's hyperlink,
     * or 0. */
    uint32_t text, link;
    uint16_t column;
    uint8_t kind;       /* an fc_cell_kind */
    bool has_unit : 1;  /* its number format shows text beside the number */
    bool is_hidden : 1; /* so is its column */
};

struct fc_workbook_row {
    uint32_t number;       /* as a spreadsheet shows it */
    uint32_t first, count; /* its range of the workbook's `cells`, sorted by column */
    uint16_t worksheet;
    uint16_t width; /* CSV only: the number of cells, including empty ones */
    bool is_total;  /* it sums up a table, and is not a record */
    bool is_hidden; /* by hand, by a filter, or by a height of zero */
};

struct fc_worksheet {
    uint32_t name;         /* offset for fc_workbook_text */
    uint32_t first, count; /* its range of the workbook's `rows` */
    bool hidden;
};

struct fc_workbook {
    struct fc_spill_text text; /* the pool of NUL-terminated strings */
    struct fc_cell *cells;
    struct fc_workbook_row *rows;
    size_t cell_count, cell_cap, row_count, row_cap;
    struct fc_worksheet worksheets[FC_WORKSHEETS_MAX];
    size_t worksheet_count;
    uint64_t cell_bytes; /* total length of all cells' text */
    bool is_csv;
    bool epoch_1904;              /* serial dates count from 1904 instead of 1900 */
    const char *guessed_encoding; /* the code page, if it was detected; else NULL */
    struct {                      /* why it could not be read */
        const char *code;
        uint32_t row;
        char message[240];
    } error;
};

/* Options for reading. If they are all zero, everything is detected. */
struct fc_workbook_options {
    const char *encoding; /* the encoding of a CSV file, or NULL to detect it */
    const char *language; /* the likely one, for detecting a code page */
    /* Recognises the column headings that the caller expects. They are the best evidence of a CSV
     * file's separator. */
    bool (*is_heading)(const char *text);
};

void fc_workbook_finish(struct fc_workbook *book);

/* Returns the string at an offset, or "" for offset 0. The workbook owns it. */
static inline const char *fc_workbook_text(const struct fc_workbook *book, uint32_t text)
{
    return text ? (const char *)book->text.bytes + text : "";
}

/* Whether a spreadsheet program would evaluate the text if its leading apostrophes were removed.
 * The readers remove one apostrophe from such text. */
static inline bool fc_cell_is_formula(const char *text)
{
    const char *rest = text + strspn(text, "'");
    return rest[0] == '#' || fc_formula_sign_begins(fc_span_str(rest));
}

/* Returns a cell, or NULL if it is empty. `row` is an index into `rows`. */
const struct fc_cell *fc_workbook_cell(const struct fc_workbook *book, size_t row, size_t column);

/* Returns the text of a cell without its unit, such as "12.5" for "$12.50/month". */
const char *fc_cell_number(const struct fc_workbook *book, const struct fc_cell *cell);

/* Returns the words that a number format shows beside the number, such as "CAD/month", or "". */
const char *fc_cell_unit(const struct fc_workbook *book, const struct fc_cell *cell);

/* Returns why a cell is FC_CELL_UNCLEAR, and the remedy. */
const char *fc_cell_problem(const struct fc_workbook *book, const struct fc_cell *cell);

/* Writes "A", "B"... "AA" and returns `out`. */
char *fc_table_column_name(size_t column, char out[FC_COLUMN_NAME_BYTES]);

/* Whether text is an error value such as "#NAME?", in any language. */
bool fc_cell_is_error(struct fc_span text);

/* Appends text as a cell would hold it: trimmed, with LF line ends and composed accents. */
void fc_cell_normalise(struct fc_span text, struct fc_buf *out);

enum { FC_SERIAL_DATE_BYTES = 40 };

/* Spreadsheets store a date as a "serial" number of days, whose fraction is the time of day. Writes
 * such a date in ISO 8601, without the time if that is midnight. Returns false if the date is out
 * of range. */
bool fc_table_format_serial_date(double serial, bool epoch_1904, char out[FC_SERIAL_DATE_BYTES]);

#endif
