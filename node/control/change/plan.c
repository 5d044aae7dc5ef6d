/* Builds a plan, and streams the changes that need not wait for its review. */
#include "node/control/change/internal.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/record/part.h"

enum { STREAMED_ITEMS = 256 }; /* are checked together */

/* The table of hazards: those that hold a change of each input, and those that only warn. */
static const struct {
    fc_hazards holding, warning;
} reviews[] = {
    [FC_PLAN_DOCUMENTS] = {FC_HAZARD_EXPOSES,
                           FC_HAZARD_PRICE | FC_HAZARD_LOSES | FC_HAZARD_ORPHANS},
    [FC_PLAN_FORM] = {~(fc_hazards)FC_HAZARD_REPLACES, 0},
    [FC_PLAN_ROWS] = {~0U, 0},
    [FC_PLAN_CATALOGUE] = {~(fc_hazards)(FC_HAZARD_LOSES | FC_HAZARD_UNREAD), FC_HAZARD_LOSES},
    [FC_PLAN_RECORDS] = {FC_HAZARD_PRICE | FC_HAZARD_EXPOSES | FC_HAZARD_HIDDEN,
                         FC_HAZARD_LOSES | FC_HAZARD_ORPHANS},
    [FC_PLAN_DELETIONS] = {FC_HAZARD_ORPHANS | FC_HAZARD_DELETES, 0},
    [FC_PLAN_OWN] = {0, 0},
};

enum fc_err fc_plan_create(struct fc_plan_feed *feed, const struct fc_plan_options *options,
                           struct fc_plan **out)
{
    struct fc_plan *plan = calloc(1, sizeof *plan);
    *out = plan;
    if (!plan)
        return FC_E_NOMEM;
    plan->feed = feed;
    plan->options = *options;
    plan->checked = reviews[options->input].holding | reviews[options->input].warning;
    plan->holding = reviews[options->input].holding & ~options->accepted;
    /* A harvest says "public" only to take its own offers back from its group. */
    if (options->audience.is_public && !options->is_harvest)
        plan->holding &= ~(fc_hazards)FC_HAZARD_EXPOSES;
    const char *group = options->audience.group;
    return fc_plan_feed_audience(feed, fc_span_str(group ? group : ""), &plan->audience);
}

void fc_plan_destroy(struct fc_plan *plan)
{
    if (!plan)
        return;
    fc_spill_free(plan->items, plan->item_cap * sizeof *plan->items);
    fc_spill_text_finish(&plan->texts);
    fc_hash_map_finish(&plan->keys);
    fc_hazard_findings_finish(&plan->findings);
    fc_plan_services_finish(plan);
    fc_spill_free(plan->sizes, plan->size_cap * sizeof *plan->sizes);
    free(plan->twins.existing);
    free(plan->twins.items);
    fc_hash_map_finish(&plan->twins.protected);
    fc_feed_sources_finish(&plan->sources);
    free(plan);
}

struct fc_plan_feed *fc_plan_feed_of(const struct fc_plan *plan)
{
    return plan->feed;
}

const struct fc_plan_options *fc_plan_options_of(const struct fc_plan *plan)
{
    return &plan->options;
}

/* -- building ---------------------------------------------------------------------------------- */

void fc_plan_stream(struct fc_plan *plan, fc_change_visit *each, void *ctx)
{
    const struct fc_hazard_findings *found = plan->options.input_findings;
    /* In each of these cases, a later change can decide whether an earlier one is held. */
    if (plan->options.is_strict || plan->options.input == FC_PLAN_ROWS || plan->item_count > 0 ||
        (found && found->count > 0) ||
        ((plan->checked & FC_HAZARD_DUPLICATE) && !plan->options.lacks_nothing) ||
        fc_plan_feed_has_restricted(plan->feed) || fc_plan_feed_has_labels(plan))
        return;
    plan->stream = each;
    plan->stream_ctx = ctx;
}

