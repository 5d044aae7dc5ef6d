/* Reads and validates the cells of one row of a register, which is an issuer's list of
 * certificates. A "line" is the result for one row, and a "place" is one column of that line.
 * Reporting an error at a place marks its line as failed, and reading continues with the next
 * cell. */
#include <stdlib.h>

#include "node/formats/register/internal.h"
#include "node/formats/sheet/reading.h"
#include "store/model/codes/schemes.h"
#include "store/util/ascii.h"
#include "store/util/limits.h"
#include "store/util/text.h"
#include "store/util/url.h"

#define DAY_LENGTH (sizeof "2027-03-31" - 1)

/* A spreadsheet stores a date as a serial number of days, which shows if the cell loses its format.
 * Numbers in this range (about 1927 to 2119) are read as dates. */
enum { FIRST_SERIAL = 10000, LAST_SERIAL = 80000 };

/* Returns NULL if the cell is empty, or holds a placeholder such as "n/a". */
static const struct fc_cell *cell_at(const struct fc_workbook *book,
                                     const struct fc_register_layout *layout, size_t row,
                                     enum fc_register_column column)
{
    const struct fc_cell *heading = layout->headings[column];
    const struct fc_cell *cell = heading ? fc_workbook_cell(book, row, heading->column) : nullptr;
    return cell && !fc_local_is_placeholder(fc_workbook_text(book, cell->text)) ? cell : nullptr;
}

static const struct fc_cell *cell_of(const struct fc_register_sheet *sheet,
                                     struct fc_register_place at)
{
    return cell_at(&sheet->book, at.line->layout, at.line->index, at.column);
}

/* Returns NULL if the cell is empty, or after reporting an error. */
static const char *read_text(const struct fc_register_sheet *sheet, struct fc_register_place at)
{
    const struct fc_cell *cell = cell_of(sheet, at);
    if (!cell)
        return nullptr;
    const char *text = fc_workbook_text(&sheet->book, cell->text);
    if (cell->kind == FC_CELL_ERROR) {
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "cell_error",
                                 "the cell shows an error or has no result: correct its formula");
        return nullptr;
    }
    if (cell->kind == FC_CELL_UNCLEAR) {
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "unclear_value", "%s",
                                 fc_cell_problem(&sheet->book, cell));
        return nullptr;
    }
    /* The list of offers has its own limits, in read_offers. */
    if (at.column != FC_REGISTER_OFFERS && strlen(text) > FC_REGISTER_TEXT_BYTES_MAX) {
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "too_large",
                                 "the text is longer than the limit of %d bytes: shorten it",
                                 FC_REGISTER_TEXT_BYTES_MAX);
        return nullptr;
    }
    return text;
}

static const char *read_required(const struct fc_register_sheet *sheet, struct fc_register_place at,
                                 const char *message)
{
    if (!cell_of(sheet, at))
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "missing_value", "%s", message);
    return read_text(sheet, at);
}

bool fc_register_sheet_covers(const struct fc_code *wanted, const struct fc_code *scheme)
{
    const struct fc_code *any_edition = fc_code_without_edition(wanted);
    return scheme == any_edition || fc_code_is_in_family(scheme, any_edition);
}

static const struct fc_code *read_scheme(const struct fc_register_sheet *sheet,
                                         struct fc_register_place at)
{
    const struct fc_code *wanted = sheet->options.scheme;
    if (wanted && !cell_of(sheet, at))
        return wanted;
    const char *text = read_required(
        sheet, at, "the scheme is missing: fill it in, or give --scheme for the whole sheet");
    const struct fc_code *scheme =
        text ? fc_code_find(FC_CODES_SCHEME, fc_span_str(text)) : nullptr;
    if (text && !scheme)
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "unknown_value",
                                 "\"%.80s\" is not a known scheme: write one name or code, such as "
                                 "SecNumCloud or iso-27001",
                                 text);
    else if (text && !fc_scheme_find_exact(fc_span_str(text)))
        fc_register_sheet_report(sheet, at, FC_REGISTER_WARNING, "unknown_value",
                                 "the edition or level in \"%.80s\" is not listed, so the row "
                                 "counts as %s",
                                 text, scheme->name);
    if (scheme && wanted && !fc_register_sheet_covers(wanted, scheme))
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "conflict",
                                 "the row is for %s, but --scheme says %s: omit the option",
                                 scheme->name, wanted->name);
    return scheme;
}

