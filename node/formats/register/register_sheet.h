/* Reads and writes a register as a spreadsheet (CSV, XLSX or ODS). A register is an issuer's list
 * of the certificates that it has awarded, one in each row. A certificate's holder is the certified
 * participant, and its scheme is a standard such as ISO 27001. The reader validates every cell, but
 * does not look up holders and offers in the catalogue. */
#ifndef FC_NODE_FORMATS_REGISTER_REGISTER_SHEET_H
#define FC_NODE_FORMATS_REGISTER_REGISTER_SHEET_H

#include "node/formats/sheet/model.h"
#include "node/formats/sheet/sheet.h"
#include "node/formats/table/writer.h"
#include "store/derived/offers/issuers/register_row.h"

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
    FC_REGISTER_COMPANY_NUMBER,
    FC_REGISTER_WEBSITE,
    FC_REGISTER_COLUMNS /* also means an unknown column, or the whole row */
};

/* The columns of a worksheet. */
struct fc_register_layout {
    size_t heading_row;                                  /* an index into the workbook's rows */
    const struct fc_cell *headings[FC_REGISTER_COLUMNS]; /* NULL where a column is absent */
    enum fc_sheet_dates dates; /* whether the day or the month comes first */
};

/* A row of the sheet, and the certificate that was read from it. */
struct fc_register_line {
    const struct fc_register_layout *layout;
    size_t index;               /* an index into the workbook's rows */
    uint32_t number;            /* the row number that a spreadsheet shows */
    const char *worksheet;      /* "" in a CSV file */
    const char *holder;         /* NULL only if the line has failed */
    struct fc_register_row row; /* the certificate; its key and holder are not set */
    /* A writable pointer to the array `row.offers`. Only the offers' keys are set, and a key may be
     * repeated. */
    struct fc_register_offer *offers;
    bool failed; /* an error was reported, and `row` may be incomplete */
};

struct fc_register_sheet_options {
    const struct fc_code *scheme; /* of all rows, or NULL if each names its own */
    const char *encoding;         /* of a CSV file, or NULL to detect it */
    enum fc_sheet_dates dates;
    /* A mapping has made the sheet, with record N in row N + 1. An unknown heading is then an
     * error. */
    bool is_mapped;
    void *ctx;
    void (*problem)(void *ctx, const struct fc_sheet_problem *problem);
};

/* A sheet that has been read. It owns its lines and all their strings. */
struct fc_register_sheet {
    struct fc_register_sheet_options options;
    struct fc_workbook book;
    struct fc_sheet_model memory; /* used only as an allocator */
    struct fc_register_line *lines;
    size_t line_count;
};

/* Reads a file into `sheet`, which must be finished even after a failure. A bad cell fails only its
 * own line. FC_E_FORMAT or FC_E_BOUND means that the file was refused, and a problem says why. May
 * also return FC_E_NOMEM. */
enum fc_err fc_register_sheet_read(struct fc_register_sheet *sheet, struct fc_span bytes,
                                   const struct fc_register_sheet_options *options);
void fc_register_sheet_finish(struct fc_register_sheet *sheet);

enum fc_register_severity { FC_REGISTER_ERROR, FC_REGISTER_WARNING, FC_REGISTER_NOTE };

/* The cell, row or file that a problem is about. */
struct fc_register_place {
    struct fc_register_line *line; /* NULL for the whole file */
    enum fc_register_column column;
};

/* Passes a problem to the options' callback. An error fails the line. */
void fc_register_sheet_report(const struct fc_register_sheet *sheet, struct fc_register_place place,
                              enum fc_register_severity severity, const char *code,
                              const char *format, ...) __attribute__((format(printf, 5, 6)));

/* Writes where a problem of a mapped sheet is, as in "record 12, Scheme". */
void fc_register_format_record(const struct fc_sheet_problem *problem,
                               char out[FC_SHEET_PLACE_BYTES]);

/* Whether `scheme` is an edition or a level of `wanted`, so that a sheet for `wanted` may list
 * it. */
bool fc_register_sheet_covers(const struct fc_code *wanted, const struct fc_code *scheme);

/* Starts a sheet that fc_register_sheet_read reads back unchanged. */
void fc_register_sheet_write_headings(struct fc_table_writer *writer);

/* Appends a row, with `holder` as the text of the holder's cell. Fails only with FC_E_NOMEM. */
enum fc_err fc_register_sheet_write_row(struct fc_table_writer *writer,
                                        const struct fc_register_row *row, const char *holder);

#endif
