#include "store/model/price/drafts.h"

#include <stdlib.h>

void fc_plan_drafts_add(struct fc_pricing *pricing, struct fc_plan_drafts *drafts,
                        struct fc_plan_draft draft)
{
    if (drafts->count == drafts->capacity) {
        const uint32_t capacity = drafts->capacity > 0 ? 2 * drafts->capacity : 2;
        struct fc_plan_draft *items = fc_pricing_alloc(pricing, capacity, sizeof *items);
        if (!items)
            return;
        if (drafts->count > 0)
            memcpy(items, drafts->items, drafts->count * sizeof *items);
        drafts->items = items;
        drafts->capacity = capacity;
    }
    drafts->items[drafts->count++] = draft;
}

static int compare_charges(const struct fc_plan_draft *a, const struct fc_plan_draft *b)
{
    int order = FC_PRICE_ORDER(a->count, b->count);
    for (uint32_t i = 0; order == 0 && i < a->count; i++)
        order = FC_PRICE_ORDER(a->charges[i], b->charges[i]);
    return order;
}

static int compare_by_place(const void *left, const void *right)
{
    const struct fc_plan_draft *a = left, *b = right;
    int order = compare_charges(a, b);
    if (order == 0)
        order = fc_price_compare_texts(a->place, b->place);
    if (order == 0)
        order = FC_PRICE_ORDER(a->days.first, b->days.first);
    return order;
}

/* Drafts that compare equal differ only in their named places. */
static int compare_periods(const struct fc_plan_draft *a, const struct fc_plan_draft *b)
{
    int order = compare_charges(a, b);
    if (order == 0)
        order = FC_PRICE_ORDER(a->days.first, b->days.first);
    if (order == 0)
        order = FC_PRICE_ORDER(a->days.last, b->days.last);
    if (order == 0)
        order = FC_PRICE_ORDER(a->place == nullptr, b->place == nullptr);
    return order;
}

static int compare_by_period(const void *left, const void *right)
{
    const struct fc_plan_draft *a = left, *b = right;
    int order = compare_periods(a, b);
    if (order == 0)
        order = fc_price_compare_texts(a->place, b->place);
    return order;
}

/* A group is cut at the dates of all its charges, so a plan comes in pieces if another plan's price
 * starts or ends during it. This joins such pieces again. */
static void join_periods(struct fc_plan_drafts *drafts)
{
    uint32_t kept = 1;
    qsort(drafts->items, drafts->count, sizeof *drafts->items, compare_by_place);
    for (uint32_t i = 1; i < drafts->count; i++) {
        struct fc_plan_draft *last = &drafts->items[kept - 1];
        const struct fc_plan_draft *next = &drafts->items[i];
        if (compare_charges(last, next) == 0 &&
            fc_price_compare_texts(last->place, next->place) == 0 &&
            next->days.first <= (int64_t)last->days.last + 1)
            last->days.last = next->days.last;
        else
            drafts->items[kept++] = *next;
    }
    drafts->count = kept;
}

struct ranked_plan {
    struct fc_price_plan plan;
    struct fc_main_charge main;
    bool is_free;
    uint32_t position;
};

/* Free plans first, then by their main charges: the lowest monthly price leads. */
static int compare_plans(const void *left, const void *right)
{
    const struct ranked_plan *a = left, *b = right;
    int order = FC_PRICE_ORDER(!a->is_free, !b->is_free);
    if (order == 0)
        order = FC_PRICE_ORDER(a->main.charge == nullptr, b->main.charge == nullptr);
    if (order == 0 && a->main.charge && b->main.charge) {
        order = FC_PRICE_ORDER(a->main.rank, b->main.rank);
        if (order == 0)
            order = FC_PRICE_ORDER(a->main.charge->value, b->main.charge->value);
    }
    if (order == 0)
        order = fc_price_compare_texts(a->plan.name, b->plan.name);
    if (order == 0)
        order = FC_PRICE_ORDER(a->position, b->position);
    return order;
}

struct fc_price_plans fc_plan_drafts_join(struct fc_pricing *pricing, struct fc_plan_drafts drafts)
{
    if (drafts.count == 0)
        return (struct fc_price_plans){};
    join_periods(&drafts);
    qsort(drafts.items, drafts.count, sizeof *drafts.items, compare_by_period);
    struct ranked_plan *ranked = fc_pricing_alloc(pricing, drafts.count, sizeof *ranked);
    struct fc_price_plan *plans = fc_pricing_alloc(pricing, drafts.count, sizeof *plans);
    const char **places = (const char **)fc_pricing_alloc(pricing, drafts.count, sizeof *places);
    uint32_t count = 0;
    if (!ranked || !plans || !places)
        return (struct fc_price_plans){};

    /* Drafts that differ only in their place are now neighbours, so a plan's places are a slice of
     * `places`. */
    for (uint32_t i = 0; i < drafts.count; i++) {
        const struct fc_plan_draft *draft = &drafts.items[i];
        places[i] = draft->place;
        if (count > 0 && compare_periods(draft - 1, draft) == 0) {
            ranked[count - 1].plan.places.count++;
            continue;
        }
        const struct fc_price_plan plan = {.name = draft->charges[0]->origin.plan_name,
                                           .charges = draft->charges,
                                           .count = draft->count,
                                           .days = draft->days,
                                           .places = {places + i, draft->place ? 1 : 0}};
        ranked[count++] = (struct ranked_plan){plan, fc_price_plan_main_charge(&plan),
                                               fc_price_plan_is_free(&plan), i};
    }
    qsort(ranked, count, sizeof *ranked, compare_plans);
    for (uint32_t i = 0; i < count; i++)
        plans[i] = ranked[i].plan;
    return (struct fc_price_plans){plans, count};
}
