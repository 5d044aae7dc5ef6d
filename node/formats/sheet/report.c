/* Reports problems with their place in the sheet. Errors go to the sink at once. Warnings that may
 * recur in many rows are deferred and merged. */
#include <stdarg.h>

#include "node/formats/sheet/reading.h"
#include "store/util/text.h"

enum {
    VALUE_BYTES = 120,
    MESSAGE_BYTES = 512,
    /* For each kind of warning and each column, this many values get their own warning. One more
     * warning stands for the rest. */
    VALUES_NAMED = 10,
    DEFERRED_MAX = 1000,
};

struct report {
    const char *code, *format; /* the format's address identifies the kind of problem */
    bool warning;
    struct fc_sheet_cell cell; /* only for the place; its strings may no longer be valid */
    size_t last_row;
    uint32_t more_rows; /* further rows that were merged into this warning */
    bool other_values;  /* some of those rows had a different message */
    /* Excerpts of the cell's text and of the published value that it is compared with, and the
     * formatted message. */
    char value[VALUE_BYTES], published[VALUE_BYTES], message[MESSAGE_BYTES];
};

static size_t utf8_sequence_length(uint8_t first)
{
    if (first < 0xc0)
        return 1;
    if (first < 0xe0)
        return 2;
    return first < 0xf0 ? 3 : 4;
}

/* This also replaces invalid UTF-8, since a truncated message may end within a character. */
const char *fc_sheet_printable(char *text)
{
    for (size_t at = 0, len; text[at]; at += len) {
        uint8_t first = (uint8_t)text[at];
        len = strnlen(text + at, utf8_sequence_length(first));
        if (!fc_text_valid(fc_span(text + at, len), 1, len)) {
            text[at] = first < 0x80 ? ' ' : '.';
            len = 1;
        }
    }
    return text;
}

static const char *excerpt(const char *text, char out[VALUE_BYTES])
{
    struct fc_span full_text = fc_span_str(text ? text : "");
    size_t len = fc_utf8_fit(full_text, VALUE_BYTES - 1);
    memcpy(out, full_text.data, len);
    out[len] = '\0';
    return fc_sheet_printable(out);
}

/* Passes a report to the caller's callback. `cell` is NULL if it is about the whole file; the row
 * is then the one at which parsing failed, if any. */
static void deliver(struct fc_sheet_reading *reading, const struct report *report,
                    const struct fc_sheet_cell *cell)
{
    const struct fc_workbook *book = &reading->book;
    char message[MESSAGE_BYTES + 96], letters[FC_COLUMN_NAME_BYTES] = "";
    char heading[VALUE_BYTES] = "", worksheet[VALUE_BYTES] = "";
    struct fc_sheet_problem problem = {.code = report->code,
                                       .warning = report->warning,
                                       .worksheet = worksheet,
                                       .row = book->error.row,
                                       .column = letters,
                                       .heading = heading,
                                       .value = report->value,
                                       .message = report->message,
                                       .published = report->published,
                                       .more_rows = report->more_rows,
                                       .note = strcmp(report->code, "skipped_row") == 0 ||
                                               strcmp(report->code, "site_column") == 0};

    if (report->more_rows > 0) {
        (void)snprintf(message, sizeof message, "%s (%u rows%s, the last is row %u)",
                       report->message, report->more_rows + 1,
                       report->other_values ? " with this or other values" : "",
                       book->rows[report->last_row].number);
        problem.message = message;
    }

    if (cell) {
        const struct fc_workbook_row *row = &book->rows[cell->row];
        const enum fc_sheet_field_id field =
            cell->column ? cell->column->meaning.field : cell->field;
        problem.row = row->number;
        /* A problem that concerns no field leaves `field` at 0, which is FC_COL_ID. No property is
         * given then. */
        problem.property = field == FC_COL_ID ? nullptr : fc_sheet_fields[field].property.iri;
        excerpt(fc_workbook_text(book, book->worksheets[row->worksheet].name), worksheet);
    }
    if (cell && cell->column) {
        fc_table_column_name(
            (size_t)(cell->column - fc_sheet_layout_of(reading, cell->row)->columns), letters);
        excerpt(cell->column->heading, heading);
    }
    if (reading->sink->problem)
        reading->sink->problem(reading->sink->ctx, &problem);
}

/* Stores a warning in `reading->warnings`, which is an array of struct report, or merges it into an
 * earlier one. Returns false if it cannot be stored and must be delivered now. */
static bool defer_warning(struct fc_sheet_reading *reading, const struct report *report)
{
    const struct fc_workbook_row *rows = reading->book.rows;
    struct report *deferred = (struct report *)(void *)reading->warnings.data;
    size_t count = reading->warnings.len / sizeof *deferred, other_messages = 0,
           row = report->cell.row;
    /* Among the warnings of this kind and column, merge into the one with the same message. After
     * VALUES_NAMED different messages, the next stored warning takes all the rest. */
    for (size_t i = 0; i < count; i++) {
        if (deferred[i].format != report->format ||
            deferred[i].cell.column != report->cell.column ||
            rows[deferred[i].cell.row].worksheet != rows[row].worksheet)
            continue;
        bool same = strcmp(deferred[i].message, report->message) == 0;
        if (!same && other_messages < VALUES_NAMED) {
            other_messages++;
            continue;
        }
        if (!same)
            deferred[i].other_values = true;
        if (deferred[i].last_row != row)
            deferred[i].more_rows++;
        deferred[i].last_row = row;
        return true;
    }
    if (count < DEFERRED_MAX)
        fc_buf_append(&reading->warnings, report, sizeof *report);
    return count < DEFERRED_MAX && !reading->warnings.failed;
}

void fc_sheet_report(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                     const char *code, bool warning, const char *format, ...)
{
    struct report report = {.code = code, .format = format, .warning = warning};
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(report.message, sizeof report.message, format, arguments);
    va_end(arguments);
    fc_sheet_printable(report.message);
    if (cell) {
        report.cell = *cell;
        report.last_row = cell->row;
        excerpt(cell->text, report.value);
        excerpt(cell->published, report.published);
    }
    if (!warning)
        reading->failed = true;
    if (reading->silent)
        return;
    reading->problem_count++;

    /* `next_rows` is NULL while the headings are being read. Warnings from that step occur only
     * once, and need no merging. Warnings about replaced or skipped offers are not merged either,
     * so that each offer is named. */
    const bool may_repeat = warning && cell && reading->next_rows &&
                            strcmp(code, "title_replaced") != 0 && strcmp(code, "outdated") != 0;
    if (!may_repeat || !defer_warning(reading, &report))
        deliver(reading, &report, cell);
}

void fc_sheet_flush_warnings(struct fc_sheet_reading *reading)
{
    const struct report *deferred = (const struct report *)(void *)reading->warnings.data;
    for (size_t i = 0; i < reading->warnings.len / sizeof *deferred; i++)
        deliver(reading, &deferred[i], &deferred[i].cell);
    fc_buf_finish(&reading->warnings);
}

char *fc_sheet_format_location(const struct fc_sheet_problem *problem,
                               char out[FC_SHEET_PLACE_BYTES])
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
