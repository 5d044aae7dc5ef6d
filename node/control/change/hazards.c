/* The hazards that show in the comparison of one change with its entry. */
#include "node/control/change/internal.h"

#include <string.h>
#include <strings.h>

#include "node/control/change/titles.h"
#include "node/formats/dcat_import/generated_iris.h"
#include "node/formats/prices/dropped_plans.h"
#include "node/formats/prices/price_change.h"
#include "node/formats/prices/small_change.h"
#include "store/core/record/part.h"
#include "store/util/append.h"

enum { CHECKED_TOGETHER = 256 };

struct comparison {
    struct fc_plan *plan;
    struct fc_plan_item *item;
    struct fc_document old, new; /* each with its service */
};

/* -- price, loses and unread ------------------------------------------------------------------- */

static enum fc_err remark_on_price(const struct comparison *comparison,
                                   const struct fc_price_change *change)
{
    const struct fc_plan_options *options = &comparison->plan->options;
    const char *key = fc_plan_key_of(comparison->plan, comparison->item);
    struct fc_buf dropped = {}, text = {};
    if (change->verdict == FC_PRICE_ORDINARY && change->text[0])
        options->remark(options->remark_ctx, key, change->text);
    fc_dropped_plans_list(comparison->old.about.plans, comparison->new.about.plans, &dropped);
    if (dropped.len > 0) {
        fc_buf_format(&text, "would drop %.*s", (int)dropped.len, (const char *)dropped.data);
        fc_buf_append(&text, "", 1);
    }
    const bool has_failed = dropped.failed || text.failed;
    if (text.len > 0 && !has_failed)
        options->remark(options->remark_ctx, key, (const char *)text.data);
    fc_buf_finish(&dropped);
    fc_buf_finish(&text);
    return has_failed ? FC_E_NOMEM : FC_OK;
}

static enum fc_err check_price(const struct comparison *comparison)
{
    struct fc_plan *plan = comparison->plan;
    struct fc_price_change change;
    fc_price_change_find(&comparison->old.about, &comparison->new.about, plan->options.now_ms,
                         &change);
    const struct fc_sheet_problem problem = {
        .code = "suspicious_price", .value = change.after, .published = change.before};
    enum fc_err err = FC_OK;
    if (change.verdict == FC_PRICE_SUSPICIOUS)
        err = fc_plan_find(plan, comparison->item, FC_HAZARD_PRICE, problem, "%s", change.text);
    else if (change.verdict == FC_PRICE_COST_LOST)
        err = fc_plan_find(plan, comparison->item, FC_HAZARD_LOSES, problem,
                           "%s. Buyers who set a budget would not find it", change.text);
    if (err == FC_OK && plan->options.remark)
        err = remark_on_price(comparison, &change);
    return err;
}

static bool knows_attribute(const struct fc_description *about, size_t attribute)
{
    bool is_known = about->attributes && about->attributes->of[attribute].is_known;
    for (uint32_t i = 0; i < about->flavour_count; i++)
        is_known = is_known || about->flavours[i].values.of[attribute].is_known;
    return is_known;
}

static void name_fact(struct fc_buf *names, const char *name)
{
    fc_buf_format(names, "%s%s", names->len > 0 ? ", " : "", name);
}

/* Facts are named by their filters. Another known value is no loss. */
static enum fc_err check_facts(const struct comparison *comparison)
{
    const struct fc_description *old = &comparison->old.about, *new = &comparison->new.about;
    struct fc_buf names = {};
    for (size_t i = 0; i < FC_ATTRIBUTES; i++)
        if (knows_attribute(old, i) && !knows_attribute(new, i))
            name_fact(&names, fc_attributes[i].name);
    if (old->hosting.count > 0 && new->hosting.count == 0)
        name_fact(&names, "hosting");
    else if (old->hosting_only.count > 0 && new->hosting_only.count == 0)
        name_fact(&names, "hosting-only");
    if (old->jurisdictions.count > 0 && new->jurisdictions.count == 0)
        name_fact(&names, "jurisdiction");
    else if (old->jurisdiction_only.count > 0 && new->jurisdiction_only.count == 0)
        name_fact(&names, "jurisdiction-only");

    const bool has_lost = names.len > 0;
    fc_buf_append(&names, "", 1);
    enum fc_err err = fc_buf_check(&names);
    if (err == FC_OK && has_lost)
        err = fc_plan_find(
            comparison->plan, comparison->item, FC_HAZARD_LOSES,
            (struct fc_sheet_problem){.code = "fact_lost", .value = (const char *)names.data},
            "the offer's %s would become unknown, so buyers who filter by that would not find it",
            (const char *)names.data);
    fc_buf_finish(&names);
    return err;
}

static bool has_unread(const struct fc_description *about, const struct fc_desc_unread *wanted)
{
    for (uint32_t i = 0; i < about->not_understood.count; i++)
        if (strcmp(about->not_understood.items[i].text, wanted->text) == 0)
            return true;
    return false;
}

