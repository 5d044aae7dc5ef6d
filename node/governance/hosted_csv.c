#include "node/governance/hosted_csv.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/formats/sheet/headings.h"
#include "node/governance/identity.h"
#include "store/model/document/country.h"

enum { NAME_COLUMN, COUNTRY_COLUMN, URL_COLUMN, COLUMNS };
enum { ERRORS_SHOWN = 20 };

/* The required columns, in any order. */
static const char *const column_names[COLUMNS] = {"name", "country", "url"};

struct member { /* a participant in the ledger */
    struct fc_hash id;
    struct fc_key recovery_key, feed_key;
    struct fc_span url;
    /* Another unrevoked member has the same URL but a different recovery key. The flag is set only
     * in the first such member, which is the one in `members_by_url`. */
    bool shares_url;
};

struct reader {
    struct fc_cli *cli;
    const char *path;
    const struct fc_workbook *table;
    const struct fc_ledger *ledger;
    /* `columns` gives the spreadsheet column of each required column. The data rows are those of
     * `table->rows` from `first_row` up to, but excluding, `end_row`. */
    size_t columns[COLUMNS], first_row, end_row;
    size_t error_count;
    /* Search trees (tsearch), so that no row is compared with all rows or all participants. */
    void *rows_by_key, *members_by_recovery_key, *members_by_feed_key, *members_by_url;
    struct member *members;
};

void fc_hosted_finish(struct fc_hosted_list *list)
{
    free(list->items);
    *list = (struct fc_hosted_list){};
}

/* Reports an error with its position: "table.csv: row 4, column B (country): ..." */
static void report_error(struct reader *reader, const struct fc_hosted *item, size_t column,
                         const char *what)
{
    char letters[FC_COLUMN_NAME_BYTES];
    if (reader->error_count++ < ERRORS_SHOWN)
        fc_cli_warn(reader->cli, "%s: row %zu, column %s (%s): %s", reader->path, item->row,
                    fc_table_column_name(reader->columns[column], letters), column_names[column],
                    what);
}

/* Scores how well a heading names one of the required columns, from 0 (not at all) to 3 (exactly).
 * Headings in other languages are recognised with the dictionary for spreadsheets of offers.
 * `fields` lists, for each column, the two fields of an offer whose headings are accepted for
 * it. */
static int heading_score(const char *text, size_t column)
{
    static const enum fc_sheet_field_id fields[COLUMNS][2] = {{FC_COL_TITLE, FC_COL_PUBLISHER},
                                                              {FC_COL_PLACE, FC_COL_PLACE},
                                                              {FC_COL_ACCESS_URL, FC_COL_WEB_PAGE}};
    struct fc_heading heading;
    if (strcasecmp(text, column_names[column]) == 0)
        return 3;
    if (!fc_heading_find(text, &heading) ||
        (heading.field != fields[column][0] && heading.field != fields[column][1]))
        return 0;
    /* A synonym ranks above a field's own heading: "Name" and "Land", which fit best here, are
     * synonyms of "Titel" and "Ort". */
    return heading.synonym ? 2 : 1;
}

/* Tries row `index` as the heading row, and stores the best match for each required column in
 * `reader->columns`. Returns a mask with a bit set for each column that was found. */
static unsigned read_headings(struct reader *reader, size_t index)
{
    const struct fc_workbook_row *row = &reader->table->rows[index];
    unsigned found = 0;
    for (size_t i = 0; i < COLUMNS; i++) {
        int best = 0;
        for (size_t at = row->first; at < row->first + row->count; at++) {
            int score =
                heading_score(fc_workbook_text(reader->table, reader->table->cells[at].text), i);
            if (score > best) {
                best = score;
                reader->columns[i] = reader->table->cells[at].column;
                found |= 1u << i;
            }
        }
    }
    return found;
}

/* The table starts at the first row of a visible worksheet that names all columns. */
static enum fc_exit find_columns(struct reader *reader)
{
    unsigned best = 0;
    for (size_t i = 0; i < reader->table->worksheet_count; i++) {
        const struct fc_worksheet *sheet = &reader->table->worksheets[i];
        for (size_t row = 0; row < sheet->count && row < FC_HEADING_ROWS && !sheet->hidden; row++) {
            unsigned found = read_headings(reader, sheet->first + row);
            reader->first_row = sheet->first + row + 1;
            reader->end_row = sheet->first + sheet->count;
            if (__builtin_popcount(found) == COLUMNS)
                return FC_EXIT_OK;
            best = __builtin_popcount(found) > __builtin_popcount(best) ? found : best;
        }
    }

