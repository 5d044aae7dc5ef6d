/* A service and its sizes go together: whoever can read a size must be able to read its service. */
#include "node/control/change/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* -- services that are deleted or restricted --------------------------------------------------- */

static struct fc_plan_item *item_of_service(const struct fc_plan *plan, uint32_t number)
{
    return fc_plan_item_of(plan, &plan->services[number - 1].key_hash);
}

static enum fc_err add_size(struct fc_plan *plan, struct fc_plan_size size)
{
    if (!fc_spill_room(plan->sizes, plan->size_count, plan->size_cap))
        return FC_E_NOMEM;
    plan->sizes[plan->size_count++] = size;
    item_of_service(plan, size.service)->has_sizes = true;
    return FC_OK;
}

/* Whether a service that its item deletes or restricts is lost to the readers of a size. */
static bool leaves_readers(struct fc_plan *plan, const struct fc_plan_item *service,
                           fc_plan_audience readers)
{
    return service->kind == FC_OP_DELETE ||
           !fc_plan_feed_covers(plan->feed, service->audience, readers);
}

static enum fc_err add_size_in_feed(void *ctx, size_t, const struct fc_feed_item *entry)
{
    struct fc_plan *plan = ctx;
    uint32_t number;
    if (!entry || (plan->options.is_outsider && entry->entry.audience != FC_PLAN_PUBLIC))
        return FC_OK;
    enum fc_err err = fc_plan_service_of(plan, entry->document, &number);
    if (err != FC_OK || number == 0 || !plan->services[number - 1].is_withdrawn)
        return err;
    const struct fc_plan_size size = {entry->entry.key_hash, number, entry->entry.audience};
    err = add_size(plan, size);
    const struct fc_plan_item *service = item_of_service(plan, number);
    if (err != FC_OK || !plan->options.with_sizes || fc_plan_place(plan, &size.key_hash) ||
        !leaves_readers(plan, service, size.audience))
        return err;
    err = fc_plan_add(
        plan,
        &(struct fc_change){.kind = service->kind, .key = entry->key, .status = service->status});
    if (err == FC_OK)
        plan->items[plan->item_count - 1].follows = true;
    return err;
}

enum fc_err fc_plan_find_sizes(struct fc_plan *plan)
{
    uint32_t *values = calloc(plan->service_count + 1, sizeof *values);
    struct fc_buf found = {};
    size_t count = 0;
    if (!values)
        return FC_E_NOMEM;
    for (size_t i = 0; i < plan->service_count; i++)
        if (plan->services[i].is_withdrawn)
            values[count++] = fc_column_of_name(plan->services[i].iri);
    enum fc_err err = fc_plan_feed_look_up(plan->feed, FC_LOOKUP_SERVICE, values, count, &found);
    const struct fc_hash *key_hashes = fc_hashes_in(&found, &count);
    if (err == FC_OK)
        err = fc_plan_feed_read(plan->feed, key_hashes, count, add_size_in_feed, plan);
    fc_buf_finish(&found);
    free(values);
    return err == FC_OK ? fc_plan_check_items(plan) : err;
}

/* -- deciding ---------------------------------------------------------------------------------- */

static bool takes_effect(const struct fc_plan_item *item)
{
    return item && !item->is_void && !item->is_protected &&
           (!item->held || fc_plan_only_moves(item));
}

static void count_if_orphaned(struct fc_plan *plan, uint32_t number, fc_plan_audience readers)
{
    struct fc_plan_item *service = item_of_service(plan, number);
    if (takes_effect(service) && leaves_readers(plan, service, readers))
        service->sizes++;
}

/* Sets `sizes` in each withdrawn service's item to the number that it would leave behind. */
static void count_orphans(struct fc_plan *plan)
{
    for (size_t i = 0; i < plan->size_count; i++) {
        const struct fc_plan_size *size = &plan->sizes[i];
        const struct fc_plan_item *item = fc_plan_item_of(plan, &size->key_hash);
        if (!takes_effect(item) || item->kind == FC_OP_STATUS)
            count_if_orphaned(plan, size->service, size->audience);
    }
    for (size_t i = 0; i < plan->item_count; i++) {
        const struct fc_plan_item *item = &plan->items[i];
        if (item->service && takes_effect(item) && plan->services[item->service - 1].is_withdrawn)
            count_if_orphaned(plan, item->service, item->audience);
    }
}

