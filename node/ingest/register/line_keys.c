/* A line keeps the key of the row that it was published as, whatever its holder is called now.
 * Otherwise a withdrawal could miss its row, and leave it valid. */
#include "node/control/cli/rules/registers_client.h"
#include "node/ingest/register/import_run.h"
#include "store/util/text/words.h"

#include <stdlib.h>

/* Maps a hash to a published row's index, or to SIZE_MAX if several rows have it. */
struct row_indexes {
    struct fc_hash_map by_name, by_number;
};

static const struct fc_hash nobody;

static bool has_identifiers(const struct fc_register_row *row)
{
    return row->website || row->company_numbers.count > 0;
}

static struct fc_row_key key_with(const struct fc_register_run *run, struct fc_register_row row,
                                  const struct fc_hash *holder)
{
    row.holder = *holder;
    return fc_row_key(&run->import->publisher->participant, &row);
}

/* The row's key if its holder's name were an id. */
static struct fc_row_key key_by_name(const struct fc_register_run *run,
                                     const struct fc_register_row *row, const char *name)
{
    char folded[FC_REGISTER_TEXT_BYTES_MAX];
    const struct fc_hash hash =
        fc_hash("fedcat.row.1", fc_span(folded, fc_fold(fc_span_str(name), folded, sizeof folded)));
    return key_with(run, *row, &hash);
}

static enum fc_err index_row(struct fc_hash_map *map, struct fc_row_key key, size_t index)
{
    size_t *known = fc_hash_map_get(map, fc_span_str(key.text));
    if (!known)
        return fc_hash_map_add(map, fc_span_str(key.text), &index, sizeof index);
    *known = SIZE_MAX;
    return FC_OK;
}

static enum fc_err index_published(const struct fc_register_run *run, struct row_indexes *out)
{
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < run->published.count && err == FC_OK; i++) {
        const struct fc_register_row *row = &run->published.items[i].row;
        if (!fc_register_run_covers(run, &run->published.items[i]))
            continue;
        if (row->holder_name)
            err = index_row(&out->by_name, key_by_name(run, row, row->holder_name), i);
        if (err == FC_OK && row->number)
            err = index_row(&out->by_number, key_with(run, *row, &nobody), i);
    }
    return err;
}

static const struct fc_own_row *indexed(const struct fc_register_run *run,
                                        const struct fc_hash_map *map, struct fc_row_key key)
{
    const size_t *index = fc_hash_map_get(map, fc_span_str(key.text));
    return index && *index < run->published.count ? &run->published.items[*index] : nullptr;
}

/* `member` is the one that the line's holder names, or NULL. */
static const struct fc_own_row *find_published(const struct fc_register_run *run,
                                               const struct row_indexes *indexes,
                                               const struct fc_register_line *line,
                                               const struct fc_holder *member)
{
    const struct fc_register_row *row = &line->row;
    const struct fc_own_row *old = nullptr;
    if (row->number && has_identifiers(row))
        old = fc_own_rows_find(&run->published, key_with(run, *row, &nobody).text);
    if (!old && member)
        old = fc_own_rows_find(&run->published, key_with(run, *row, &member->id).text);
    if (!old)
        old = indexed(run, &indexes->by_name, key_by_name(run, row, line->holder));
    /* The certificate's number alone may end a row, but never keeps one valid. */
    if (!old && !member && row->withdrawn && row->number)
        old = indexed(run, &indexes->by_number, key_with(run, *row, &nobody));
    return old;
}

static void report_no_holder(const struct fc_register_run *run, struct fc_line_plan *plan,
                             const struct fc_holder *const found[2], size_t count)
{
    const struct fc_register_place at = fc_line_place(plan, FC_REGISTER_HOLDER);
    const char *text = plan->line->holder;
    if (run->list && !plan->line->failed)
        plan->change = FC_REGISTER_SKIPPED;
    else if (count == 0)
        fc_register_sheet_report(&run->sheet, at, FC_REGISTER_ERROR, "unknown_holder",
                                 "no participant matches \"%.200s\": write the name, id or URL "
                                 "that fedcat participants shows. For a company that has not "
                                 "joined, fill in \"company number\" or \"website\"",
                                 text);
    else
        fc_register_sheet_report(&run->sheet, at, FC_REGISTER_ERROR, "ambiguous_holder",
                                 "\"%.200s\" is ambiguous: it matches %zu participants, such as "
                                 "%.12s (%s) and %.12s (%s). Write the holder's id",
                                 text, count, found[0]->id_hex, found[0]->name, found[1]->id_hex,
                                 found[1]->name);
}

