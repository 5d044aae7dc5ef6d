#include "node/formats/table/cells.h"

#include <math.h>

#include "store/util/date.h"
#include "store/util/sorted.h"
#include "store/util/text/words.h"

void fc_workbook_finish(struct fc_workbook *book)
{
    fc_spill_text_finish(&book->text);
    fc_spill_free(book->cells, book->cell_cap * sizeof *book->cells);
    fc_spill_free(book->rows, book->row_cap * sizeof *book->rows);
    *book = (struct fc_workbook){};
}

const struct fc_cell *fc_workbook_cell(const struct fc_workbook *book, size_t row, size_t column)
{
    const struct fc_cell *cells = book->cells + book->rows[row].first;
    size_t count = book->rows[row].count;
    size_t at = fc_lower_bound(i, count, cells[i].column < column);
    return at < count && cells[at].column == column ? &cells[at] : nullptr;
}

/* In the pool, a cell's text is followed by its number and its unit, or by its problem. */
static const char *next_string(const char *text)
{
    return text + strlen(text) + 1;
}

const char *fc_cell_number(const struct fc_workbook *book, const struct fc_cell *cell)
{
    const char *text = fc_workbook_text(book, cell->text);
    return cell->has_unit ? next_string(text) : text;
}

const char *fc_cell_unit(const struct fc_workbook *book, const struct fc_cell *cell)
{
    return cell->has_unit ? next_string(fc_cell_number(book, cell)) : "";
}

const char *fc_cell_problem(const struct fc_workbook *book, const struct fc_cell *cell)
{
    return next_string(fc_workbook_text(book, cell->text));
}

char *fc_table_column_name(size_t column, char out[FC_COLUMN_NAME_BYTES])
{
    char reversed[FC_COLUMN_NAME_BYTES];
    size_t len = 0;
    /* Column names are numbers in base 26 without a zero (A is 1, Z is 26), hence each `- 1`. */
    for (size_t left = column + 1; left > 0 && len < sizeof reversed - 1; left = (left - 1) / 26)
        reversed[len++] = (char)('A' + (left - 1) % 26);
    for (size_t i = 0; i < len; i++)
        out[i] = reversed[len - 1 - i];
    out[len] = '\0';
    return out;
}

/* Spreadsheet programs translate their error values, but nearly all look like "#NAME?", "#¡REF!" or
 * "#DZIEL/0!". The exceptions are mostly words for "not available". */
bool fc_cell_is_error(struct fc_span text)
{
    static const char exceptions[] = "#N/A #NV #N/D #N/B #I/T #N/V #ND #Н/Д #Δ/Υ #ΟΝΟΜΑ; #HIÁNYZIK "
                                     "#NEDOSTUPNÝ #NENÍ_K_DISPOZICI #GETTING_DATA ";
    static const char *const numbered[] = {"Err:5", "Fehler:5"}; /* LibreOffice adds two digits */
    for (size_t i = 0; i < sizeof numbered / sizeof *numbered; i++)
        if (text.len == strlen(numbered[i]) + 2 && fc_span_begins(text, fc_span_str(numbered[i])))
            return true;

    if (text.len < 3 || text.data[0] != '#')
        return false;
    for (const char *at = exceptions; *at; at += strcspn(at, " ") + 1)
        if (fc_span_eq(text, fc_span(at, strcspn(at, " "))))
            return true;

    /* The general form is "#", a word in capitals, and "!" or "?". Any non-ASCII byte counts as a
     * capital. */
    for (size_t i = 1; i < text.len - 1; i++)
        if (text.data[i] < 0x80 && !strchr("ABCDEFGHIJKLMNOPQRSTUVWXYZ0/_.", text.data[i]))
            return false;
    return text.data[text.len - 1] == '!' || text.data[text.len - 1] == '?';
}

/* Returns the length in bytes of the first character of `text`, or of the last if `at_end` is set,
 * provided that the character is blank. Otherwise returns 0. Blank characters are ASCII spaces and
 * controls, the no-break space, the zero-width space and the byte order mark. */
static size_t blank_length(struct fc_span text, bool at_end)
{
    static const char *const wide[] = {"\xc2\xa0", "\xe2\x80\x8b", "\xef\xbb\xbf"};
    if (text.len == 0)
        return 0;
    uint8_t edge = text.data[at_end ? text.len - 1 : 0];
    if (edge < 0x80)
        return edge <= ' ' ? 1 : 0;
    for (size_t i = 0; i < sizeof wide / sizeof wide[0]; i++) {
        size_t len = strlen(wide[i]);
        if (text.len >= len && memcmp(text.data + (at_end ? text.len - len : 0), wide[i], len) == 0)
            return len;
    }
    return 0;
}

static struct fc_span trim_blanks(struct fc_span text)
{
    size_t len = blank_length(text, false);
    while (len > 0) {
        text = fc_span(text.data + len, text.len - len);
        len = blank_length(text, false);
    }
    do {
        len = blank_length(text, true);
        text.len -= len;
    } while (len > 0);
    return text;
}

void fc_cell_normalise(struct fc_span text, struct fc_buf *out)
{
    const size_t start = out->len;
    text = trim_blanks(text);
    /* Replace each CR LF, and each CR on its own, with LF. */
    while (text.len > 0) {
        const uint8_t *cr = memchr(text.data, '\r', text.len);
        if (!cr)
            break;
        size_t len = (size_t)(cr - text.data);
        fc_buf_append(out, text.data, len);
        if (cr[1] != '\n') /* trimmed text never ends in CR */
            fc_buf_append(out, "\n", 1);
        text = fc_span(cr + 1, text.len - len - 1);
    }
    fc_buf_append(out, text.data, text.len);
    fc_text_compose(out, start);
}

bool fc_table_format_serial_date(double serial, bool epoch_1904, char out[FC_SERIAL_DATE_BYTES])
{
    /* LAST_SERIAL is near the end of the four-digit years. FALSE_LEAP_DAY is the serial number of
     * 29 February 1900. */
    enum { DAY_SECONDS = 86400, LAST_SERIAL = 2957000, FALSE_LEAP_DAY = 60 };
    const int first_serial = epoch_1904 ? 0 : 1;
    if (!(serial >= first_serial && serial < LAST_SERIAL)) /* also rejects NaN */
        return false;

    /* Excel counts a 29 February 1900, which never existed. So day 0 is 31 December 1899 for
     * earlier dates, and 30 December 1899 for later ones. */
    const int epoch_day = serial < FALSE_LEAP_DAY ? 31 : 30;
    int32_t epoch = epoch_1904 ? fc_date_days(1904, 1, 1) : fc_date_days(1899, 12, epoch_day);
    int64_t seconds = llround(serial * DAY_SECONDS);
    fc_time_text((int64_t)epoch * DAY_SECONDS + seconds, out);
    out[seconds % DAY_SECONDS == 0 ? strlen("2026-03-01") : strlen("2026-03-01T12:00:00")] = '\0';
    return true;
}
