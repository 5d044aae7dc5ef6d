/* Warnings in `review`. An applicant is a possible duplicate if its name, URL or key is already
 * another participant's. There is also a warning if the file given with --records is older than the
 * items. */
#include "node/cmd/review/internal.h"

#include "node/governance/records_age.h"
#include "node/governance/summary/duplicates.h"
#include "store/core/ledger/decisions/numbers.h"

/* Fills in the item's `duplicates` and `shared_site` as lines of text, and `conflicts` with the
 * same information as a JSON array. */
static enum fc_err describe_conflicts(const struct fc_duplicates *index,
                                      struct fc_review_item *item)
{
    struct fc_json *json = fc_json_create();
    fc_json_array(json, nullptr);
    fc_duplicates_describe(index, &item->parsed, &item->duplicates, json);
    fc_duplicates_describe_site(index, &item->parsed, &item->shared_site, json);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, &item->conflicts);
    fc_json_destroy(json);
    if (err != FC_OK)
        return err;
    return fc_buf_check(&item->duplicates);
}

enum fc_exit fc_review_find_duplicates(struct fc_cli *cli, const struct fc_ledger *ledger,
                                       const char *records, struct fc_review *review)
{
    for (size_t i = 0; records && i < review->count; i++)
        if (fc_records_warn_behind(cli, records, ledger, &review->items[i].parsed))
            break;

    struct fc_duplicates *index = fc_duplicates_create(ledger);
    enum fc_err err = index ? FC_OK : FC_E_NOMEM;
    for (size_t i = 0; i < review->count && err == FC_OK; i++)
        err = fc_duplicates_add(index, &review->items[i].parsed);
    for (size_t i = 0; i < review->count && err == FC_OK; i++)
        err = describe_conflicts(index, &review->items[i]);
    fc_duplicates_destroy(index);
    if (err == FC_OK)
        return FC_EXIT_OK;
    return fc_cli_fail(cli, err, "cannot check for duplicates");
}

void fc_review_duplicates_print(const struct fc_review_item *item)
{
    for (struct fc_span rest = fc_buf_span(&item->duplicates); rest.len > 0;) {
        const struct fc_span line = fc_span_take(&rest, '\n');
        printf("    WARNING: possible duplicate: %.*s\n", (int)line.len, (const char *)line.data);
    }
    if (item->shared_site.len > 0)
        printf("    WARNING: %.*s", (int)item->shared_site.len,
               (const char *)item->shared_site.data);
}

void fc_review_duplicates_json(struct fc_json *json, const struct fc_review_item *item)
{
    fc_json_array(json, "duplicates");
    for (struct fc_span rest = fc_buf_span(&item->duplicates); rest.len > 0;)
        fc_json_span(json, nullptr, fc_span_take(&rest, '\n'));
    fc_json_end(json);
    fc_json_made(json, "conflicts", fc_buf_span(&item->conflicts)); /* inserted as raw JSON */
}

void fc_review_skip_duplicates(const struct fc_cli *cli, struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen || item->duplicates.len == 0 || fc_tally_complete(&item->tally))
            continue;
        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli,
                    "%.8s was not signed: its name, URL or key is already another "
                    "participant's. If it is no duplicate, sign it with --only %.8s",
                    hex, hex);
    }
}

void fc_review_skip_far_ahead(const struct fc_cli *cli, const struct fc_ledger *ledger,
                              struct fc_review *review)
{
    for (size_t i = 0; i < review->count; i++) {
        struct fc_review_item *item = &review->items[i];
        if (!item->chosen || !fc_ledger_record_is_far_ahead(ledger, &item->parsed))
            continue;
        item->chosen = false;
        review->skipped = true;
        const char *hex = fc_hex_of(&item->stable_id);
        fc_cli_warn(cli,
                    "%.8s was not signed: its numbers are so high that it may block the "
                    "participant. Decline it, or sign it anyway with --only %.8s",
                    hex, hex);
    }
}
