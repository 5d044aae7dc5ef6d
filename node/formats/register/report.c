/* Reports problems with their place in a register's sheet. */
#include <stdarg.h>
#include <stdio.h>

#include "node/formats/register/internal.h"

enum { EXCERPT_BYTES = 120, MESSAGE_BYTES = 2048 };

struct location {
    const struct fc_workbook_row *row;    /* NULL for the whole file */
    const struct fc_cell *heading, *cell; /* either may be NULL */
};

static void deliver(const struct fc_register_sheet *sheet, struct location place,
                    enum fc_register_severity severity, const char *code, char *message)
{
    const struct fc_workbook *book = &sheet->book;
    char letters[FC_COLUMN_NAME_BYTES] = "", worksheet[EXCERPT_BYTES] = "";
    char heading[EXCERPT_BYTES] = "", value[EXCERPT_BYTES] = "";
    /* Either cell gives the column's letters. */
    const struct fc_cell *in_column = place.heading ? place.heading : place.cell;
    if (place.row)
        (void)snprintf(worksheet, sizeof worksheet, "%s",
                       fc_workbook_text(book, book->worksheets[place.row->worksheet].name));
    if (in_column)
        fc_table_column_name(in_column->column, letters);
    if (place.heading)
        (void)snprintf(heading, sizeof heading, "%s", fc_workbook_text(book, place.heading->text));
    if (place.cell)
        (void)snprintf(value, sizeof value, "%s", fc_workbook_text(book, place.cell->text));

    const struct fc_sheet_problem problem = {.code = code,
                                             .warning = severity != FC_REGISTER_ERROR,
                                             .note = severity == FC_REGISTER_NOTE,
                                             .worksheet = fc_sheet_printable(worksheet),
                                             .row = place.row ? place.row->number : book->error.row,
                                             .column = letters,
                                             .heading = fc_sheet_printable(heading),
                                             .value = fc_sheet_printable(value),
                                             .message = fc_sheet_printable(message),
                                             .published = ""};
    sheet->options.problem(sheet->options.ctx, &problem);
}

void fc_register_sheet_report(const struct fc_register_sheet *sheet, struct fc_register_place place,
                              enum fc_register_severity severity, const char *code,
                              const char *format, ...)
{
    char message[MESSAGE_BYTES];
    struct location found = {};
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);

    if (place.line) {
        place.line->failed |= severity == FC_REGISTER_ERROR;
        found.row = &sheet->book.rows[place.line->index];
        if (place.column < FC_REGISTER_COLUMNS)
            found.heading = place.line->layout->headings[place.column];
        if (found.heading)
            found.cell = fc_workbook_cell(&sheet->book, place.line->index, found.heading->column);
    }
    deliver(sheet, found, severity, code, message);
}

void fc_register_format_record(const struct fc_sheet_problem *problem,
                               char out[FC_SHEET_PLACE_BYTES])
{
    out[0] = '\0';
    if (problem->row > 1)
        (void)snprintf(out, FC_SHEET_PLACE_BYTES, "record %u%s%.80s", problem->row - 1,
                       problem->heading[0] ? ", " : "", problem->heading);
}

void fc_register_report_row(const struct fc_register_sheet *sheet, size_t row,
                            const struct fc_cell *cell, enum fc_register_severity severity,
                            const char *code, const char *format, ...)
{
    char message[MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    deliver(sheet, (struct location){&sheet->book.rows[row], nullptr, cell}, severity, code,
            message);
}
