/* The import gives each line its key, compares it with the row published under that key, and
 * publishes the new and changed ones. Published rows that the sheet lacks are ended if the list is
 * complete, and otherwise only reported. */
#include "node/ingest/register/register_import.h"

#include "node/control/cli/rules/registers_client.h"
#include "node/ingest/import/deletions.h"
#include "node/ingest/register/import_run.h"

#include <stdlib.h>

static const struct fc_register_place whole_file = {nullptr, FC_REGISTER_COLUMNS};

/* -- whether the rows count -------------------------------------------------------------------- */

static bool is_valid_row_of(const struct fc_register_line *line, const struct fc_code *scheme)
{
    return !line->failed && !line->row.withdrawn && line->row.scheme == scheme;
}

/* Warns once for each scheme that the issuer may not attest, at the first line that uses it. */
static void check_schemes(const struct fc_register_run *run, const struct fc_issuer *issuer)
{
    const struct fc_register_sheet *sheet = &run->sheet;
    size_t position = 0;
    for (;;) {
        const struct fc_code *scheme = fc_code_each(FC_CODES_SCHEME, &position);
        if (!scheme)
            break;
        size_t i = 0;
        while (i < sheet->line_count && !is_valid_row_of(&sheet->lines[i], scheme))
            i++;
        if (i < sheet->line_count && !fc_issuer_may_attest(issuer, scheme))
            fc_register_sheet_report(
                sheet, (struct fc_register_place){&sheet->lines[i], FC_REGISTER_SCHEME},
                FC_REGISTER_WARNING, "scheme_not_permitted",
                "the governors do not permit %s to attest %s, so no row for it counts: ask them "
                "to add the scheme %s",
                run->import->publisher->name, scheme->name, scheme->code);
    }
}

static void check_issuer(const struct fc_register_run *run)
{
    const struct fc_publisher *publisher = run->import->publisher;
    const struct fc_issuers *issuers = run->import->issuers;
    const struct fc_issuer *issuer = fc_issuers_find(issuers, fc_hex_of(&publisher->participant));
    if (issuer)
        check_schemes(run, issuer);
    else if (issuers->state == FC_ISSUERS_UNAVAILABLE || issuers->state == FC_ISSUERS_MALFORMED)
        fc_register_sheet_report(&run->sheet, whole_file, FC_REGISTER_WARNING, "issuers_unusable",
                                 "the governors' list of issuers is %s on this node, so no row "
                                 "counts here",
                                 fc_issuers_state_name(issuers->state));
    else
        fc_register_sheet_report(&run->sheet, whole_file, FC_REGISTER_WARNING, "issuer_not_trusted",
                                 "the governors have not named %s as an issuer, so no row counts "
                                 "yet: ask them to run fedcat rules issuer add. A mirror needs "
                                 "fedcat rules mirror add and fedcat source add instead",
                                 publisher->name);
}

static enum fc_err check_mirror(const struct fc_register_run *run)
{
    const struct fc_publisher *publisher = run->import->publisher;
    struct fc_mirrors mirrors;
    const enum fc_err err = fc_client_mirrors(publisher->client, &mirrors);
    const struct fc_mirror *mirror = fc_mirrors_find(&mirrors, &publisher->participant, run->list);
    if (mirror)
        check_schemes(run, &mirror->issuer);
    else if (err == FC_OK)
        fc_register_sheet_report(&run->sheet, whole_file, FC_REGISTER_WARNING, "not_a_mirror",
                                 "the governors have not named %s as a mirror of exactly this URL, "
                                 "so no row counts yet: see fedcat rules mirror list",
                                 publisher->name);
    fc_mirrors_finish(&mirrors);
    return err;
}

/* -- absent rows ------------------------------------------------------------------------------- */

/* If the import is for one scheme, it says nothing about rows of the others. */
static bool should_be_listed(const struct fc_register_run *run, const struct fc_own_row *own)
{
    const struct fc_code *scheme = run->import->options.scheme;
    return fc_register_run_covers(run, own) && fc_own_row_can_attest(own, run->import->now_ms) &&
           (!scheme || fc_register_sheet_covers(scheme, own->row.scheme));
}

static bool is_absent(const struct fc_register_run *run, const struct fc_own_row *own)
{
    return should_be_listed(run, own) && !fc_line_plan_of(run, own->row.key);
}

/* A line with an error may be any of the absent rows, so none ends then. */
static void decide_on_absent(struct fc_register_run *run)
{
    const struct fc_register_import *import = run->import;
    struct fc_harvest_counts counts = {};
    bool is_complete = import->limit && !import->has_gaps;
    for (size_t i = 0; i < run->sheet.line_count; i++)
        is_complete &= !run->sheet.lines[i].failed;
    for (size_t i = 0; i < run->published.count; i++) {
        counts.earlier += should_be_listed(run, &run->published.items[i]);
        counts.gone += is_absent(run, &run->published.items[i]);
    }
    run->result->too_many =
        is_complete && !fc_deletion_limit_allows(import->limit, counts.gone, counts.earlier);
    if (is_complete && !run->result->too_many)
        run->result->ended = counts.gone;
    else
        run->result->kept = counts.gone;
}

