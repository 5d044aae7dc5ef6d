#include "node/cmd/quorum/hosted.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "node/cmd/checks/identity.h"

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
    const struct fc_table *table;
    const struct fc_ledger *ledger;
    size_t columns[COLUMNS];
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
    char letters[FC_TABLE_COLUMN_BYTES];
    if (in->faults++ < FAULTS_MAX)
        fc_cli_warn(in->cli, "%s: row %zu, column %s (%s): %s", in->path, item->row,
                    fc_table_column(in->columns[column], letters), names[column], what);
}

static enum fc_exit find_columns(struct reading *in)
{
    for (size_t i = 0; i < COLUMNS; i++) {
        size_t count = in->table->row_count > 0 ? in->table->rows[0].count : 0, at = 0;
        while (at < count && strcasecmp(fc_table_cell(in->table, 0, at), names[i]) != 0)
            at++;
        if (at == count) {
            fc_cli_warn(
                in->cli,
                "%s: the header row has no column \"%s\"; name, country and url are required",
                in->path, names[i]);
            return FC_EXIT_USAGE;
        }
        in->columns[i] = at;
    }
    return FC_EXIT_OK;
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
        tell(in, item, 1, "must be two capital letters, such as DE");
    if (strlen(item->url) > FC_TEXT_BYTES_MAX)
        tell(in, item, 2, one_line);
    else if (!fc_text_valid(fc_span_str(item->url), 1, FC_TEXT_BYTES_MAX) || !item->key[0])
        tell(in, item, 2, "must be a URL or a DID");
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

enum fc_exit fc_hosted_read(struct fc_cli *cli, const char *path, const struct fc_table *table,
                            const struct fc_ledger *ledger, struct fc_hosted_list *list)
{
    struct reading in = {.cli = cli, .path = path, .table = table, .ledger = ledger};
    *list = (struct fc_hosted_list){0};
    enum fc_exit status = find_columns(&in);
    if (status != FC_EXIT_OK)
        return status;
    list->items = calloc(table->row_count, sizeof *list->items);
    bool room = list->items && index_members(&in);
    for (size_t i = 1; i < table->row_count && room; i++) {
        struct fc_hosted *item = &list->items[list->count];
        *item = (struct fc_hosted){.row = table->rows[i].number,
                                   .name = fc_table_cell(table, i, in.columns[0]),
                                   .country = fc_table_cell(table, i, in.columns[1]),
                                   .url = fc_table_cell(table, i, in.columns[2])};
        fc_hosted_key(item->url, item->key);
        check_cells(&in, item);
        room = check_once(&in, item);
        find_member(&in, item);
        list->count++;
    }
    finish_reading(&in);
    if (!room)
        return fc_cli_fail(cli, FC_E_NOMEM, "%s", path);
    if (in.faults > 0)
        fc_cli_warn(cli, "%s: %zu errors; nothing was created", path, in.faults);
    return in.faults > 0 ? FC_EXIT_USAGE : FC_EXIT_OK;
}