/* A size waits for its service, which may come later. */
static bool has_public_service(const struct fc_plan *plan, const struct fc_plan_item *item)
{
    const struct fc_plan_service *service = &plan->services[item->service - 1];
    const struct fc_plan_key *key = fc_plan_key(plan, &service->key_hash);
    if (key)
        return key->item == FC_PLAN_NO_ITEM;
    return service->exists && service->is_service;
}

/* A large dataset and its parts are held together, so they wait for the review. */
static bool may_stream(const struct fc_plan *plan, const struct fc_plan_item *item, const char *key,
                       struct fc_span document)
{
    return item->kind == FC_OP_PUT && !item->found && !fc_plan_restricts(item) &&
           !fc_part_is(fc_span_str(key)) && !fc_part_has(fc_span_str(key), document) &&
           (!item->service || has_public_service(plan, item));
}

/* Checks the latest items, and streams those that can go. If all can, their space is used again. */
static enum fc_err stream_items(struct fc_plan *plan)
{
    const size_t first = plan->checked_count;
    bool keeps_some = false;
    enum fc_err err = fc_plan_check_items(plan);
    for (size_t i = first; i < plan->item_count && err == FC_OK; i++) {
        struct fc_plan_item *item = &plan->items[i];
        const struct fc_change change = fc_plan_change_of(plan, item);
        if (!item->is_void && !may_stream(plan, item, change.key, change.document)) {
            keeps_some = true;
            continue;
        }
        if (!item->is_void)
            err = plan->stream(plan->stream_ctx, &change);
        item->is_void = true;
        fc_plan_key(plan, &item->key_hash)->item = FC_PLAN_NO_ITEM;
    }
    if (err == FC_OK && !keeps_some) {
        plan->texts.len = plan->items[first].texts;
        plan->item_count = plan->checked_count = first;
    }
    return err;
}

enum fc_err fc_plan_add(struct fc_plan *plan, const struct fc_change *change)
{
    struct fc_plan_item item = {.key_hash = fc_key_hash(fc_span_str(change->key)),
                                .row = change->row,
                                .audience = plan->audience,
                                .kind = change->kind,
                                .status = change->status,
                                .names_its_entry = change->names_its_entry};
    if (fc_plan_key(plan, &item.key_hash))
        return FC_E_KNOWN;
    enum fc_err err = FC_OK;
    if (change->kind == FC_OP_PUT) {
        /* Without restricted offers, "absent for a group" may still mean public. */
        const bool is_absent = change->is_absent && plan->audience == FC_PLAN_PUBLIC &&
                               !fc_plan_feed_has_restricted(plan->feed);
        item.is_checked = is_absent || fc_plan_feed_lacks(plan->feed, &item.key_hash);
        err = fc_plan_service_of(plan, change->document, &item.service);
    }
    if (err != FC_OK)
        return err;
    if (item.service)
        plan->services[item.service - 1].is_named = true;

    if (plan->stream && item.is_checked && may_stream(plan, &item, change->key, change->document)) {
        struct fc_change streamed = *change;
        streamed.key_hash = item.key_hash;
        streamed.effects = FC_CHANGE_NEW;
        streamed.group = plan->options.audience.group;
        streamed.stage = fc_plan_stage_of(&item);
        err = fc_plan_add_key(plan, &item.key_hash, FC_PLAN_NO_ITEM, change->place);
        return err == FC_OK ? plan->stream(plan->stream_ctx, &streamed) : err;
    }
    err = fc_plan_store_item(plan, item, change);
    if (err == FC_OK && plan->stream && plan->item_count - plan->checked_count >= STREAMED_ITEMS)
        err = stream_items(plan);
    return err;
}

enum fc_err fc_plan_keep(struct fc_plan *plan, const struct fc_hash *key_hash)
{
    struct fc_feed_entry entry;
    if (fc_plan_key(plan, key_hash))
        return FC_OK;
    const enum fc_err err = fc_plan_feed_find(plan->feed, key_hash, &entry, nullptr);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    plan->existing_keys += err == FC_OK;
    if (entry.audience != FC_PLAN_PUBLIC)
        fc_plan_note_restricted(plan);
    return fc_plan_add_key(plan, key_hash, FC_PLAN_NO_ITEM, nullptr);
}
