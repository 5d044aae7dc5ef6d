#include "node/governance/hosted_csv.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/formats/sheet/headings.h"
#include "node/governance/identity.h"
#include "store/model/document/country.h"

enum { COLUMNS = 3, FAULTS_MAX = 20 };

/* The required columns, in any order. */
static const char *const names[COLUMNS] = {"name", "country", "url"};

struct member { /* a participant in the ledger */
    struct fc_hash id;
    struct fc_key recovery_key, feed_key;
    struct fc_span url;
    bool shares_url; /* with a later one that is not revoked and has another recovery key */
};

struct reading {
    struct fc_cli *cli;
    const char *path;
    const struct fc_workbook *table;
    const struct fc_ledger *ledger;
    size_t columns[COLUMNS], first_row, end_row;
    size_t faults;
    /* Search trees (tsearch), so that no row is compared with all rows or all participants. */
    void *rows_by_key, *members_by_key, *members_by_feed_key, *members_by_url;
    struct member *members;
};

void fc_hosted_finish(struct fc_hosted_list *list)
{
    free(list->items);
    *list = (struct fc_hosted_list){0};
}

/* Reports an error with its position: "table.csv: row 4, column B (country): ..." */
static void tell(struct reading *in, const struct fc_hosted *item, size_t column, const char *what)
{
    char letters[FC_COLUMN_NAME_BYTES];
    if (in->faults++ < FAULTS_MAX)
        fc_cli_warn(in->cli, "%s: row %zu, column %s (%s): %s", in->path, item->row,
                    fc_column_name(in->columns[column], letters), names[column], what);
}

/* How well a heading names one of the columns; 0: not at all. */
static int fit_of(const char *text, size_t column)
{
    static const enum fc_sheet_field_id fields[COLUMNS][2] = {{FC_COL_TITLE, FC_COL_PUBLISHER},
                                                              {FC_COL_PLACE, FC_COL_PLACE},
                                                              {FC_COL_ACCESS_URL, FC_COL_WEB_PAGE}};
    struct fc_heading heading;
    if (strcasecmp(text, names[column]) == 0)
        return 3;
    if (!fc_heading_find(text, &heading) ||
        (heading.field != fields[column][0] && heading.field != fields[column][1]))
        return 0;
    return 1 + heading.synonym; /* "Name" and "Land" are synonyms of "Titel" and "Ort" */
}

/* Returns a bit for each column that the row names. */
static unsigned read_headings(struct reading *in, size_t index)
{
    const struct fc_workbook_row *row = &in->table->rows[index];
    unsigned found = 0;
    for (size_t i = 0; i < COLUMNS; i++) {
        int best = 0;
        for (size_t at = row->first; at < row->first + row->count; at++) {
            int fit = fit_of(fc_workbook_text(in->table, in->table->cells[at].text), i);
            if (fit > best) {
                best = fit;
                in->columns[i] = in->table->cells[at].column;
                found |= 1u << i;
            }
        }
    }
    return found;
}

/* The table starts at the first row of a visible worksheet that names all columns. */
static enum fc_exit find_columns(struct reading *in)
{
    unsigned best = 0;
    for (size_t i = 0; i < in->table->worksheet_count; i++) {
        const struct fc_worksheet *sheet = &in->table->worksheets[i];
        for (size_t row = 0; row < sheet->count && row < FC_HEADING_ROWS && !sheet->hidden; row++) {
            unsigned found = read_headings(in, sheet->first + row);
            in->first_row = sheet->first + row + 1;
            in->end_row = sheet->first + sheet->count;
            if (__builtin_popcount(found) == COLUMNS)
                return FC_EXIT_OK;
            best = __builtin_popcount(found) > __builtin_popcount(best) ? found : best;
        }
    }
    fc_cli_warn(in->cli,
                "%s: the header row has no column \"%s\"; name, country and url are required",
                in->path,
                names[!(best & 1)   ? 0
                      : !(best & 2) ? 1
                                    : 2]);
    return FC_EXIT_USAGE;
}

/* A URL may be a caption's hyperlink, and a country a name in any language. */
static const char *cell_text(const struct reading *in, size_t row, size_t column)
{
    const struct fc_cell *cell = fc_workbook_cell(in->table, row, in->columns[column]);
    const char *text =
        cell && cell->kind != FC_CELL_ERROR ? fc_workbook_text(in->table, cell->text) : "";
    const char *country = column == 1 ? fc_country_find(fc_span_str(text)) : NULL;
    if (column == 2 && cell && cell->link && !strchr(text, ':'))
        return fc_workbook_text(in->table, cell->link);
    return country ? country : text;
}

static void check_cells(struct reading *in, const struct fc_hosted *item)
{
    const char *country = item->country;
    char one_line[64];
    snprintf(one_line, sizeof one_line, "must be one line of at most %d bytes", FC_TEXT_BYTES_MAX);
    if (!fc_text_valid(fc_span_str(item->name), 1, FC_TEXT_BYTES_MAX))
        tell(in, item, 0, item->name[0] ? one_line : "is empty");
    if (strlen(country) != 2 || country[0] < 'A' || country[0] > 'Z' || country[1] < 'A' ||
        country[1] > 'Z')
        tell(in, item, 1, "must be a country's name or code, such as Germany or DE");
    if (strlen(item->url) > FC_TEXT_BYTES_MAX)
        tell(in, item, 2, one_line);
    else if (!fc_text_valid(fc_span_str(item->url), 1, FC_TEXT_BYTES_MAX) || !item->key[0])
        tell(in, item, 2, "must be a URL or a DID");
    else if (!item->member && !strstr(item->url, "://") && strncmp(item->url, "did:", 4) != 0)
        tell(in, item, 2, "must start with https://, http:// or did:");
}

