/* Forms plans from the charges of each group. A buyer pays only those that hold on her day, at her
 * place, for her minimum term and in her currency. So a group is split by each of these in turn,
 * and choices.c combines what remains. */
#include <strings.h>

#include "store/model/price/drafts.h"

enum dimension { PLACE, TERM, CURRENCY, DIMENSIONS };

/* One value of a dimension. */
struct value {
    const char *text;
    uint32_t months;
};

struct grouping {
    struct fc_pricing *pricing;
    struct fc_plan_drafts drafts;
    bool has_due, has_running; /* the current group has a due charge, and one that is not once */
};

static uint32_t count_values(const struct fc_charge *charge, enum dimension dimension)
{
    if (!fc_charge_is_due(charge))
        return 0;
    if (dimension == PLACE)
        return charge->conditions.places.count;
    if (dimension == TERM)
        return charge->conditions.min_term_months > 0;
    return charge->currency && fc_charge_has_cost(charge);
}

static struct value value_at(const struct fc_charge *charge, enum dimension dimension, uint32_t at)
{
    if (dimension == TERM)
        return (struct value){"", charge->conditions.min_term_months};
    return (struct value){dimension == PLACE ? charge->conditions.places.items[at]
                                             : charge->currency};
}

static bool has_value(struct grouping *grouping, const struct fc_charge *charge,
                      enum dimension dimension, struct value wanted)
{
    const uint32_t count = count_values(charge, dimension);
    (void)fc_pricing_spend(grouping->pricing, 1 + (count / 8));
    for (uint32_t i = 0; i < count; i++) {
        const struct value value = value_at(charge, dimension, i);
        if (value.months == wanted.months && strcasecmp(value.text, wanted.text) == 0)
            return true;
    }
    return false;
}

/* Rivals are prices of the same thing. Within a plan, different names mean different things. */
static bool are_rivals(const struct fc_charge *a, const struct fc_charge *b)
{
    return a != b && fc_charge_compare_kinds(a, b) == 0 &&
           fc_price_compare_texts(a->conditions.option, b->conditions.option) == 0 &&
           (a->origin.is_loose || fc_price_compare_texts(a->name, b->name) == 0);
}

/* Whether the charge has a rival with this value, or with any if `value` is NULL. */
static bool has_rival(struct grouping *grouping, struct fc_plan_draft all,
                      const struct fc_charge *charge, enum dimension dimension,
                      const struct value *value)
{
    for (uint32_t i = 0; i < all.count && fc_pricing_spend(grouping->pricing, 1); i++) {
        const struct fc_charge *other = all.charges[i];
        if (count_values(other, dimension) > 0 && are_rivals(charge, other) &&
            (!value || has_value(grouping, other, dimension, *value)))
            return true;
    }
    return false;
}

/* Whether a loose charge without a value is the default that one with a value replaces. */
static bool has_default(struct grouping *grouping, struct fc_plan_draft all,
                        enum dimension dimension)
{
    for (uint32_t i = 0; i < all.count && all.charges[i]->origin.is_loose; i++)
        if (count_values(all.charges[i], dimension) == 0 &&
            has_rival(grouping, all, all.charges[i], dimension, NULL))
            return true;
    return false;
}

/* Places always split a group. Terms and currencies do so only if rivals differ in them, because a
 * server in euros and its address in dollars are both due. */
static bool is_split_by(struct grouping *grouping, struct fc_plan_draft all,
                        enum dimension dimension)
{
    const struct fc_charge *first = NULL;
    for (uint32_t i = 0; i < all.count; i++) {
        const struct fc_charge *charge = all.charges[i];
        if (count_values(charge, dimension) == 0)
            continue;
        first = first ? first : charge;
        const struct value value = value_at(first, dimension, 0);
        if (dimension == PLACE || (!has_value(grouping, charge, dimension, value) &&
                                   has_rival(grouping, all, charge, dimension, NULL)))
            return true;
    }
    return first && dimension == TERM && has_default(grouping, all, dimension);
}

/* Whether a buyer with this value, or with none of those stated, pays the charge. */
static bool applies(struct grouping *grouping, struct fc_plan_draft all,
                    const struct fc_charge *charge, enum dimension dimension,
                    const struct value *value)
{
    const bool states_value = count_values(charge, dimension) > 0;
    if (!value)
        return !states_value;
    if (states_value && has_value(grouping, charge, dimension, *value))
        return true;
    const bool may_be_replaced = states_value ? dimension == CURRENCY : charge->origin.is_loose;
    return may_be_replaced ? !has_rival(grouping, all, charge, dimension, value) : !states_value;
}

static struct fc_plan_draft empty_like(struct grouping *grouping, struct fc_plan_draft all)
{
    all.charges = (const struct fc_charge **)fc_pricing_alloc(grouping->pricing, all.count,
                                                              sizeof(const struct fc_charge *));
    all.count = 0;
    return all;
}

static bool is_running(const struct fc_charge *charge)
{
    return fc_charge_is_due(charge) && charge->amount && charge->type != FC_CHARGE_ONCE;
}