static void report_absent(const struct fc_register_run *run, const struct fc_own_row *own)
{
    const struct fc_register_row *row = &own->row;
    const char *name = row->service ? row->service : row->number;
    if (!run->import->limit)
        fc_register_sheet_report(
            &run->sheet, whole_file, FC_REGISTER_WARNING, "absent_row",
            "%s for %.200s%s%.200s is absent from the sheet, but still counts. To withdraw it, "
            "list it with the status \"withdrawn\", or run: fedcat register withdraw %s",
            row->scheme->name, row->holder_name ? row->holder_name : fc_hex_of(&row->holder),
            name ? ", " : "", name ? name : "", row->key);
    run->import->absent(run->import->options.ctx, own);
}

/* -- publishing -------------------------------------------------------------------------------- */

static void on_refused(void *ctx, const char *key, const char *text)
{
    const struct fc_register_run *run = ctx;
    struct fc_line_plan *plan = fc_line_plan_of(run, key);
    if (plan) {
        plan->change = FC_REGISTER_FAILED;
    } else if (run->result->ended > 0) {
        run->result->ended--;
        run->result->kept++;
    }
    fc_register_sheet_report(&run->sheet, fc_line_place(plan, FC_REGISTER_COLUMNS),
                             FC_REGISTER_ERROR, "refused", "%s%s%s", plan ? "" : key,
                             plan ? "" : ": ", text);
}

static enum fc_err publish_rows(struct fc_register_run *run)
{
    struct fc_publisher *publisher = run->import->publisher;
    const struct fc_batch_config config = {.ops_max = publisher->ops_max,
                                           .publisher = publisher,
                                           .ctx = run,
                                           .fault = on_refused,
                                           .review.input = FC_PLAN_OWN};
    const bool ends_absent = run->result->ended > 0;
    struct fc_batch *batch = nullptr;
    enum fc_err err = fc_batch_create(&config, &batch);
    for (size_t i = 0; ends_absent && i < run->published.count && err == FC_OK; i++) {
        struct fc_register_row row = run->published.items[i].row;
        row.withdrawn = row.absent = true;
        if (is_absent(run, &run->published.items[i]))
            err = fc_own_row_publish(batch, &row);
    }
    for (size_t i = 0; i < run->sheet.line_count && err == FC_OK; i++) {
        const struct fc_line_plan *plan = &run->plans[i];
        if (plan->change == FC_REGISTER_NEW || plan->change == FC_REGISTER_CHANGED)
            err = fc_own_row_publish(batch, &plan->line->row);
    }
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    fc_batch_destroy(batch);
    return err;
}

static enum fc_err plan_all(struct fc_register_run *run)
{
    const struct fc_publisher *publisher = run->import->publisher;
    run->plans = calloc(run->sheet.line_count + 1, sizeof *run->plans);
    if (!run->plans)
        return FC_E_NOMEM;
    for (size_t i = 0; i < run->sheet.line_count; i++)
        run->plans[i].line = &run->sheet.lines[i];
    enum fc_err err = fc_holders_load(&run->holders, publisher->client);
    if (err == FC_OK)
        err = fc_own_rows_load(&run->published, publisher->client, &publisher->participant);
    if (err == FC_OK)
        err = fc_lines_assign_keys(run);
    if (err == FC_OK)
        err = fc_lines_compare(run);
    if (err == FC_OK)
        decide_on_absent(run);
    return err;
}

static enum fc_err report_results(const struct fc_register_run *run)
{
    const struct fc_register_import *import = run->import;
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < run->published.count; i++)
        if (is_absent(run, &run->published.items[i]))
            report_absent(run, &run->published.items[i]);
    if (run->list)
        err = check_mirror(run);
    else
        check_issuer(run);
    for (size_t i = 0; i < run->sheet.line_count; i++)
        import->line(import->options.ctx, run->plans[i].line, run->plans[i].change);
    return err;
}

enum fc_err fc_register_import(const struct fc_register_import *import,
                               struct fc_register_result *out)
{
    char list_key[FC_LIST_KEY_BYTES];
    struct fc_register_run run = {
        .import = import,
        .result = out,
        .list = import->mirror_url ? fc_list_key(import->mirror_url, list_key) : nullptr,
        .lookup.client = import->publisher->client};
    enum fc_err err = fc_register_sheet_read(&run.sheet, import->bytes, &import->options);
    *out = (struct fc_register_result){.is_unreadable = err == FC_E_FORMAT || err == FC_E_BOUND};
    if (err == FC_OK)
        err = plan_all(&run);
    if (err == FC_OK && !import->dry_run)
        err = publish_rows(&run);
    if (err == FC_OK)
        err = report_results(&run);
    fc_offer_lookup_finish(&run.lookup);
    fc_own_rows_finish(&run.published);
    fc_holders_finish(&run.holders);
    fc_hash_map_finish(&run.by_key);
    free(run.plans);
    fc_register_sheet_finish(&run.sheet);
    return err;
}
