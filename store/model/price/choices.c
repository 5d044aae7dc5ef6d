/* Forms the plans that a buyer can choose from charges that hold at the same time and place.
 *
 * A slot is one decision, and has one or more choices. The values of an option, such as the sizes S
 * and L, are the choices of one slot. So are loose charges of one kind: "10 a month" and "100 a
 * year". All other charges are due in any case.
 *
 * The first plan has the cheapest choice in each slot. Every other choice makes one more plan, in
 * which it replaces that of its slot. With set-up fees of 50 and 80, and monthly fees of 10 and 20,
 * the plans are 50+10, 80+10 and 50+20. All combinations could be exponentially many. */
#include <math.h>
#include <stdlib.h>

#include "store/model/price/drafts.h"

struct choice {
    uint32_t first, count; /* in the sorted charges */
    uint32_t slot;
    double sum; /* INFINITY if an amount is not a number, so that known prices are preferred */
};

enum slot_type { FIXED, OPTION, KIND };

static enum slot_type slot_type_of(const struct fc_charge *charge)
{
    if (!fc_charge_is_due(charge) || !charge->amount)
        return FIXED;
    if (charge->conditions.option)
        return OPTION;
    return charge->origin.is_loose ? KIND : FIXED;
}

static int compare_slots(const struct fc_charge *a, const struct fc_charge *b)
{
    const enum slot_type type = slot_type_of(a);
    if (type != slot_type_of(b))
        return (int)type - (int)slot_type_of(b);
    if (type == OPTION)
        return fc_price_compare_texts(a->conditions.option_name, b->conditions.option_name);
    if (type == KIND)
        return fc_charge_compare_kinds(a, b);
    return 0; /* all fixed charges share one slot, of which they are the only choice */
}

static int compare_choices(const void *left, const void *right)
{
    const struct fc_charge *a = *(const struct fc_charge *const *)left;
    const struct fc_charge *b = *(const struct fc_charge *const *)right;
    const int order = compare_slots(a, b);
    if (order != 0 || slot_type_of(a) == FIXED)
        return order;
    if (slot_type_of(a) == OPTION)
        return strcmp(a->conditions.option, b->conditions.option);
    return FC_PRICE_ORDER(a, b); /* each loose charge is a choice of its own */
}

static int compare_addresses(const void *left, const void *right)
{
    return FC_PRICE_ORDER(*(const struct fc_charge *const *)left,
                          *(const struct fc_charge *const *)right);
}

/* Lists the choices, and sets `cheapest[slot]` to the index of one. Returns their number. */
static uint32_t list_choices(struct fc_plan_draft all, struct choice *choices, uint32_t *cheapest)
{
    uint32_t count = 0, slots = 0;
    for (uint32_t i = 0; i < all.count; i++) {
        const struct fc_charge *charge = all.charges[i];
        if (i == 0 || compare_slots(all.charges[i - 1], charge) != 0)
            cheapest[slots++] = count;
        if (i == 0 ||
            compare_choices((const void *)&all.charges[i - 1], (const void *)&charge) != 0)
            choices[count++] = (struct choice){.first = i, .slot = slots - 1};
        choices[count - 1].count++;
        choices[count - 1].sum += charge->is_number ? charge->value : INFINITY;
    }
    for (uint32_t i = 0; i < count; i++)
        if (choices[i].sum < choices[cheapest[choices[i].slot]].sum)
            cheapest[choices[i].slot] = i;
    return count;
}

/* The choice for a slot in the plan that is made for `choices[chosen]`. */
static const struct choice *choice_for(uint32_t slot, const struct choice *choices,
                                       const uint32_t *cheapest, uint32_t chosen)
{
    if (slot == choices[chosen].slot)
        return &choices[chosen];
    return &choices[cheapest[slot]];
}

void fc_plan_drafts_add_choices(struct fc_pricing *pricing, struct fc_plan_drafts *drafts,
                                struct fc_plan_draft all)
{
    const size_t bytes = sizeof(const struct fc_charge *);
    struct choice *choices = fc_pricing_alloc(pricing, all.count, sizeof *choices);
    uint32_t *cheapest = fc_pricing_alloc(pricing, all.count, sizeof *cheapest);
    if (!choices || !cheapest || all.count == 0)
        return;
    qsort((void *)all.charges, all.count, bytes, compare_choices);
    const uint32_t count = list_choices(all, choices, cheapest);
    const uint32_t slots = choices[count - 1].slot + 1;

    for (uint32_t i = 0; i < count; i++) {
        /* The cheapest choices all give the first plan, so only that of slot 0 is taken. */
        if (choices[i].slot > 0 && cheapest[choices[i].slot] == i)
            continue;
        struct fc_plan_draft draft = {.days = all.days, .place = all.place};
        uint32_t capacity = 0;
        for (uint32_t slot = 0; slot < slots; slot++)
            capacity += choice_for(slot, choices, cheapest, i)->count;
        draft.charges = (const struct fc_charge **)fc_pricing_alloc(pricing, capacity, bytes);
        if (!draft.charges || !fc_pricing_spend(pricing, capacity))
            return;
        for (uint32_t slot = 0; slot < slots; slot++) {
            const struct choice *choice = choice_for(slot, choices, cheapest, i);
            for (uint32_t k = 0; k < choice->count; k++)
                draft.charges[draft.count++] = all.charges[choice->first + k];
        }
        qsort((void *)draft.charges, draft.count, bytes, compare_addresses);
        fc_plan_drafts_add(pricing, drafts, draft);
    }
}
