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
    enum fc_hazard hazard;     /* or 0 */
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

/* Passes a report to the caller's callback or, if `key` is not NULL, to its findings. `cell` is
 * NULL if it is about the whole file; the row is then the one at which parsing failed, if any. */
static void deliver(struct fc_sheet_reading *reading, const struct report *report,
                    const struct fc_sheet_cell *cell, const char *key)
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
    const struct fc_hazard_finding finding = {report->hazard, key, problem};
    if (key && fc_hazard_findings_add(reading->options->findings, &finding) != FC_OK)
        reading->model.err = FC_E_NOMEM;
    if (!key && reading->sink->problem)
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

static void pass_on(struct fc_sheet_reading *reading, const struct report *report, bool has_cell)
{
    /* `next_rows` is NULL while the headings are being read. Warnings from that step occur only
     * once, and need no merging. Warnings about skipped offers are not merged either, so that each
     * offer is named. */
    const bool may_repeat =
        report->warning && has_cell && reading->next_rows && strcmp(report->code, "outdated") != 0;
    if (!may_repeat || !defer_warning(reading, report))
        deliver(reading, report, has_cell ? &report->cell : nullptr, nullptr);
}

static bool is_of_price(enum fc_sheet_field_id field)
{
    return (field >= FC_COL_PRICE && field <= FC_COL_PLANS) || field == FC_COL_MIN_TERM;
}

static bool is_price_column(const struct fc_sheet_column *column)
{
    return column->price_part != FC_PRICE_PART_NONE ||
           (column->is_imported && is_of_price(column->meaning.field));
}

static bool is_unread_value(const struct report *report)
{
    const struct fc_sheet_column *column = report->cell.column;
    return report->warning && column && strcmp(report->code, "unclear_value") == 0 &&
           (is_price_column(column) ||
            (column->is_imported && column->meaning.field == FC_COL_ATTRIBUTE));
}

__attribute__((format(printf, 4, 0))) static void add_report(struct fc_sheet_reading *reading,
                                                             struct report *report,
                                                             const struct fc_sheet_cell *cell,
                                                             const char *format, va_list arguments)
{
    if (!report->warning)
        reading->failed = true;
    if (reading->silent)
        return;
    reading->problem_count++;
    report->format = format;
    (void)vsnprintf(report->message, sizeof report->message, format, arguments);
    fc_sheet_printable(report->message);
    if (cell) {
        report->cell = *cell;
        report->last_row = cell->row;
        excerpt(cell->text, report->value);
        excerpt(cell->published, report->published);
    }
    if (is_unread_value(report))
        report->hazard = FC_HAZARD_UNREAD;
    if (report->hazard)
        fc_buf_append(&reading->hazards, report, sizeof *report);
    else
        pass_on(reading, report, cell != nullptr);
}

void fc_sheet_report(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                     const char *code, bool warning, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    add_report(reading, &(struct report){.code = code, .warning = warning}, cell, format,
               arguments);
    va_end(arguments);
}

/* -- hazards ----------------------------------------------------------------------------------- */

void fc_sheet_report_hazard(struct fc_sheet_reading *reading, const struct fc_sheet_cell *cell,
                            enum fc_hazard hazard, const char *code, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    add_report(reading, &(struct report){.code = code, .warning = true, .hazard = hazard}, cell,
               format, arguments);
    va_end(arguments);
}

static bool is_changed(const struct fc_sheet_reading *reading, const char *heading)
{
    for (size_t i = 0; i < reading->change_count; i++)
        if (strcmp(reading->changes[i], heading) == 0)
            return true;
    return false;
}

/* Whether the report's cell, or its row if it has no column, adds something to the entry. The
 * columns of a price count as one. */
static bool concerns_change(const struct fc_sheet_reading *reading, const struct report *report)
{
    const struct fc_sheet_column *column = report->cell.column;
    if (reading->is_new || reading->change_count == 0 || !column)
        return reading->is_new || reading->change_count > 0;
    for (size_t i = 0; i < reading->slot_count; i++) {
        const bool is_its_slot = is_price_column(column) ? is_of_price(reading->slots[i].field)
                                                         : column->is_imported && i == column->slot;
        if (is_its_slot && is_changed(reading, reading->slots[i].heading))
            return true;
    }
    return fc_span_contains(fc_buf_span(&reading->document), report->value) &&
           !fc_span_contains(fc_buf_span(&reading->current), report->value);
}

/* One reason is enough for what an offer would expose. */
static void flush_hazard(struct fc_sheet_reading *reading, struct report *report, const char *key,
                         fc_hazards *exposures)
{
    const bool exposes = report->hazard & (FC_HAZARD_EXPOSES | FC_HAZARD_HIDDEN);
    const bool counts = !reading->failed && !reading->skipped && !(*exposures & report->hazard) &&
                        (report->hazard == FC_HAZARD_EXPOSES ||
                         report->hazard == FC_HAZARD_CONFLICT || concerns_change(reading, report));
    if (counts && exposes)
        *exposures |= report->hazard;
    if (counts && reading->options->findings) {
        deliver(reading, report, &report->cell, key);
    } else if (counts && exposes && !reading->options->audience_stated) {
        report->warning = false;
        reading->failed = true;
        pass_on(reading, report, true);
    } else if (counts || report->hazard == FC_HAZARD_UNREAD) {
        pass_on(reading, report, true);
    }
}

enum fc_err fc_sheet_flush_hazards(struct fc_sheet_reading *reading, const char *key)
{
    struct report *reports = (struct report *)(void *)reading->hazards.data;
    fc_hazards exposures = 0;
    const enum fc_err err = fc_buf_check(&reading->hazards);
    for (size_t i = 0; i < reading->hazards.len / sizeof *reports; i++)
        flush_hazard(reading, &reports[i], key, &exposures);
    fc_buf_clear(&reading->hazards);
    return err == FC_OK ? reading->model.err : err;
}

void fc_sheet_flush_warnings(struct fc_sheet_reading *reading)
{
    const struct report *deferred = (const struct report *)(void *)reading->warnings.data;
    for (size_t i = 0; i < reading->warnings.len / sizeof *deferred; i++)
        deliver(reading, &deferred[i], &deferred[i].cell, nullptr);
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