static bool read_withdrawn(const struct fc_register_sheet *sheet, struct fc_register_place at)
{
    const char *text =
        read_required(sheet, at, "the status is missing: write \"valid\" or \"withdrawn\"");
    bool withdrawn = true;
    if (text && !fc_register_words_status(text, &withdrawn))
        fc_register_sheet_report(
            sheet, at, FC_REGISTER_ERROR, "unknown_value",
            "\"%.80s\" is not a known status: write \"valid\" or \"withdrawn\"", text);
    return withdrawn;
}

/* One cell's date in ISO 8601, parsed once with the day first and once with the month first. A
 * member is "" if the date is invalid in that order. */
struct parsed_days {
    char day_first[FC_LOCAL_BYTES], month_first[FC_LOCAL_BYTES];
};

/* Writes the date as YYYY-MM-DD, without any time. Writes "" if it is invalid or names no day. */
static void parse_day(const char *text, bool month_first, char out[FC_LOCAL_BYTES])
{
    const bool is_day =
        fc_local_parse_date(text, month_first, "", out) && strlen(out) >= DAY_LENGTH;
    out[is_day ? DAY_LENGTH : 0] = '\0';
}

static struct parsed_days parse_days(const struct fc_workbook *book, const struct fc_cell *cell)
{
    const char *text = fc_workbook_text(book, cell->text);
    const double serial =
        cell->kind == FC_CELL_NUMBER && !cell->has_unit ? strtod(text, nullptr) : 0;
    char converted[FC_SERIAL_DATE_BYTES];
    struct parsed_days days;
    if (serial >= FIRST_SERIAL && serial < LAST_SERIAL &&
        fc_table_format_serial_date(serial, book->epoch_1904, converted))
        text = converted;
    parse_day(text, false, days.day_first);
    parse_day(text, true, days.month_first);
    return days;
}

/* A date is evidence if it is valid in only one order, as 31/03/2027 is. */
enum fc_sheet_dates fc_register_cells_date_order(const struct fc_workbook *book,
                                                 const struct fc_register_layout *layout,
                                                 size_t end)
{
    bool day_first = false, month_first = false;
    for (size_t row = layout->heading_row + 1; row < end; row++) {
        for (int column = FC_REGISTER_VALID_FROM; column <= FC_REGISTER_VALID_UNTIL; column++) {
            const struct fc_cell *cell = cell_at(book, layout, row, column);
            if (!cell)
                continue;
            const struct parsed_days days = parse_days(book, cell);
            day_first |= days.day_first[0] && !days.month_first[0];
            month_first |= days.month_first[0] && !days.day_first[0];
        }
    }
    if (day_first == month_first)
        return FC_SHEET_DATES_DETECT;
    return day_first ? FC_SHEET_DAY_FIRST : FC_SHEET_MONTH_FIRST;
}

static const char *read_day(struct fc_register_sheet *sheet, struct fc_register_place at)
{
    const char *text = read_text(sheet, at);
    const struct fc_cell *cell = cell_of(sheet, at);
    if (!text || !cell)
        return nullptr;

    const struct parsed_days days = parse_days(&sheet->book, cell);
    const enum fc_sheet_dates order = at.line->layout->dates;
    /* Discard the reading that the worksheet's date order rules out. If both remain, they must
     * agree. */
    const char *day_first = order == FC_SHEET_MONTH_FIRST ? "" : days.day_first;
    const char *month_first = order == FC_SHEET_DAY_FIRST ? "" : days.month_first;
    const char *day = day_first[0] ? day_first : month_first;
    if (strcmp(day, "1970") < 0) { /* also if it is "" */
        fc_register_sheet_report(
            sheet, at, FC_REGISTER_ERROR, "invalid_date",
            "\"%.60s\" is not a valid day since 1970: write it like 2027-03-31", text);
        return nullptr;
    }
    if (month_first[0] && strcmp(day, month_first) != 0) {
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "ambiguous_date",
                                 "\"%.60s\" is ambiguous: it can mean %s or %s. Write it like "
                                 "that, or specify --dates dmy or --dates mdy",
                                 text, day_first, month_first);
        return nullptr;
    }
    return fc_sheet_copy_text(&sheet->memory, fc_span_str(day));
}

static void read_period(struct fc_register_sheet *sheet, struct fc_register_line *line)
{
    const struct fc_register_place end = {line, FC_REGISTER_VALID_UNTIL};
    const char *from = read_day(sheet, (struct fc_register_place){line, FC_REGISTER_VALID_FROM});
    const char *until = read_day(sheet, end);
    if (from && until && strcmp(from, until) > 0)
        fc_register_sheet_report(
            sheet, end, FC_REGISTER_ERROR, "conflict",
            "the certificate ends on %s, before it starts on %s: correct the dates", until, from);
    line->row.valid_from = from;
    line->row.valid_until = until;
}

