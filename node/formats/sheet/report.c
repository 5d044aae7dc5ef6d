/* Problems with their place in the sheet. */
#include <stdarg.h>

#include "node/formats/sheet/reading.h"
#include "store/base/text.h"

enum { VALUE_BYTES = 120 };

/* Makes text safe for one line of a terminal. Formatting may have cut a character in two. */
static const char *tidy(char *text)
{
    for (size_t at = 0, len; text[at]; at += len) {
        uint8_t first = (uint8_t)text[at];
        len = strnlen(text + at, first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4);
        if (!fc_text_valid(fc_span(text + at, len), 1, len)) {
            text[at] = first < 0x80 ? ' ' : '.';
            len = 1;
        }
    }
    return text;
}

static const char *excerpt(const char *text, char out[VALUE_BYTES])
{
    struct fc_span whole = fc_span_str(text ? text : "");
    size_t len = fc_utf8_fit(whole, VALUE_BYTES - 1);
    memcpy(out, whole.data, len);
    out[len] = '\0';
    return tidy(out);
}

void fc_sheet_report(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                     const char *code, bool warning, const char *format, ...)
{
    const struct fc_workbook *book = &reading->book;
    char message[512], letters[FC_COLUMN_NAME_BYTES] = "";
    char heading[VALUE_BYTES] = "", value[VALUE_BYTES] = "", worksheet[VALUE_BYTES] = "";
    struct fc_sheet_problem problem = {code,    warning, worksheet, book->error.row,
                                       letters, heading, value,     message};
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    tidy(message);
    if (cell) {
        const struct fc_workbook_row *row = &book->rows[cell->row];
        problem.row = row->number;
        excerpt(fc_workbook_text(book, book->worksheets[row->worksheet].name), worksheet);
        excerpt(cell->text, value);
    }
    if (cell && cell->column) {
        fc_column_name((size_t)(cell->column - fc_sheet_layout_of(reading, cell->row)->columns),
                       letters);
        excerpt(cell->column->heading, heading);
    }
    reading->failed = reading->failed || !warning;
    if (reading->sink->problem)
        reading->sink->problem(reading->sink->ctx, &problem);
}

char *fc_sheet_place(const struct fc_sheet_problem *problem, char out[FC_SHEET_PLACE_BYTES])
{
    char worksheet[VALUE_BYTES + 16] = "", column[VALUE_BYTES + 32] = "", name[VALUE_BYTES];
    if (problem->worksheet[0])
        (void)snprintf(worksheet, sizeof worksheet, "worksheet \"%s\", ",
                       excerpt(problem->worksheet, name));
    if (problem->column[0])
        (void)snprintf(column, sizeof column,
                       problem->heading[0] ? ", column %s (%s)" : ", column %s%s", problem->column,
                       problem->heading);
    out[0] = '\0';
    if (problem->row > 0)
        (void)snprintf(out, FC_SHEET_PLACE_BYTES, "%srow %u%s", worksheet, problem->row, column);
    return out;
}