static int by_key_name(const void *a, const void *b)
{
    return strcmp(((const struct fc_hosted *)a)->key, ((const struct fc_hosted *)b)->key);
}

/* Reports a duplicate row, which would create two participants or one with two names. Returns false
 * if out of memory. */
static bool check_once(struct reading *in, const struct fc_hosted *item)
{
    char text[80];
    const struct fc_hosted *const *first = tsearch(item, &in->rows_by_key, by_key_name);
    if (first && *first != item && item->key[0]) {
        snprintf(text, sizeof text, "duplicate of row %zu", (*first)->row);
        tell(in, item, 2, text);
    }
    return first != NULL;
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

/* Returns false if out of memory. */
static bool index_members(struct reading *in)
{
    size_t count = fc_ledger_participant_count(in->ledger);
    in->members = calloc(count + 1, sizeof *in->members);
    for (size_t i = 0; i < count && in->members; i++) {
        struct fc_participant one;
        struct member *member = &in->members[i];
        fc_ledger_participant_at(in->ledger, i, &one);
        const struct fc_certificate *certificate = &one.certificate->certificate;
        *member = (struct member){one.id, certificate->recovery_key, certificate->feed_key,
                                  certificate->url, false};
        struct member **same = tsearch(member, &in->members_by_key, by_recovery_key);
        if (!same)
            return false;
        *same = member; /* the last one wins */
        if (!tsearch(member, &in->members_by_feed_key, by_feed_key))
            return false;
        if (one.revocation)
            continue;
        same = tsearch(member, &in->members_by_url, by_url);
        if (!same)
            return false;
        (*same)->shares_url = (*same)->shares_url || by_recovery_key(*same, member) != 0;
    }
    return in->members != NULL;
}

static void keep(void *item)
{
    (void)item;
}

static void finish_reading(struct reading *in)
{
    tdestroy(in->rows_by_key, keep);
    tdestroy(in->members_by_key, keep);
    tdestroy(in->members_by_feed_key, keep);
    tdestroy(in->members_by_url, keep);
    free(in->members);
}

/* A new key in place of one that was moved away would make another participant of the row. */
static void check_key_pair(struct reading *in, const struct fc_hosted *item)
{
    char text[FC_HOME_NAME_BYTES_MAX + 160];
    bool feed = fc_identity_has_key(&in->cli->home, "feed", item->key);
    if (feed == fc_identity_has_key(&in->cli->home, "recovery", item->key))
        return;
    snprintf(text, sizeof text,
             "not admitted yet, and keys/%s-%s.key is missing: put it back, or leave the row out "
             "until it is admitted",
             feed ? "recovery" : "feed", item->key);
    tell(in, item, 2, text);
}

/* Marks a row that is already a participant, by either of its keys. If neither is on this node,
 * that is an error: hosting it here would duplicate it. */
static void find_member(struct reading *in, struct fc_hosted *item)
{
    const struct fc_home *home = &in->cli->home;
    struct member row = {.url = fc_span_str(item->url),
                         .recovery_key = fc_identity_key(home, "recovery", item->key),
                         .feed_key = fc_identity_key(home, "feed", item->key)};
    struct member **found = tfind(&row, &in->members_by_key, by_recovery_key);
    if (!found)
        found = tfind(&row, &in->members_by_feed_key, by_feed_key);
    if (found) {
        item->member = true;
        item->participant = (*found)->id;
        row.recovery_key = (*found)->recovery_key;
    }
    found = tfind(&row, &in->members_by_url, by_url);
    if (found && ((*found)->shares_url || by_recovery_key(*found, &row) != 0))
        tell(in, item, 2, "already a participant, with keys that are not on this node");
    else if (!item->member)
        check_key_pair(in, item);
}

enum fc_exit fc_hosted_read(struct fc_cli *cli, const char *path, const struct fc_workbook *table,
                            const struct fc_ledger *ledger, struct fc_hosted_list *list)
{
    struct reading in = {.cli = cli, .path = path, .table = table, .ledger = ledger};
    *list = (struct fc_hosted_list){0};
    enum fc_exit status = find_columns(&in);
    if (status != FC_EXIT_OK)
        return status;
    list->items = calloc(table->row_count, sizeof *list->items);
    bool room = list->items && index_members(&in);
    for (size_t i = in.first_row; i < in.end_row && room; i++) {
        if (table->rows[i].is_total) {
            fc_cli_note(cli, "%s: row %u: skipped, because it is a row of totals", path,
                        table->rows[i].number);
            continue;
        }
        struct fc_hosted *item = &list->items[list->count];
        *item = (struct fc_hosted){.row = table->rows[i].number,
                                   .name = cell_text(&in, i, 0),
                                   .country = cell_text(&in, i, 1),
                                   .url = cell_text(&in, i, 2)};
        fc_hosted_key(item->url, item->key);
        room = check_once(&in, item);
        find_member(&in, item);
        check_cells(&in, item);
        list->count++;
    }
    finish_reading(&in);
    if (!room)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    if (in.faults > 0)
        fc_cli_warn(cli, "%s: %zu errors; nothing was created", path, in.faults);
    return in.faults > 0 ? FC_EXIT_USAGE : FC_EXIT_OK;
}
