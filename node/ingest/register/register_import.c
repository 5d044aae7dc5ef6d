/* A register is an issuer's list of certifications. Each row says that a holder (a participant) is
 * certified under a scheme, and may list its offers, each with the hash of its text at that time. A
 * "line" is a row as read from the sheet. A row "counts" if it attests something.
 *
 * The import gives each line its key, compares it with the row published under that key, and
 * publishes the new and changed ones. It then warns of published rows that the sheet lacks. */
#include "node/ingest/register/register_import.h"

#include "node/ingest/register/offer_lookup.h"
#include "node/ingest/register/row_key.h"
#include "store/util/sorted.h"

struct plan { /* for one line of the sheet */
    struct fc_register_line *line;
    const struct fc_holder *holder;
    struct fc_row_key key;
    enum fc_register_change change;
};

struct run {
    const struct fc_register_import *import;
    struct fc_register_sheet sheet;
    struct plan *plans;
    struct fc_hash_map by_key; /* maps a row's key to the index of the first plan that has it */
    struct fc_holders holders;
    struct fc_own_rows published; /* the register's rows that are already in the feed */
    struct fc_offer_lookup lookup;
};

/* As a column, FC_REGISTER_COLUMNS means none in particular. */
static const struct fc_register_place whole_file = {NULL, FC_REGISTER_COLUMNS};

static struct fc_register_place place_of(const struct plan *plan, enum fc_register_column column)
{
    return (struct fc_register_place){plan->line, column};
}

static struct plan *plan_of(const struct run *run, const char *key)
{
    const size_t *index = fc_hash_map_get(&run->by_key, fc_span_str(key));
    return index ? &run->plans[*index] : NULL;
}

static const struct fc_holder *find_holder(const struct run *run, const struct plan *plan)
{
    const struct fc_register_place at = place_of(plan, FC_REGISTER_HOLDER);
    const struct fc_holder *found[2];
    const char *text = plan->line->holder;
    const size_t count = fc_holders_find(&run->holders, text, found);
    if (count == 1)
        return found[0];
    if (count == 0)
        fc_register_sheet_report(&run->sheet, at, FC_REGISTER_ERROR, "unknown_holder",
                                 "no participant matches \"%.200s\": write the name, id or URL "
                                 "that fedcat participants shows",
                                 text);
    else
        fc_register_sheet_report(&run->sheet, at, FC_REGISTER_ERROR, "ambiguous_holder",
                                 "\"%.200s\" is ambiguous: it matches %zu participants, such as "
                                 "%.12s (%s) and %.12s (%s). Write the holder's id",
                                 text, count, found[0]->id_hex, found[0]->name, found[1]->id_hex,
                                 found[1]->name);
    return NULL;
}

static void report_duplicate(const struct run *run, const struct plan *plan,
                             const struct fc_register_line *other)
{
    const bool elsewhere = strcmp(other->worksheet, plan->line->worksheet) != 0;
    fc_register_sheet_report(
        &run->sheet, place_of(plan, FC_REGISTER_COLUMNS), FC_REGISTER_ERROR, "duplicate_row",
        "row %u%s%.80s has the same holder, scheme and %s, so neither is published: merge the "
        "rows, or give each its own number",
        other->number, elsewhere ? " of worksheet " : "", elsewhere ? other->worksheet : "",
        other->row.number ? "number" : "service");
}

/* Finds the line's holder, derives its key, and reports duplicate keys. A line with an error gets
 * its key too, so that its published row is not reported as absent from the sheet. */
static enum fc_err assign_key(struct run *run, size_t index)
{
    struct plan *plan = &run->plans[index];
    struct fc_register_row *row = &plan->line->row;
    plan->holder = plan->line->holder ? find_holder(run, plan) : NULL;
    if (!plan->holder || !row->scheme)
        return FC_OK;

    row->holder = plan->holder->id;
    row->holder_name = plan->holder->name;
    plan->key = fc_row_key(&run->import->publisher->participant, row);
    row->key = plan->key.text;

    const struct plan *first = plan_of(run, row->key);
    if (!first)
        return fc_hash_map_add(&run->by_key, fc_span_str(row->key), &index, sizeof index);
    if (!first->line->failed)
        report_duplicate(run, first, plan->line);
    report_duplicate(run, plan, first->line);
    return FC_OK;
}

static int compare_offers(const void *a, const void *b)
{
    const struct fc_register_offer *left = a, *right = b;
    return strcmp(left->key, right->key);
}

/* Sets the hash of each offer that the line lists, and sorts the offers by key. */
static enum fc_err resolve_offers(struct run *run, const struct plan *plan)
{
    struct fc_register_line *line = plan->line;
    for (uint32_t i = 0; i < line->row.offer_count; i++) {
        struct fc_register_offer *offer = &line->offers[i];
        const enum fc_err err = fc_offer_lookup_resolve(&run->lookup, plan->holder, offer);
        if (err != FC_OK)
            return err;
        if (fc_hash_is_zero(&offer->sha256) && !line->row.withdrawn)
            fc_register_sheet_report(&run->sheet, place_of(plan, FC_REGISTER_OFFERS),
                                     FC_REGISTER_WARNING, "unknown_offer",
                                     "%s is not in the public feed of %s yet, but is listed: check "
                                     "the key, or import again once the offer is published",
                                     offer->key, plan->holder->name);
    }
    line->row.offer_count = (uint32_t)fc_sort_unique(line->offers, line->row.offer_count,
                                                     sizeof *line->offers, compare_offers);
    return FC_OK;
}