static const char *web_address(struct fc_register_sheet *sheet, const char *text)
{
    const char *url = fc_sheet_parse_url(&sheet->memory, text);
    if (!url || strlen(url) > FC_REGISTER_TEXT_BYTES_MAX)
        return nullptr;
    return fc_url_is_web(fc_span_str(url)) ? url : nullptr;
}

/* Reads the URL from the cell's text or, if that is only a caption, from the cell's hyperlink. */
static const char *read_url(struct fc_register_sheet *sheet, struct fc_register_place at)
{
    const char *text = read_text(sheet, at);
    const struct fc_cell *cell = cell_of(sheet, at);
    if (!text || !cell)
        return nullptr;
    const char *url = web_address(sheet, text);
    if (!url && cell->link)
        url = web_address(sheet, fc_workbook_text(&sheet->book, cell->link));
    if (!url)
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "invalid_url",
                                 "\"%.80s\" is not a web address: begin it with https://", text);
    return url;
}

/* Only the host identifies a holder, and a page's path changes more often. */
static const char *read_website(struct fc_register_sheet *sheet, struct fc_register_place at)
{
    char domain[FC_IDENTITY_VALUE_BYTES], url[sizeof "https://" + sizeof domain];
    const char *text = read_text(sheet, at);
    const struct fc_cell *cell = cell_of(sheet, at);
    if (!text || !cell)
        return nullptr;
    const char *const candidates[] = {text,
                                      cell->link ? fc_workbook_text(&sheet->book, cell->link) : ""};
    for (size_t i = 0; i < sizeof candidates / sizeof candidates[0]; i++) {
        const struct fc_span whole = fc_span_str(candidates[i]);
        const struct fc_span host = fc_url_is_web(whole)
                                        ? fc_url_host(whole)
                                        : fc_span(whole.data, strcspn(candidates[i], "/?#"));
        if (fc_identity_normalise(FC_IDENTITY_DOMAIN, host, domain)) {
            (void)snprintf(url, sizeof url, "https://%s", domain);
            return fc_sheet_copy_text(&sheet->memory, fc_span_str(url));
        }
    }
    fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "invalid_url",
                             "\"%.80s\" is not a website: write one address in ASCII, such as "
                             "https://example.eu",
                             text);
    return nullptr;
}

/* Returns the kind of number that a heading such as "VAT ID" stands for, or NULL. */
static const char *kind_in_heading(const char *heading)
{
    static const char *const kinds[][2] = {{"vat", "vat"},     {"tva", "vat"},    {"ust", "vat"},
                                           {"umsatz", "vat"},  {"lei", "lei"},    {"uei", "uei"},
                                           {"siren", "siren"}, {"siret", "siren"}};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++)
        if (strcasestr(heading, kinds[i][0]))
            return kinds[i][1];
    return nullptr;
}

/* A SIRET begins with its company's SIREN, and a spreadsheet drops the leading zeros of both. */
static void shorten_to_siren(char *number)
{
    enum { SIREN_DIGITS = 9, SITE_DIGITS = 5 };
    char *digits = number + strlen("siren:");
    size_t len = strlen(digits);
    if (len > SIREN_DIGITS + 2)
        len -= SITE_DIGITS;
    if (len > SIREN_DIGITS)
        return;
    memmove(digits + SIREN_DIGITS - len, digits, len);
    memset(digits, '0', SIREN_DIGITS - len);
    digits[SIREN_DIGITS] = '\0';
}

static bool read_company_number(struct fc_span text, const char *kind,
                                char out[FC_IDENTITY_VALUE_BYTES])
{
    char prefixed[FC_IDENTITY_VALUE_BYTES];
    if (fc_identity_normalise(FC_IDENTITY_NUMBER, text, out))
        return true;
    if (!kind || text.len > sizeof prefixed / 2)
        return false;
    (void)snprintf(prefixed, sizeof prefixed, "%s:%.*s", kind, (int)text.len, text.data);
    const bool is_valid = fc_identity_normalise(FC_IDENTITY_NUMBER, fc_span_str(prefixed), out);
    if (is_valid && strcmp(kind, "siren") == 0)
        shorten_to_siren(out);
    return is_valid;
}