/* The reader of a sheet reports this itself, with the cell. */
static enum fc_err check_unread(const struct comparison *comparison)
{
    const struct fc_desc_unreads unreads = comparison->new.about.not_understood;
    if (comparison->plan->options.input != FC_PLAN_FORM)
        return FC_OK;
    for (uint32_t i = 0; i < unreads.count; i++) {
        const struct fc_desc_unread *unread = &unreads.items[i];
        if (unread->fact == FC_UNREAD_PRICE && !has_unread(&comparison->old.about, unread))
            return fc_plan_find(
                comparison->plan, comparison->item, FC_HAZARD_UNREAD,
                (struct fc_sheet_problem){.code = "unclear_value", .value = unread->text},
                "\"%.80s\" is not understood, so no price filter finds its plan", unread->text);
    }
    return FC_OK;
}

/* -- replaces ---------------------------------------------------------------------------------- */

static bool is_same_language(const struct fc_desc_text *a, const struct fc_desc_text *b)
{
    return strcasecmp(a->language ? a->language : "", b->language ? b->language : "") == 0;
}

/* Only titles in one language are compared. Portals change titles, and nobody is there to ask. */
static enum fc_err check_title(const struct comparison *comparison)
{
    const struct fc_desc_texts old = comparison->old.about.titles;
    const struct fc_desc_texts new = comparison->new.about.titles;
    const char *before = nullptr, *after = nullptr;
    /* A record without an IRI has got its key because the rest of it matches that entry. */
    const bool is_matched =
        fc_span_begins(fc_span_str(fc_plan_key_of(comparison->plan, comparison->item)),
                       fc_span_str(FC_DCAT_UNNAMED));
    if (comparison->item->names_its_entry || is_matched || !comparison->new.kind ||
        (comparison->plan->options.is_harvest && strcmp(comparison->new.kind, "service") != 0))
        return FC_OK;
    for (uint32_t i = 0; i < old.count; i++) {
        for (uint32_t j = 0; j < new.count; j++) {
            if (!is_same_language(&old.items[i], &new.items[j]))
                continue;
            before = old.items[i].text;
            after = new.items[j].text;
            if (fc_titles_are_related(before, after))
                return FC_OK;
        }
    }
    if (!before)
        return FC_OK;
    return fc_plan_find(
        comparison->plan, comparison->item, FC_HAZARD_REPLACES,
        (struct fc_sheet_problem){.code = "title_replaced", .value = before},
        "\"%.100s\" would replace the offer \"%.100s\". If they are different offers, give them "
        "different IDs",
        after, before);
}

static enum fc_err check_source(struct fc_plan *plan, struct fc_plan_item *item)
{
    const struct fc_plan_options *options = &plan->options;
    if (options->is_harvest || !options->home || !(plan->checked & FC_HAZARD_REPLACES))
        return FC_OK;
    if (!plan->has_sources) {
        const enum fc_err err =
            fc_feed_sources_read(options->home, &options->feed_key, true, &plan->sources);
        if (err != FC_OK)
            return err;
        plan->has_sources = true;
    }
    const struct fc_source *source = fc_feed_sources_owner(&plan->sources, &item->key_hash);
    if (!source)
        return FC_OK;
    return fc_plan_find(plan, item, FC_HAZARD_REPLACES,
                        (struct fc_sheet_problem){.code = "from_source", .value = source->name},
                        "the offer is harvested from the source %s, which would undo the change: "
                        "change it there",
                        source->name);
}

/* -- one change -------------------------------------------------------------------------------- */

static bool has_facts(const struct fc_description *about)
{
    return about->has_cost || about->attributes || about->hosting.count > 0 ||
           about->jurisdictions.count > 0 || about->flavour_count > 0;
}

/* `before` is empty for a new entry. */
static enum fc_err compare_documents(struct fc_plan *plan, struct fc_plan_item *item,
                                     struct fc_span before)
{
    struct comparison comparison = {.plan = plan, .item = item};
    uint32_t old_service = 0;
    enum fc_err err = fc_plan_service_of(plan, before, &old_service);
    item->changes_link = old_service != item->service;
    if (err == FC_OK && before.len > 0)
        err = fc_plan_describe_assembled(plan, before, old_service, false, &comparison.old);
    const bool needs_new = (plan->checked & (FC_HAZARD_REPLACES | FC_HAZARD_UNREAD)) ||
                           plan->options.remark || has_facts(&comparison.old.about);
    if (err == FC_OK && needs_new) {
        enum fc_err (*const checks[])(const struct comparison *) = {check_price, check_facts,
                                                                    check_unread, check_title};
        err = fc_plan_describe_assembled(plan, fc_plan_document_of(plan, item), item->service, true,
                                         &comparison.new);
        for (size_t i = 0; i < sizeof checks / sizeof checks[0] && err == FC_OK; i++)
            err = checks[i](&comparison);
    }
    fc_document_finish(&comparison.old);
    fc_document_finish(&comparison.new);
    return err;
}