static bool same_text(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) == 0 : a == b;
}

/* Compares what a sheet states, which excludes the hashes and the holder's name. */
static bool has_same_content(const struct fc_register_row *a, const struct fc_register_row *b)
{
    bool same = a->scheme == b->scheme && fc_hash_eq(&a->holder, &b->holder) &&
                a->withdrawn == b->withdrawn && a->offer_count == b->offer_count &&
                same_text(a->service, b->service) && same_text(a->scope, b->scope) &&
                same_text(a->number, b->number) && same_text(a->url, b->url) &&
                same_text(a->valid_from, b->valid_from) &&
                same_text(a->valid_until, b->valid_until);
    for (uint32_t i = 0; same && i < a->offer_count; i++)
        same = same_text(a->offers[i].key, b->offers[i].key);
    return same;
}

/* Called for a line with the same content as its published row, `old`. Copies the published hashes
 * of the offers into the line, because fresh hashes would hide that an offer was edited after it
 * was certified. Only an offer that had no hash and is now in its feed keeps its fresh one. Returns
 * whether there is such an offer. */
static bool carry_over_hashes(const struct run *run, const struct plan *plan,
                              const struct fc_register_row *old)
{
    bool has_new_hash = false;
    for (uint32_t i = 0; i < old->offer_count; i++) {
        struct fc_register_offer *offer = &plan->line->offers[i];
        const struct fc_hash *old_hash = &old->offers[i].sha256;
        const bool is_in_feed = !old->withdrawn && !fc_hash_is_zero(&offer->sha256);
        if (fc_hash_is_zero(old_hash) && is_in_feed) {
            has_new_hash = true;
            continue;
        }
        if (is_in_feed && !fc_hash_eq(old_hash, &offer->sha256))
            fc_register_sheet_report(&run->sheet, place_of(plan, FC_REGISTER_OFFERS),
                                     FC_REGISTER_NOTE, "offer_edited",
                                     "%s was edited after this row listed it, and is shown so "
                                     "until the row changes",
                                     offer->key);
        offer->sha256 = *old_hash;
    }
    return has_new_hash;
}

static enum fc_register_change classify_change(const struct run *run, const struct plan *plan,
                                               const struct fc_own_row *old)
{
    const struct fc_register_row *row = &plan->line->row;
    if (!old)
        return FC_REGISTER_NEW;
    if (!old->readable || !has_same_content(row, &old->row))
        return FC_REGISTER_CHANGED;
    if (carry_over_hashes(run, plan, &old->row) ||
        !same_text(row->holder_name, old->row.holder_name))
        return FC_REGISTER_CHANGED;
    return FC_REGISTER_UNCHANGED;
}

/* Reports where a valid row does less, or more, than its author may expect. */
static void warn_of_surprising_effects(const struct run *run, const struct plan *plan,
                                       const struct fc_own_row *old)
{
    const struct fc_register_sheet *sheet = &run->sheet;
    const struct fc_register_row *row = &plan->line->row;
    if (fc_hash_eq(&row->holder, &run->import->publisher->participant))
        fc_register_sheet_report(sheet, place_of(plan, FC_REGISTER_HOLDER), FC_REGISTER_WARNING,
                                 "own_offer",
                                 "the row never counts, because no participant can attest itself");
    if (row->service && row->offer_count == 0)
        fc_register_sheet_report(sheet, place_of(plan, FC_REGISTER_SERVICE), FC_REGISTER_NOTE,
                                 "provider_only",
                                 "the row attests only the provider: to attest the service, put "
                                 "the keys of its offers in the column \"offers\"");
    if (old && old->row.withdrawn)
        fc_register_sheet_report(sheet, place_of(plan, FC_REGISTER_STATUS), FC_REGISTER_WARNING,
                                 "reinstated",
                                 "the row was withdrawn, and this sheet makes it valid again");
    if (old && old->status != FC_STATUS_ACTIVE)
        fc_register_sheet_report(
            sheet, place_of(plan, FC_REGISTER_STATUS), FC_REGISTER_WARNING, "inactive_entry",
            "the row does not count while its entry is %s: run fedcat set-status active %s",
            fc_status_name(old->status), row->key);
}

/* Sets `plan->change` by comparing the line with its published row. For a line with an error,
 * `change` keeps its initial value, FC_REGISTER_FAILED. */
static enum fc_err plan_line(struct run *run, struct plan *plan)
{
    const struct fc_register_row *row = &plan->line->row;
    if (!plan->holder || !row->key)
        return FC_OK;
    const struct fc_own_row *old = fc_own_rows_find(&run->published, row->key);
    if (plan->line->failed) {
        if (old && fc_own_row_can_attest(old, run->import->now_ms))
            fc_register_sheet_report(
                &run->sheet, place_of(plan, FC_REGISTER_COLUMNS), FC_REGISTER_WARNING, "kept_row",
                "the row has an error, so %s still counts as it was published", row->key);
        return FC_OK;
    }