    /* Name the first column that the best row lacked. */
    size_t missing = NAME_COLUMN;
    while (missing < URL_COLUMN && (best & (1u << missing)))
        missing++;
    fc_cli_warn(reader->cli,
                "%s: the header row has no column \"%s\"; name, country and url are required",
                reader->path, column_names[missing]);
    return FC_EXIT_USAGE;
}

/* Returns a cell's value. A country's name, in any language, becomes its code, and a caption in the
 * URL column is replaced by its hyperlink. */
static const char *cell_text(const struct reader *reader, size_t row, size_t column)
{
    const struct fc_cell *cell = fc_workbook_cell(reader->table, row, reader->columns[column]);
    const bool has_value = cell && cell->kind != FC_CELL_ERROR && cell->kind != FC_CELL_UNCLEAR;
    const char *text = has_value ? fc_workbook_text(reader->table, cell->text) : "";
    const char *country = column == COUNTRY_COLUMN ? fc_country_find(fc_span_str(text)) : nullptr;
    if (column == URL_COLUMN && cell && cell->link && !strchr(text, ':'))
        return fc_workbook_text(reader->table, cell->link);
    return country ? country : text;
}

static void check_cells(struct reader *reader, const struct fc_hosted *item)
{
    const char *country = item->country;
    char one_line[64];
    snprintf(one_line, sizeof one_line, "must be one line of at most %d bytes", FC_TEXT_BYTES_MAX);
    if (!fc_text_valid(fc_span_str(item->name), 1, FC_TEXT_BYTES_MAX))
        report_error(reader, item, NAME_COLUMN, item->name[0] ? one_line : "is empty");
    if (strlen(country) != 2 || country[0] < 'A' || country[0] > 'Z' || country[1] < 'A' ||
        country[1] > 'Z')
        report_error(reader, item, COUNTRY_COLUMN,
                     "must be a country's name or code, such as Germany or DE");
    if (strlen(item->url) > FC_TEXT_BYTES_MAX)
        report_error(reader, item, URL_COLUMN, one_line);
    else if (!fc_text_valid(fc_span_str(item->url), 1, FC_TEXT_BYTES_MAX) || !item->key[0])
        report_error(reader, item, URL_COLUMN, "must be a URL or a DID");
    else if (!item->member && !strstr(item->url, "://") && strncmp(item->url, "did:", 4) != 0)
        report_error(reader, item, URL_COLUMN, "must start with https://, http:// or did:");
}

static int by_key_name(const void *a, const void *b)
{
    return strcmp(((const struct fc_hosted *)a)->key, ((const struct fc_hosted *)b)->key);
}

/* Adds the row to `rows_by_key`, and reports an error if an earlier row has the same key name. A
 * duplicate would create two participants, or one with two names. Returns false only if out of
 * memory. */
static bool check_duplicate_row(struct reader *reader, const struct fc_hosted *item)
{
    char text[80];
    const struct fc_hosted *const *first = tsearch(item, &reader->rows_by_key, by_key_name);
    if (first && *first != item && item->key[0]) {
        snprintf(text, sizeof text, "duplicate of row %zu", (*first)->row);
        report_error(reader, item, URL_COLUMN, text);
    }
    return first != nullptr;
}

static int by_feed_key(const void *a, const void *b)
{
    return memcmp(&((const struct member *)a)->feed_key, &((const struct member *)b)->feed_key,
                  sizeof(struct fc_key));
}

static int by_recovery_key(const void *a, const void *b)
{
    return memcmp(&((const struct member *)a)->recovery_key,
                  &((const struct member *)b)->recovery_key, sizeof(struct fc_key));
}

static int by_url(const void *a, const void *b)
{
    return fc_span_cmp(((const struct member *)a)->url, ((const struct member *)b)->url);
}

/* Builds the search trees of the ledger's participants. Returns false if out of memory. */
static bool index_members(struct reader *reader)
{
    size_t count = fc_ledger_participant_count(reader->ledger);
    reader->members = calloc(count + 1, sizeof *reader->members);
    for (size_t i = 0; i < count && reader->members; i++) {
        struct fc_participant participant;
        struct member *member = &reader->members[i];
        fc_ledger_participant_at(reader->ledger, i, &participant);
        const struct fc_certificate *certificate = &participant.certificate->certificate;
        *member = (struct member){participant.id, certificate->recovery_key, certificate->feed_key,
                                  certificate->url, false};
        /* tsearch() inserts `member` unless the tree has an equal element. It returns the slot of
         * whichever is in the tree. */
        struct member **same = tsearch(member, &reader->members_by_recovery_key, by_recovery_key);
        if (!same)
            return false;
        *same = member; /* replaces any earlier member with this recovery key */
        if (!tsearch(member, &reader->members_by_feed_key, by_feed_key))
            return false;
        if (participant.revocation)
            continue;
        same = tsearch(member, &reader->members_by_url, by_url);
        if (!same)
            return false;
        if (by_recovery_key(*same, member) != 0)
            (*same)->shares_url = true;
    }
    return reader->members != nullptr;
}