/* What is left of a group may be no plan, such as the set-up fee of a price that has ended. */
static bool is_plan(const struct grouping *grouping, struct fc_plan_draft all)
{
    for (uint32_t i = 0; i < all.count; i++) {
        const struct fc_charge *charge = all.charges[i];
        if (charge->amount && (fc_charge_is_due(charge) || !grouping->has_due) &&
            (is_running(charge) || !grouping->has_running))
            return true;
    }
    return false;
}

static void split(struct grouping *grouping, struct fc_plan_draft all, enum dimension dimension);

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the dimensions */
static void split_off(struct grouping *grouping, struct fc_plan_draft all, enum dimension dimension,
                      const struct value *value)
{
    if (!fc_pricing_spend(grouping->pricing, all.count))
        return;
    struct fc_plan_draft part = empty_like(grouping, all);
    for (uint32_t i = 0; part.charges && i < all.count; i++)
        if (applies(grouping, all, all.charges[i], dimension, value))
            part.charges[part.count++] = all.charges[i];
    if (dimension == PLACE && value)
        part.place = value->text;
    split(grouping, part, dimension + 1);
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the dimensions */
static void split(struct grouping *grouping, struct fc_plan_draft all, enum dimension dimension)
{
    while (dimension < DIMENSIONS && !is_split_by(grouping, all, dimension))
        dimension++;
    if (dimension == DIMENSIONS) {
        if (is_plan(grouping, all))
            fc_plan_drafts_add_choices(grouping->pricing, &grouping->drafts, all);
        return;
    }
    for (uint32_t i = 0; i < all.count && fc_pricing_spend(grouping->pricing, 1); i++) {
        const uint32_t count = count_values(all.charges[i], dimension);
        for (uint32_t k = 0; k < count && !grouping->pricing->is_cut; k++) {
            const struct value value = value_at(all.charges[i], dimension, k);
            bool is_new = true;
            for (uint32_t earlier = 0; is_new && earlier < i; earlier++)
                is_new = !has_value(grouping, all.charges[earlier], dimension, value);
            if (is_new)
                split_off(grouping, all, dimension, &value);
        }
    }
    if (has_default(grouping, all, dimension))
        split_off(grouping, all, dimension, NULL);
}

/* Selects the charges that are valid in a period. Due charges are sorted before list prices. */
static struct fc_plan_draft valid_charges(struct grouping *grouping,
                                          const struct fc_charge *charges, uint32_t count,
                                          struct fc_days days)
{
    struct fc_plan_draft valid =
        empty_like(grouping, (struct fc_plan_draft){.count = count, .days = days});
    unsigned due_types = 0;
    for (uint32_t i = 0; valid.charges && i < count; i++) {
        const struct fc_charge *charge = &charges[i];
        if (!fc_days_have(fc_charge_days(charge), days.first) ||
            (charge->role == FC_CHARGE_LIST_PRICE && (due_types >> charge->type & 1)))
            continue;
        if (charge->role == FC_CHARGE_DUE)
            due_types |= 1U << charge->type;
        valid.charges[valid.count++] = charge;
    }
    return valid;
}

static void add_group(struct grouping *grouping, const struct fc_charge *charges, uint32_t count)
{
    struct fc_price_cuts cuts = {.count = 0};
    grouping->has_due = grouping->has_running = false;
    for (uint32_t i = 0; i < count; i++) {
        fc_price_cuts_add(grouping->pricing, &cuts, fc_charge_days(&charges[i]));
        grouping->has_due |= fc_charge_is_due(&charges[i]) && charges[i].amount;
        grouping->has_running |= is_running(&charges[i]);
    }
    for (uint32_t i = 0; i <= cuts.count && fc_pricing_spend(grouping->pricing, count); i++)
        split(grouping, valid_charges(grouping, charges, count, fc_price_cuts_period(&cuts, i)),
              PLACE);
}

static void add_void_group(struct grouping *grouping, struct fc_charge *charges, uint32_t count)
{
    struct fc_plan_draft draft =
        empty_like(grouping, (struct fc_plan_draft){.count = count, .days = FC_ALL_DAYS});
    for (; draft.charges && draft.count < count; draft.count++) {
        charges[draft.count].conditions.is_void = true;
        draft.charges[draft.count] = &charges[draft.count];
    }
    if (draft.charges)
        fc_plan_drafts_add(grouping->pricing, &grouping->drafts, draft);
}

static uint32_t group_size(const struct fc_charge *charges, uint32_t count)
{
    uint32_t size = 1;
    while (size < count && charges[size].origin.group == charges[0].origin.group)
        size++;
    return size;
}

struct fc_price_plans fc_price_form_plans(struct fc_pricing *pricing, struct fc_charge *charges,
                                          uint32_t count)
{
    struct grouping grouping = {.pricing = pricing};
    for (uint32_t at = 0, size = 0; at < count && !pricing->is_cut; at += size) {
        size = group_size(charges + at, count - at);
        add_group(&grouping, charges + at, size);
    }
    if (pricing->is_cut)
        grouping.drafts.count = 0;
    for (uint32_t at = 0, size = 0; at < count && pricing->is_cut; at += size) {
        size = group_size(charges + at, count - at);
        add_void_group(&grouping, charges + at, size);
    }
    return fc_plan_drafts_join(pricing, grouping.drafts);
}