static void read_company_numbers(struct fc_register_sheet *sheet, struct fc_register_place at)
{
    struct fc_identity_values *numbers = &at.line->row.company_numbers;
    const char *list = read_text(sheet, at);
    if (!list)
        return;
    const char *kind =
        kind_in_heading(fc_workbook_text(&sheet->book, at.line->layout->headings[at.column]->text));
    for (list += strspn(list, ",;|\n "); *list; list += strspn(list, ",;|\n ")) {
        const struct fc_span text = fc_span(list, strcspn(list, ",;|\n"));
        char number[FC_IDENTITY_VALUE_BYTES];
        list += text.len;
        if (numbers->count == FC_IDENTITY_VALUES_MAX || !read_company_number(text, kind, number)) {
            fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "unknown_value",
                                     "\"%.*s\" is not a company number: write up to %d, each "
                                     "beginning with vat:, lei:, siren: or uei:",
                                     (int)fc_utf8_fit(text, 80), text.data, FC_IDENTITY_VALUES_MAX);
            return;
        }
        const char *copy = fc_sheet_copy_text(&sheet->memory, fc_span_str(number));
        if (copy)
            numbers->items[numbers->count++] = copy;
    }
}

static bool begins_iri(const char *text)
{
    const struct fc_span start = fc_span(text, strnlen(text, strlen("https://x")));
    return fc_url_is_web(start) || fc_ascii_begins(start, "urn:") || fc_ascii_begins(start, "did:");
}

/* Returns the next offer key in `*list`, and advances the list. A key may contain spaces. It ends
 * where another IRI begins, or at a comma, semicolon, bar or line break.
 *
 * A key with a colon is taken for an IRI, which may itself contain commas, semicolons and bars.
 * These end it only if there is white space next to them. So "urn:a,b" is one key, while "urn:a, b"
 * and "urn:a,urn:b" are two each. */
static struct fc_span next_key(const char **list)
{
    static const char separators[] = ",;| \t\n";
    const char *start = *list + strspn(*list, separators), *at = start;
    bool is_iri = false;
    for (;;) {
        const struct fc_span word = fc_span(at, strcspn(at, separators));
        const char *end = at + word.len;
        const struct fc_span gap = fc_span(end, strspn(end, separators));
        const bool has_delimiter = !fc_span_is_made_of(gap, " \t");
        is_iri |= fc_span_contains(word, ":");
        at = end + gap.len;
        const bool is_inside_iri = is_iri && fc_span_is_made_of(gap, ",;|");
        if (!*at || begins_iri(at) || (has_delimiter && !is_inside_iri)) {
            *list = at;
            return fc_span(start, (size_t)(end - start));
        }
    }
}

static void read_offers(struct fc_register_sheet *sheet, struct fc_register_place at)
{
    struct fc_register_line *line = at.line;
    const char *list = read_text(sheet, at);
    size_t count = 0, longest = 0;
    if (!list)
        return;
    for (const char *rest = list; *rest;) {
        const size_t len = next_key(&rest).len;
        if (len > 0)
            count++;
        if (len > longest)
            longest = len;
    }
    if (count > FC_REGISTER_OFFERS_MAX || longest > FC_KEY_BYTES_MAX) {
        fc_register_sheet_report(sheet, at, FC_REGISTER_ERROR, "too_large",
                                 "a row can list %d offers, with keys of at most %d bytes: put "
                                 "each key on its own line, or split the row",
                                 FC_REGISTER_OFFERS_MAX, FC_KEY_BYTES_MAX);
        return;
    }

    line->offers = fc_sheet_alloc(&sheet->memory, count * sizeof *line->offers);
    line->row.offers = line->offers;
    while (line->offers && line->row.offer_count < count)
        line->offers[line->row.offer_count++].key =
            fc_sheet_copy_text(&sheet->memory, next_key(&list));
}

static struct fc_register_place place(struct fc_register_line *line, enum fc_register_column column)
{
    return (struct fc_register_place){line, column};
}

void fc_register_cells_read(struct fc_register_sheet *sheet, struct fc_register_line *line)
{
    struct fc_register_row *row = &line->row;
    line->holder = read_required(sheet, place(line, FC_REGISTER_HOLDER),
                                 "the holder is missing: write its name, id or URL");
    row->scheme = read_scheme(sheet, place(line, FC_REGISTER_SCHEME));
    row->withdrawn = read_withdrawn(sheet, place(line, FC_REGISTER_STATUS));
    row->service = read_text(sheet, place(line, FC_REGISTER_SERVICE));
    read_offers(sheet, place(line, FC_REGISTER_OFFERS));
    read_period(sheet, line);
    row->scope = read_text(sheet, place(line, FC_REGISTER_SCOPE));
    row->number = read_text(sheet, place(line, FC_REGISTER_NUMBER));
    row->url = read_url(sheet, place(line, FC_REGISTER_URL));
    read_company_numbers(sheet, place(line, FC_REGISTER_COMPANY_NUMBER));
    row->website = read_website(sheet, place(line, FC_REGISTER_WEBSITE));
}