static enum fc_err hold_withdrawals(struct fc_plan *plan)
{
    enum fc_err err = FC_OK;
    count_orphans(plan);
    for (size_t i = 0; i < plan->item_count && err == FC_OK; i++) {
        struct fc_plan_item *item = &plan->items[i];
        if (item->sizes == 0)
            continue;
        char count[16];
        (void)snprintf(count, sizeof count, "%" PRIu32, item->sizes);
        err = fc_plan_find(plan, item, FC_HAZARD_ORPHANS,
                           (struct fc_sheet_problem){.code = "orphans", .value = count},
                           "%s %s would be left without this service, and no longer be on sale",
                           count, item->sizes == 1 ? "size" : "sizes");
    }
    /* The sizes wait with their service, unless the input restricts them itself. */
    for (size_t i = 0; i < plan->size_count; i++) {
        struct fc_plan_item *item = fc_plan_item_of(plan, &plan->sizes[i].key_hash);
        const struct fc_plan_item *service = item_of_service(plan, plan->sizes[i].service);
        if (item && !takes_effect(service) &&
            (item->follows || (item->kind == FC_OP_DELETE && (service->held & FC_HAZARD_ORPHANS))))
            item->is_protected = true;
    }
    return err;
}

static enum fc_err report_link(struct fc_plan *plan, struct fc_plan_item *item, const char *state)
{
    const char *iri = plan->services[item->service - 1].iri;
    return fc_plan_find(plan, item, FC_HAZARD_ORPHANS,
                        (struct fc_sheet_problem){.code = "service_missing", .value = iri},
                        "its service %.300s %s, so the size would not be on sale", iri, state);
}

static enum fc_err check_audiences(struct fc_plan *plan, struct fc_plan_item *item,
                                   fc_plan_audience of_service)
{
    if (fc_plan_feed_covers(plan->feed, of_service, item->audience))
        return FC_OK;
    if (item->audience != FC_PLAN_PUBLIC || (item->exists && !item->changes_link))
        return report_link(plan, item, "is restricted to fewer readers");
    if (item->found & FC_HAZARD_EXPOSES)
        return FC_OK;
    return fc_plan_find(plan, item, FC_HAZARD_EXPOSES,
                        (struct fc_sheet_problem){.code = "audience"},
                        "it is a size of a restricted service, and would be public");
}

static enum fc_err check_link(struct fc_plan *plan, struct fc_plan_item *item)
{
    enum fc_err err = fc_plan_read_new_service(plan, item->service);
    const struct fc_plan_service *service = &plan->services[item->service - 1];
    const struct fc_plan_item *change = item_of_service(plan, item->service);
    if (err != FC_OK)
        return err;
    /* A size must not attach itself to a service that its input did not mean. */
    if (change && change->held && (!service->exists || (change->held & FC_HAZARD_REPLACES))) {
        const enum fc_hazard hazard = change->held & -change->held;
        return fc_plan_find(
            plan, item, hazard,
            (struct fc_sheet_problem){.code = "service_held", .value = service->iri},
            "its service is held");
    }
    if (item->exists && !item->changes_link && item->audience == item->old_audience)
        return FC_OK;
    const bool is_put = takes_effect(change) && change->kind == FC_OP_PUT;
    if (takes_effect(change) && service->is_withdrawn)
        return FC_OK; /* the service has that finding */
    /* A service that was streamed is neither an item nor in the feed as it was opened. */
    if (!is_put && !service->exists)
        return service->is_optional ||
                       (plan->has_streamed && fc_plan_place(plan, &service->key_hash))
                   ? FC_OK
                   : report_link(plan, item, "is not in the feed");
    if (!(is_put && service->has_new_document ? service->stays_service : service->is_service))
        return report_link(plan, item, "is a size or a dataset");
    return check_audiences(plan, item, is_put ? change->audience : service->audience);
}

enum fc_err fc_plan_find_orphans(struct fc_plan *plan)
{
    enum fc_err err = hold_withdrawals(plan);
    for (size_t i = 0; i < plan->item_count && err == FC_OK; i++) {
        struct fc_plan_item *item = &plan->items[i];
        if (item->service && !item->is_void && !item->is_protected)
            err = check_link(plan, item);
    }
    return err;
}