    const enum fc_err err = resolve_offers(run, plan);
    if (err != FC_OK)
        return err;
    plan->change = classify_change(run, plan, old);
    if (!row->withdrawn)
        warn_of_surprising_effects(run, plan, old);
    return FC_OK;
}

static bool is_valid_row_of(const struct fc_register_line *line, const struct fc_code *scheme)
{
    return !line->failed && !line->row.withdrawn && line->row.scheme == scheme;
}

/* Warns once for each scheme that the issuer may not attest, at the first line that uses it. */
static void check_schemes(const struct run *run, const struct fc_issuer *issuer)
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

static void check_issuer(const struct run *run)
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
                                 "yet: ask them to run fedcat rules issuer add",
                                 publisher->name);
}

static void on_refused(void *ctx, const char *key, const char *text)
{
    const struct run *run = ctx;
    struct plan *plan = plan_of(run, key);
    if (!plan)
        return;
    plan->change = FC_REGISTER_FAILED;
    fc_register_sheet_report(&run->sheet, place_of(plan, FC_REGISTER_COLUMNS), FC_REGISTER_ERROR,
                             "refused", "%s", text);
}

static enum fc_err publish_rows(struct run *run)
{
    struct fc_publisher *publisher = run->import->publisher;
    const struct fc_batch_config config = {
        .ops_max = publisher->ops_max, .publisher = publisher, .ctx = run, .fault = on_refused};
    struct fc_batch *batch = NULL;
    enum fc_err err = fc_batch_create(&config, &batch);
    for (size_t i = 0; i < run->sheet.line_count && err == FC_OK; i++) {
        const struct plan *plan = &run->plans[i];
        if (plan->change == FC_REGISTER_NEW || plan->change == FC_REGISTER_CHANGED)
            err = fc_own_row_publish(batch, &plan->line->row);
    }
    if (err == FC_OK)
        err = fc_batch_flush(batch);
    fc_batch_destroy(batch);
    return err;
}

/* Warns if a published row still counts, but the sheet lacks it. If the import is for one scheme,
 * rows of the schemes that it does not cover are ignored. */
static void report_absent(const struct run *run, const struct fc_own_row *own)
{
    const struct fc_register_import *import = run->import;
    const struct fc_register_row *row = &own->row;
    const char *name = row->service ? row->service : row->number;
    if (!fc_own_row_can_attest(own, import->now_ms) || plan_of(run, row->key) ||
        (import->options.scheme && !fc_register_sheet_covers(import->options.scheme, row->scheme)))
        return;
    fc_register_sheet_report(&run->sheet, whole_file, FC_REGISTER_WARNING, "absent_row",
                             "%s for %.200s%s%.200s is absent from the sheet, but still counts. To "
                             "withdraw it, list it with the status \"withdrawn\", or run: fedcat "
                             "register withdraw %s",
                             row->scheme->name,
                             row->holder_name ? row->holder_name : fc_hex_of(&row->holder),
                             name ? ", " : "", name ? name : "", row->key);
    import->absent(import->options.ctx, own);
}

static enum fc_err plan_all(struct run *run)
{
    const struct fc_publisher *publisher = run->import->publisher;
    const size_t count = run->sheet.line_count;
    run->plans = calloc(count + 1, sizeof *run->plans);
    if (!run->plans)
        return FC_E_NOMEM;
    enum fc_err err = fc_holders_load(&run->holders, publisher->client);
    if (err == FC_OK)
        err = fc_own_rows_load(&run->published, publisher->client, &publisher->participant);

    for (size_t i = 0; i < count; i++)
        run->plans[i].line = &run->sheet.lines[i];
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = assign_key(run, i);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = plan_line(run, &run->plans[i]);
    return err;
}

static void report_results(const struct run *run)
{
    const struct fc_register_import *import = run->import;
    for (size_t i = 0; i < run->published.count; i++)
        report_absent(run, &run->published.items[i]);
    check_issuer(run);
    for (size_t i = 0; i < run->sheet.line_count; i++)
        import->line(import->options.ctx, run->plans[i].line, run->plans[i].change);
}

enum fc_err fc_register_import(const struct fc_register_import *import, bool *unreadable)
{
    struct run run = {.import = import, .lookup.client = import->publisher->client};
    enum fc_err err = fc_register_sheet_read(&run.sheet, import->bytes, &import->options);
    *unreadable = err == FC_E_FORMAT || err == FC_E_BOUND;
    if (err == FC_OK)
        err = plan_all(&run);
    if (err == FC_OK && !import->dry_run)
        err = publish_rows(&run);
    if (err == FC_OK)
        report_results(&run);
    fc_offer_lookup_finish(&run.lookup);
    fc_own_rows_finish(&run.published);
    fc_holders_finish(&run.holders);
    fc_hash_map_finish(&run.by_key);
    free(run.plans);
    fc_register_sheet_finish(&run.sheet);
    return err;
}