static void free_nothing(void *item)
{
    (void)item;
}

static void finish_reader(struct reader *reader)
{
    tdestroy(reader->rows_by_key, free_nothing);
    tdestroy(reader->members_by_recovery_key, free_nothing);
    tdestroy(reader->members_by_feed_key, free_nothing);
    tdestroy(reader->members_by_url, free_nothing);
    free(reader->members);
}

/* Reports a new row that has only one of its two keys in keys/. A participant's id is derived from
 * both, so generating the missing one would turn the row into another participant. */
static void check_key_pair(struct reader *reader, const struct fc_hosted *item)
{
    char text[FC_HOME_NAME_BYTES_MAX + 160];
    bool feed = fc_identity_has_key(&reader->cli->home, "feed", item->key);
    if (feed == fc_identity_has_key(&reader->cli->home, "recovery", item->key))
        return;
    snprintf(text, sizeof text,
             "not admitted yet, and keys/%s-%s.key is missing: put it back, or leave the row out "
             "until it is admitted",
             feed ? "recovery" : "feed", item->key);
    report_error(reader, item, URL_COLUMN, text);
}

/* Marks a row as a member if one of its keys in keys/ appears in a certificate. Then reports an
 * error if the row's URL belongs to a member with another recovery key, because hosting the row
 * here would duplicate that member. */
static void find_member(struct reader *reader, struct fc_hosted *item)
{
    const struct fc_home *home = &reader->cli->home;
    struct member row = {.url = fc_span_str(item->url),
                         .recovery_key = fc_identity_key(home, "recovery", item->key),
                         .feed_key = fc_identity_key(home, "feed", item->key)};
    struct member **found = tfind(&row, &reader->members_by_recovery_key, by_recovery_key);
    if (!found)
        found = tfind(&row, &reader->members_by_feed_key, by_feed_key);
    if (found) {
        item->member = true;
        item->participant = (*found)->id;
        row.recovery_key = (*found)->recovery_key; /* it may be missing from keys/ */
    }

    found = tfind(&row, &reader->members_by_url, by_url);
    if (found && ((*found)->shares_url || by_recovery_key(*found, &row) != 0))
        report_error(reader, item, URL_COLUMN,
                     "already a participant, with keys that are not on this node");
    else if (!item->member)
        check_key_pair(reader, item);
}

enum fc_exit fc_hosted_read(struct fc_cli *cli, const char *path, const struct fc_workbook *table,
                            const struct fc_ledger *ledger, struct fc_hosted_list *list)
{
    struct reader reader = {.cli = cli, .path = path, .table = table, .ledger = ledger};
    *list = (struct fc_hosted_list){};
    enum fc_exit status = find_columns(&reader);
    if (status != FC_EXIT_OK)
        return status;

    list->items = calloc(table->row_count, sizeof *list->items);
    bool has_memory = list->items && index_members(&reader);
    for (size_t i = reader.first_row; i < reader.end_row && has_memory; i++) {
        if (table->rows[i].is_total) {
            fc_cli_note(cli, "%s: row %u: skipped, because it is a row of totals", path,
                        table->rows[i].number);
            continue;
        }
        struct fc_hosted *item = &list->items[list->count];
        *item = (struct fc_hosted){.row = table->rows[i].number,
                                   .name = cell_text(&reader, i, NAME_COLUMN),
                                   .country = cell_text(&reader, i, COUNTRY_COLUMN),
                                   .url = cell_text(&reader, i, URL_COLUMN)};
        fc_hosted_key(item->url, item->key);
        has_memory = check_duplicate_row(&reader, item);
        find_member(&reader, item);
        check_cells(&reader, item);
        list->count++;
    }

    finish_reader(&reader);
    if (!has_memory)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    if (reader.error_count > 0)
        fc_cli_warn(cli, "%s: %zu errors; nothing was created", path, reader.error_count);
    return reader.error_count > 0 ? FC_EXIT_USAGE : FC_EXIT_OK;
}