static void report_duplicate(const struct fc_register_run *run, const struct fc_line_plan *plan,
                             const struct fc_register_line *other)
{
    const bool elsewhere = strcmp(other->worksheet, plan->line->worksheet) != 0;
    const bool is_mapped = run->import->options.is_mapped;
    fc_register_sheet_report(
        &run->sheet, fc_line_place(plan, FC_REGISTER_COLUMNS), FC_REGISTER_ERROR, "duplicate_row",
        "%s %u%s%.80s has the same %sscheme and %s, so neither is published: merge the "
        "rows, or give each its own number",
        is_mapped ? "record" : "row", other->number - is_mapped, elsewhere ? " of worksheet " : "",
        elsewhere ? other->worksheet : "", fc_hash_is_zero(&other->row.holder) ? "" : "holder, ",
        other->row.number ? "number" : "service");
}

/* The line is about whom its published row is about. */
static void continue_row(struct fc_register_row *row, const struct fc_register_row *old,
                         const struct fc_holder *member)
{
    row->key = old->key;
    if (!fc_hash_is_zero(&old->holder)) {
        row->holder = old->holder;
        row->holder_name =
            member && fc_hash_eq(&member->id, &old->holder) ? member->name : old->holder_name;
    } else if (!has_identifiers(row)) {
        row->holder_name = old->holder_name;
        row->website = old->website;
        row->company_numbers = old->company_numbers;
    }
}

/* Returns false if it has failed or skipped the line. A name is not enough where the register says
 * more, because a member may share its name with another company. */
static bool begin_row(const struct fc_register_run *run, struct fc_line_plan *plan,
                      const struct fc_holder *const found[2], size_t count)
{
    struct fc_register_row *row = &plan->line->row;
    const bool can_be_matched = has_identifiers(row) && row->number;
    if (count == 1 && !(can_be_matched && fc_holder_has_name(found[0], plan->line->holder))) {
        row->holder = found[0]->id;
        row->holder_name = found[0]->name;
    } else if (can_be_matched) {
        plan->namesake =
            count == 1 ? found[0] : fc_holders_find_namesake(&run->holders, plan->line->holder);
    } else if (has_identifiers(row)) {
        fc_register_sheet_report(&run->sheet, fc_line_place(plan, FC_REGISTER_NUMBER),
                                 FC_REGISTER_ERROR, "missing_value",
                                 "a row with a company number or a website needs the "
                                 "certificate's number: fill in the column \"number\"");
        return false;
    } else {
        report_no_holder(run, plan, found, count);
        return false;
    }
    if (row->scheme) {
        plan->key = key_with(run, *row, &row->holder);
        row->key = plan->key.text;
    }
    return row->scheme != nullptr;
}

static enum fc_err assign_key(struct fc_register_run *run, const struct row_indexes *indexes,
                              size_t index)
{
    struct fc_line_plan *plan = &run->plans[index];
    struct fc_register_row *row = &plan->line->row;
    const struct fc_holder *found[2] = {};
    if (!plan->line->holder)
        return FC_OK;
    const size_t count = fc_holders_find(&run->holders, plan->line->holder, found);
    const struct fc_holder *member = count == 1 ? found[0] : nullptr;
    row->list = run->list;
    row->holder_name = plan->line->holder;
    plan->old = row->scheme ? find_published(run, indexes, plan->line, member) : nullptr;
    if (plan->old && plan->old->readable)
        continue_row(row, &plan->old->row, member);
    else if (!begin_row(run, plan, found, count))
        return FC_OK;

    const struct fc_line_plan *first = fc_line_plan_of(run, row->key);
    if (!first)
        return fc_hash_map_add(&run->by_key, fc_span_str(row->key), &index, sizeof index);
    if (!first->line->failed)
        report_duplicate(run, first, plan->line);
    report_duplicate(run, plan, first->line);
    return FC_OK;
}

static enum fc_err find_members(struct fc_register_run *run)
{
    struct fc_holder_request *requests = calloc(run->sheet.line_count + 1, sizeof *requests);
    size_t count = 0;
    if (!requests)
        return FC_E_NOMEM;
    for (struct fc_line_plan *plan = run->plans; plan < run->plans + run->sheet.line_count; plan++)
        if (plan->line->row.key)
            requests[count++] = (struct fc_holder_request){&plan->line->row, &plan->member};
    const enum fc_err err = fc_client_row_holders(run->import->publisher->client, requests, count);
    free(requests);
    return err;
}

enum fc_err fc_lines_assign_keys(struct fc_register_run *run)
{
    struct row_indexes indexes = {};
    enum fc_err err = index_published(run, &indexes);
    for (size_t i = 0; i < run->sheet.line_count && err == FC_OK; i++)
        err = assign_key(run, &indexes, i);
    fc_hash_map_finish(&indexes.by_name);
    fc_hash_map_finish(&indexes.by_number);
    return err == FC_OK ? find_members(run) : err;
}
