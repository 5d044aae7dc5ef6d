/* The sheet of a register (CSV, XLSX, ODS): one row for each certificate. The reader checks every
 * cell, but leaves holders and offers as they are written. */
#ifndef FC_NODE_FORMATS_REGISTER_REGISTER_SHEET_H
#define FC_NODE_FORMATS_REGISTER_REGISTER_SHEET_H

#include "node/formats/sheet/model.h"
#include "node/formats/sheet/sheet.h"
#include "node/formats/table/writer.h"
#include "store/derived/offers/register_row.h"

enum fc_register_column {
    FC_REGISTER_HOLDER,
    FC_REGISTER_SCHEME,
    FC_REGISTER_STATUS,
    FC_REGISTER_SERVICE,
    FC_REGISTER_OFFERS,
    FC_REGISTER_VALID_FROM,
    FC_REGISTER_VALID_UNTIL,
    FC_REGISTER_SCOPE,
    FC_REGISTER_NUMBER,
    FC_REGISTER_URL,
    FC_REGISTER_COLUMNS /* also: no column, or the whole row */
};

struct fc_register_layout {                              /* of a worksheet */
    size_t heading_row;                                  /* in the workbook's rows */
    const struct fc_cell *headings[FC_REGISTER_COLUMNS]; /* NULL: it has no such column */
    enum fc_sheet_dates dates;
};

struct fc_register_line {
    const struct fc_register_layout *layout;
    size_t index; /* in the workbook's rows */
    uint32_t number;
    const char *worksheet;            /* "" in a CSV file */
    const char *holder;               /* NULL only if it has failed */
    struct fc_register_row row;       /* without its key and its holder */
    struct fc_register_offer *offers; /* those of `row`, without hashes; a key may be repeated */
    bool failed;                      /* an error was reported, and `row` may be incomplete */
};

struct fc_register_sheet_options {
    const struct fc_code *scheme; /* of all rows; NULL: each names its own */
    const char *encoding;         /* of a CSV file; NULL: detect it */
    enum fc_sheet_dates dates;
    void *ctx;
    void (*problem)(void *ctx, const struct fc_sheet_problem *problem);
};

struct fc_register_sheet { /* owns all texts of its lines */
    struct fc_register_sheet_options options;
    struct fc_workbook book;
    struct fc_sheet_model memory;
    struct fc_register_line *lines;
    size_t line_count;
};

/* A bad cell fails only its line. FC_E_FORMAT and FC_E_BOUND: the file was refused, and a problem
 * says why. FC_E_NOMEM. Finish the sheet in any case. */
FC_MUST_USE enum fc_err fc_register_sheet_read(struct fc_register_sheet *sheet,
                                               struct fc_span bytes,
                                               const struct fc_register_sheet_options *options);
void fc_register_sheet_finish(struct fc_register_sheet *sheet);

enum fc_register_severity { FC_REGISTER_ERROR, FC_REGISTER_WARNING, FC_REGISTER_NOTE };
struct fc_register_place {
    struct fc_register_line *line; /* NULL: the whole file */
    enum fc_register_column column;
};
/* Passes a problem to the options' callback. An error fails the line. */
void fc_register_sheet_report(const struct fc_register_sheet *sheet, struct fc_register_place place,
                              enum fc_register_severity severity, const char *code,
                              const char *format, ...) __attribute__((format(printf, 5, 6)));

/* Whether a sheet for the scheme `wanted` is also for `scheme`: any of its editions or levels. */
bool fc_register_sheet_covers(const struct fc_code *wanted, const struct fc_code *scheme);

/* These write a sheet that is read back unchanged. `holder` is the text of that cell. FC_E_NOMEM.
 */
void fc_register_sheet_write_headings(struct fc_table_writer *writer);
FC_MUST_USE enum fc_err fc_register_sheet_write_row(struct fc_table_writer *writer,
                                                    const struct fc_register_row *row,
                                                    const char *holder);

#endif