/* Rows and edits keep the audience of their entry. Any other put would make it public. */
static enum fc_err choose_audience(struct fc_plan *plan, struct fc_plan_item *item)
{
    if (item->old_audience == FC_PLAN_PUBLIC || fc_plan_states_audience(plan))
        return FC_OK;
    fc_plan_note_restricted(plan);
    if (plan->options.input == FC_PLAN_ROWS ||
        plan->options.audience.otherwise == FC_AUDIENCE_UNCHANGED) {
        item->audience = item->old_audience;
        return FC_OK;
    }
    return fc_plan_find(plan, item, FC_HAZARD_EXPOSES,
                        (struct fc_sheet_problem){.code = "audience"},
                        "it is a restricted offer, and would become public");
}

/* The first unchanged document is sent all the same. The node then tells the feed's version, says
 * if the key cannot sign, and signs the first version after a recovery. */
static bool sends_unchanged(struct fc_plan *plan)
{
    const bool is_first = plan->options.input == FC_PLAN_DOCUMENTS && !plan->has_unchanged;
    plan->has_unchanged = true;
    return is_first;
}

static enum fc_err check_put(struct fc_plan *plan, struct fc_plan_item *item,
                             const struct fc_feed_item *old)
{
    enum fc_err err = choose_audience(plan, item);
    const struct fc_span document = fc_plan_document_of(plan, item);
    const bool is_same = document.len == 0 || fc_span_eq(document, old->document);
    if (is_same && item->audience == item->old_audience && !sends_unchanged(plan)) {
        item->is_void = true;
        plan->unchanged++;
        return err;
    }
    const bool is_secret = plan->options.is_outsider && item->old_audience != FC_PLAN_PUBLIC;
    const bool is_ordinary = is_same || old->document.len == 0 || is_secret || !plan->checked ||
                             fc_part_is(fc_span_str(old->key)) ||
                             (!plan->options.remark && fc_small_change_is(old->document, document));
    if (err == FC_OK && !is_ordinary)
        err = compare_documents(plan, item, old->document);
    if (err == FC_OK && document.len == 0)
        err = fc_plan_service_of(plan, old->document, &item->service);
    if (err == FC_OK && !fc_part_is(fc_span_str(old->key))) /* parts wait with their dataset */
        err = check_source(plan, item);
    if (err == FC_OK && fc_plan_restricts(item))
        err = fc_plan_note_withdrawal(plan, item, old->document);
    if (err == FC_OK && (document.len == 0 || fc_plan_restricts(item)))
        err = fc_plan_keep_old(plan, item, old);
    item->is_void = document.len == 0 && old->document.len == 0;
    return err;
}

struct batch {
    struct fc_plan *plan;
    struct fc_hash key_hashes[CHECKED_TOGETHER];
    size_t items[CHECKED_TOGETHER];
};

static enum fc_err check_item(void *ctx, size_t index, const struct fc_feed_item *old)
{
    const struct batch *batch = ctx;
    struct fc_plan *plan = batch->plan;
    struct fc_plan_item *item = &plan->items[batch->items[index]];
    item->is_checked = true;
    if (!old) {
        item->is_void = item->kind == FC_OP_PUT && item->document_len == 0;
        return FC_OK;
    }
    item->exists = true;
    item->was_withheld = !old->entry.has_document;
    item->old_audience = old->entry.audience;
    plan->existing_keys += item->kind == FC_OP_PUT;
    if (item->kind == FC_OP_PUT)
        return check_put(plan, item, old);
    if (item->kind == FC_OP_DELETE)
        return fc_plan_note_withdrawal(plan, item, old->document);
    return FC_OK;
}

enum fc_err fc_plan_check_items(struct fc_plan *plan)
{
    struct batch batch = {.plan = plan};
    const size_t first = plan->checked_count;
    enum fc_err err = FC_OK;
    while (plan->checked_count < plan->item_count && err == FC_OK) {
        size_t count = 0;
        while (plan->checked_count < plan->item_count && count < CHECKED_TOGETHER) {
            const size_t index = plan->checked_count++;
            const struct fc_plan_item *item = &plan->items[index];
            if (item->is_checked || fc_plan_feed_lacks(plan->feed, &item->key_hash))
                continue;
            batch.items[count] = index;
            batch.key_hashes[count++] = item->key_hash;
        }
        err = fc_plan_feed_read(plan->feed, batch.key_hashes, count, check_item, &batch);
    }
    for (size_t i = first; i < plan->item_count && err == FC_OK; i++) {
        struct fc_plan_item *item = &plan->items[i];
        if (item->service)
            err = fc_plan_resolve_service(plan, item->service);
        if (err == FC_OK && plan->options.input == FC_PLAN_FORM && !item->exists &&
            item->document_len > 0)
            err = compare_documents(plan, item, (struct fc_span){});
    }
    return err;
}
