/* An import never renews the digests that the register has of an offer, because that would hide an
 * edit. This also holds for a renewal under a new number, which is another row. */
#include "node/ingest/register/import_run.h"
#include "store/util/sorted.h"

/* An offer with digests in a published row. */
struct recorded {
    const struct fc_register_offer *offer;
    const struct fc_own_row *own;
};

struct comparison {
    struct fc_register_run *run;
    struct recorded *recorded; /* by the offer's key */
    size_t count;
};

static int compare_offers(const void *a, const void *b)
{
    const struct fc_register_offer *left = a, *right = b;
    return strcmp(left->key, right->key);
}

static int compare_recorded(const void *a, const void *b)
{
    const struct recorded *left = a, *right = b;
    const int order = compare_offers(left->offer, right->offer);
    return order != 0 ? order : strcmp(left->own->row.key, right->own->row.key);
}

static enum fc_err list_recorded(const struct fc_register_run *run, struct fc_buf *out)
{
    for (size_t i = 0; i < run->published.count; i++) {
        const struct fc_own_row *own = &run->published.items[i];
        for (uint32_t k = 0; fc_register_run_covers(run, own) && k < own->row.offer_count; k++)
            if (!fc_hash_is_zero(&own->row.offers[k].sha256))
                fc_buf_append(out, &(struct recorded){&own->row.offers[k], own},
                              sizeof(struct recorded));
    }
    if (out->len > 0)
        qsort(out->data, out->len / sizeof(struct recorded), sizeof(struct recorded),
              compare_recorded);
    return fc_buf_check(out);
}

static const char *family_of(const struct fc_code *scheme)
{
    return scheme->family ? scheme->family : scheme->code;
}

/* Returns what the line's own row recorded of the offer. Failing that, it is what another row of
 * the scheme did, by preference one in which the issuer has accepted the offer as it is `now`. */
static const struct fc_register_offer *find_recorded(const struct comparison *comparison,
                                                     const struct fc_line_plan *plan,
                                                     const struct fc_register_offer *now)
{
    const struct recorded *all = comparison->recorded;
    const struct fc_register_offer *found = nullptr;
    for (size_t at = fc_lower_bound(i, comparison->count, compare_offers(all[i].offer, now) < 0);
         at < comparison->count && compare_offers(all[at].offer, now) == 0; at++) {
        const struct fc_register_row *row = &all[at].own->row;
        if (all[at].own == plan->old)
            return all[at].offer;
        if (strcmp(family_of(row->scheme), family_of(plan->line->row.scheme)) == 0 &&
            (fc_hash_is_zero(&row->holder) || fc_hash_eq(&row->holder, &plan->member)) &&
            (!found || !fc_register_offer_was_edited(all[at].offer, now)))
            found = all[at].offer;
    }
    return found;
}

/* Gives each offer that the line lists its present digests, and sorts the offers by key. */
static enum fc_err resolve_offers(struct fc_register_run *run, const struct fc_line_plan *plan)
{
    struct fc_register_line *line = plan->line;
    const struct fc_holder *holder = fc_holders_find_id(&run->holders, &plan->member);
    for (uint32_t i = 0; holder && i < line->row.offer_count; i++) {
        struct fc_register_offer *offer = &line->offers[i];
        const enum fc_err err = fc_offer_lookup_resolve(&run->lookup, holder, offer);
        if (err != FC_OK)
            return err;
        if (fc_hash_is_zero(&offer->sha256) && !line->row.withdrawn)
            fc_register_sheet_report(&run->sheet, fc_line_place(plan, FC_REGISTER_OFFERS),
                                     FC_REGISTER_WARNING, "unknown_offer",
                                     "%s is not in the public feed of %s yet, but is listed: check "
                                     "the key, or import again once the offer is published",
                                     offer->key, holder->name);
    }
    line->row.offer_count = (uint32_t)fc_sort_unique(line->offers, line->row.offer_count,
                                                     sizeof *line->offers, compare_offers);
    return FC_OK;
}

/* Release 0.5 recorded no digest of the linked entries. An unedited offer gets one when its row is
 * next written. */
static void keep_recorded_digests(const struct comparison *comparison,
                                  const struct fc_line_plan *plan)
{
    const struct fc_register_row *row = &plan->line->row;
    for (uint32_t i = 0; i < row->offer_count; i++) {
        struct fc_register_offer *offer = &plan->line->offers[i];
        const struct fc_register_offer *recorded = find_recorded(comparison, plan, offer);
        if (!recorded)
            continue;
        const bool was_edited = fc_register_offer_was_edited(recorded, offer);
        if (was_edited && !row->withdrawn)
            fc_register_sheet_report(&comparison->run->sheet,
                                     fc_line_place(plan, FC_REGISTER_OFFERS), FC_REGISTER_NOTE,
                                     "offer_edited",
                                     "%s was edited after the register listed it, and is shown so. "
                                     "If the certificate still applies, run: fedcat register "
                                     "accept %s",
                                     offer->key, row->key);
        offer->sha256 = recorded->sha256;
        if (!fc_hash_is_zero(&recorded->title_sha256))
            offer->title_sha256 = recorded->title_sha256;
        if (was_edited || !fc_hash_is_zero(&recorded->linked_sha256))
            offer->linked_sha256 = recorded->linked_sha256;
    }
}

static bool has_same_holder(const struct fc_register_row *a, const struct fc_register_row *b)
{
    bool same = fc_hash_eq(&a->holder, &b->holder) &&
                fc_row_texts_equal(a->holder_name, b->holder_name) &&
                fc_row_texts_equal(a->website, b->website) &&
                a->company_numbers.count == b->company_numbers.count;
    for (uint32_t i = 0; same && i < a->company_numbers.count; i++)
        same = strcmp(a->company_numbers.items[i], b->company_numbers.items[i]) == 0;
    return same;
}

static bool is_unchanged(const struct fc_register_row *row, const struct fc_register_row *old)
{
    bool same =
        has_same_holder(row, old) && row->scheme == old->scheme &&
        row->withdrawn == old->withdrawn && !old->absent && !old->manual &&
        row->offer_count == old->offer_count && fc_row_texts_equal(row->service, old->service) &&
        fc_row_texts_equal(row->scope, old->scope) &&
        fc_row_texts_equal(row->number, old->number) && fc_row_texts_equal(row->url, old->url) &&
        fc_row_texts_equal(row->valid_from, old->valid_from) &&
        fc_row_texts_equal(row->valid_until, old->valid_until);
    for (uint32_t i = 0; same && i < row->offer_count; i++)
        same = strcmp(row->offers[i].key, old->offers[i].key) == 0 &&
               (row->withdrawn || fc_hash_eq(&row->offers[i].sha256, &old->offers[i].sha256));
    return same;
}

/* Reports where a valid row does less, or more, than its author may expect. */
static void warn_of_surprising_effects(const struct fc_register_run *run,
                                       const struct fc_line_plan *plan)
{
    const struct fc_register_sheet *sheet = &run->sheet;
    const struct fc_register_row *row = &plan->line->row;
    const struct fc_own_row *old = plan->old;
    if (fc_hash_eq(&plan->member, &run->import->publisher->participant))
        fc_register_sheet_report(sheet, fc_line_place(plan, FC_REGISTER_HOLDER),
                                 FC_REGISTER_WARNING, "own_offer",
                                 "the row never counts, because no participant can attest itself");
    if (plan->namesake && fc_hash_is_zero(&plan->member))
        fc_register_sheet_report(
            sheet, fc_line_place(plan, FC_REGISTER_HOLDER), FC_REGISTER_WARNING, "unmatched_holder",
            "%.200s (%s, %.200s) may be the member %s, whose recorded "
            "identities do not match. If so, ask the governors to run fedcat "
            "rules identity set",
            plan->line->holder,
            row->company_numbers.count > 0 ? row->company_numbers.items[0] : "no company number",
            row->website ? row->website : "no website", plan->namesake->name);
    if (row->service && row->offer_count == 0 && !row->list && !fc_hash_is_zero(&plan->member))
        fc_register_sheet_report(sheet, fc_line_place(plan, FC_REGISTER_SERVICE), FC_REGISTER_NOTE,
                                 "provider_only",
                                 "the row attests only the provider: to attest the service, put "
                                 "the keys of its offers in the column \"offers\"");
    if (old && old->status != FC_STATUS_ACTIVE)
        fc_register_sheet_report(
            sheet, fc_line_place(plan, FC_REGISTER_STATUS), FC_REGISTER_WARNING, "inactive_entry",
            "the row does not count while its entry is %s: run fedcat set-status active %s",
            fc_status_name(old->status), row->key);
}

/* After `register withdraw`, the sheet calls the certificate valid until someone corrects it. */
static bool would_undo_withdrawal(const struct fc_line_plan *plan)
{
    return plan->old && plan->old->row.manual && !plan->line->row.withdrawn;
}

/* For a line with an error, `plan->change` keeps its initial value, FC_REGISTER_FAILED. */
static enum fc_err compare_line(const struct comparison *comparison, struct fc_line_plan *plan)
{
    struct fc_register_run *run = comparison->run;
    const struct fc_register_row *row = &plan->line->row;
    const struct fc_own_row *old = plan->old;
    if (row->key && plan->line->failed && old && fc_own_row_can_attest(old, run->import->now_ms))
        fc_register_sheet_report(
            &run->sheet, fc_line_place(plan, FC_REGISTER_COLUMNS), FC_REGISTER_WARNING, "kept_row",
            "the row has an error, so %s still counts as it was published", row->key);
    if (!row->key || plan->line->failed)
        return FC_OK;

    if (would_undo_withdrawal(plan)) {
        fc_register_sheet_report(&run->sheet, fc_line_place(plan, FC_REGISTER_STATUS),
                                 FC_REGISTER_ERROR, "reinstated",
                                 "the row was withdrawn with fedcat register withdraw, and stays "
                                 "so: change its status here too. To undo the withdrawal, run "
                                 "fedcat delete %s, and import again",
                                 row->key);
        return FC_OK;
    }

    const enum fc_err err = resolve_offers(run, plan);
    if (err != FC_OK)
        return err;
    keep_recorded_digests(comparison, plan);
    plan->change = old ? FC_REGISTER_CHANGED : FC_REGISTER_NEW;
    if (old && old->readable && is_unchanged(row, &old->row))
        plan->change = FC_REGISTER_UNCHANGED;
    if (!row->withdrawn) {
        run->result->waiting += fc_hash_is_zero(&plan->member);
        warn_of_surprising_effects(run, plan);
    }
    return FC_OK;
}

enum fc_err fc_lines_compare(struct fc_register_run *run)
{
    struct fc_buf recorded = {};
    enum fc_err err = list_recorded(run, &recorded);
    const struct comparison comparison = {run, (struct recorded *)(void *)recorded.data,
                                          recorded.len / sizeof(struct recorded)};
    for (size_t i = 0; i < run->sheet.line_count && err == FC_OK; i++)
        err = compare_line(&comparison, &run->plans[i]);
    fc_buf_finish(&recorded);
    return err;
}
