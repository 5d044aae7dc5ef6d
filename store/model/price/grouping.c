/* Forms plans from the charges of each group. A buyer pays only those that hold on her day, at her
 * place, for her minimum term and in her currency. So a group is split by each of these in turn,
 * and choices.c combines what remains.
 *
 * Take a loose group (charge.h) of four charges:
 *
 *     A  10 EUR a month
 *     B  12 EUR a month, in Finland
 *     C   8 EUR a month, with a minimum term of 12 months
 *     D  60 EUR once
 *
 * A, B and C are rivals: prices of the same thing. D has no rival, so every buyer pays it.
 *
 * 1. By place. In Finland, B replaces its rivals, which leaves B and D. Because A and C name no
 *    place, they are defaults, and buyers elsewhere are left with A, C and D.
 * 2. By term. With 12 months, C replaces A. Without a term, A is the default.
 * 3. By currency. Nothing changes, because no rivals differ in it.
 *
 * The plans are B+D in Finland, and C+D and A+D elsewhere. */
#include <strings.h>

#include "store/model/price/drafts.h"

/* What a group is split by, in this order. */
enum dimension { PLACE, TERM, CURRENCY, DIMENSIONS };

/* One value of a dimension. */
struct value {
    const char *text; /* a place or a currency; "" for a term */
    uint32_t months;  /* a term; otherwise 0 */
};

/* How much a charge says about what an offer costs, in ascending order. */
enum importance { WITHOUT_AMOUNT, NOT_DUE, DUE_ONCE, DUE_REPEATEDLY };

struct grouping {
    struct fc_pricing *pricing;
    struct fc_plan_drafts drafts;
    enum importance highest_importance; /* among all charges of the current group */
};

/* Add-ons and discounts have no values, so they never split a group. A free charge has no
 * currency, because zero is the same in all of them. */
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
    if (dimension == PLACE)
        return (struct value){.text = charge->conditions.places.items[at]};
    if (dimension == TERM)
        return (struct value){.text = "", .months = charge->conditions.min_term_months};
    return (struct value){.text = charge->currency};
}

static bool has_value(struct grouping *grouping, const struct fc_charge *charge,
                      enum dimension dimension, struct value wanted)
{
    enum { VALUES_PER_UNIT_OF_WORK = 8 };
    const uint32_t count = count_values(charge, dimension);
    /* The callers' loops stop when the budget is used up. */
    (void)fc_pricing_spend(grouping->pricing, 1 + (count / VALUES_PER_UNIT_OF_WORK));
    for (uint32_t i = 0; i < count; i++) {
        const struct value value = value_at(charge, dimension, i);
        if (value.months == wanted.months && strcasecmp(value.text, wanted.text) == 0)
            return true;
    }
    return false;
}

/* Rivals are prices of the same thing. Within a stated plan, different names, such as "Server" and
 * "Support", mean different things. */
static bool are_rivals(const struct fc_charge *a, const struct fc_charge *b)
{
    return a != b && fc_charge_compare_kinds(a, b) == 0 &&
           fc_price_compare_texts(a->conditions.option, b->conditions.option) == 0 &&
           (a->origin.is_loose || fc_price_compare_texts(a->name, b->name) == 0);
}

/* Whether the charge has a rival with this value, or with any if `value` is NULL. */
static bool has_rival(struct grouping *grouping, struct fc_plan_draft draft,
                      const struct fc_charge *charge, enum dimension dimension,
                      const struct value *value)
{
    for (uint32_t i = 0; i < draft.count && fc_pricing_spend(grouping->pricing, 1); i++) {
        const struct fc_charge *other = draft.charges[i];
        if (count_values(other, dimension) > 0 && are_rivals(charge, other) &&
            (!value || has_value(grouping, other, dimension, *value)))
            return true;
    }
    return false;
}

/* Whether a charge without a value, such as A, has a rival with one, such as B. Only a loose group
 * has such defaults: in a stated plan, a charge without a value is due in addition. */
static bool has_default(struct grouping *grouping, struct fc_plan_draft draft,
                        enum dimension dimension)
{
    for (uint32_t i = 0; i < draft.count && draft.charges[i]->origin.is_loose; i++)
        if (count_values(draft.charges[i], dimension) == 0 &&
            has_rival(grouping, draft, draft.charges[i], dimension, nullptr))
            return true;
    return false;
}

/* Places always split a group. Terms and currencies do so only if rivals differ in them, because a
 * server in euros and its address in dollars are both due. */
static bool is_split_by(struct grouping *grouping, struct fc_plan_draft draft,
                        enum dimension dimension)
{
    const struct fc_charge *first = nullptr;
    for (uint32_t i = 0; i < draft.count; i++) {
        const struct fc_charge *charge = draft.charges[i];
        if (count_values(charge, dimension) == 0)
            continue;
        if (dimension == PLACE)
            return true;
        if (!first)
            first = charge;
        if (!has_value(grouping, charge, dimension, value_at(first, dimension, 0)) &&
            has_rival(grouping, draft, charge, dimension, nullptr))
            return true;
    }
    /* All rivals agree, except perhaps one that states no term, as A beside C. */
    return first && dimension == TERM && has_default(grouping, draft, dimension);
}

/* Whether a buyer with this value pays the charge. NULL stands for none of the stated values. */
static bool applies(struct grouping *grouping, struct fc_plan_draft draft,
                    const struct fc_charge *charge, enum dimension dimension,
                    const struct value *value)
{
    if (count_values(charge, dimension) == 0) {
        if (!value || !charge->origin.is_loose)
            return true;
        return !has_rival(grouping, draft, charge, dimension, value);
    }
    if (!value)
        return false;
    if (has_value(grouping, charge, dimension, *value))
        return true;
    /* A charge for another place or term is not hers. One in another currency is still due, unless
     * the same thing has a price in her own. */
    return dimension == CURRENCY && !has_rival(grouping, draft, charge, dimension, value);
}

/* Returns a draft with the same days and place, and with capacity for the same charges. Its
 * `charges` is NULL if memory has run out. */
static struct fc_plan_draft empty_copy(struct grouping *grouping, struct fc_plan_draft draft)
{
    draft.charges = (const struct fc_charge **)fc_pricing_alloc(grouping->pricing, draft.count,
                                                                sizeof(const struct fc_charge *));
    draft.count = 0;
    return draft;
}

static enum importance importance_of(const struct fc_charge *charge)
{
    if (!charge->amount)
        return WITHOUT_AMOUNT;
    if (!fc_charge_is_due(charge))
        return NOT_DUE;
    return charge->type == FC_CHARGE_ONCE ? DUE_ONCE : DUE_REPEATEDLY;
}

/* What is left of a group is a plan only if it keeps one of the most important charges. If A, B and
 * C ended on some day, D alone would otherwise be a plan from then on. */
static bool is_plan(const struct grouping *grouping, struct fc_plan_draft draft)
{
    if (grouping->highest_importance == WITHOUT_AMOUNT)
        return false;
    for (uint32_t i = 0; i < draft.count; i++)
        if (importance_of(draft.charges[i]) == grouping->highest_importance)
            return true;
    return false;
}

static bool is_value_of_earlier_charge(struct grouping *grouping, struct fc_plan_draft draft,
                                       uint32_t at, enum dimension dimension, struct value value)
{
    for (uint32_t i = 0; i < at; i++)
        if (has_value(grouping, draft.charges[i], dimension, value))
            return true;
    return false;
}

static void split(struct grouping *grouping, struct fc_plan_draft draft, enum dimension dimension);

/* Keeps the charges that a buyer with this value pays, and splits them by the later dimensions. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the dimensions */
static void split_for_value(struct grouping *grouping, struct fc_plan_draft draft,
                            enum dimension dimension, const struct value *value)
{
    if (!fc_pricing_spend(grouping->pricing, draft.count))
        return;
    struct fc_plan_draft part = empty_copy(grouping, draft);
    for (uint32_t i = 0; part.charges && i < draft.count; i++)
        if (applies(grouping, draft, draft.charges[i], dimension, value))
            part.charges[part.count++] = draft.charges[i];
    if (dimension == PLACE && value)
        part.place = value->text;
    split(grouping, part, dimension + 1);
}

/* Splits the draft by this dimension and the later ones, and adds the resulting plans. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the dimensions */
static void split(struct grouping *grouping, struct fc_plan_draft draft, enum dimension dimension)
{
    while (dimension < DIMENSIONS && !is_split_by(grouping, draft, dimension))
        dimension++;
    if (dimension == DIMENSIONS) {
        if (is_plan(grouping, draft))
            fc_plan_drafts_add_choices(grouping->pricing, &grouping->drafts, draft);
        return;
    }
    for (uint32_t i = 0; i < draft.count && fc_pricing_spend(grouping->pricing, 1); i++) {
        const uint32_t count = count_values(draft.charges[i], dimension);
        for (uint32_t k = 0; k < count && !grouping->pricing->is_over_limit; k++) {
            const struct value value = value_at(draft.charges[i], dimension, k);
            if (!is_value_of_earlier_charge(grouping, draft, i, dimension, value))
                split_for_value(grouping, draft, dimension, &value);
        }
    }
    if (has_default(grouping, draft, dimension))
        split_for_value(grouping, draft, dimension, nullptr);
}

/* Selects the charges that are valid in a period. A list price is left out if another price of its
 * type is valid. One pass is enough, because list prices are sorted after those others. */
static struct fc_plan_draft valid_charges(struct grouping *grouping,
                                          const struct fc_charge *charges, uint32_t count,
                                          struct fc_days days)
{
    struct fc_plan_draft valid =
        empty_copy(grouping, (struct fc_plan_draft){.count = count, .days = days});
    bool has_price_of_type[FC_CHARGE_USAGE + 1] = {false};
    for (uint32_t i = 0; valid.charges && i < count; i++) {
        const struct fc_charge *charge = &charges[i];
        if (!fc_days_have(fc_charge_days(charge), days.first))
            continue;
        if (charge->role == FC_CHARGE_LIST_PRICE && has_price_of_type[charge->type])
            continue;
        if (charge->role == FC_CHARGE_DUE)
            has_price_of_type[charge->type] = true;
        valid.charges[valid.count++] = charge;
    }
    return valid;
}

static void add_group(struct grouping *grouping, const struct fc_charge *charges, uint32_t count)
{
    struct fc_price_cuts cuts = {.count = 0};
    grouping->highest_importance = WITHOUT_AMOUNT;
    for (uint32_t i = 0; i < count; i++) {
        fc_price_cuts_add(grouping->pricing, &cuts, fc_charge_days(&charges[i]));
        if (importance_of(&charges[i]) > grouping->highest_importance)
            grouping->highest_importance = importance_of(&charges[i]);
    }
    for (uint32_t i = 0; i <= cuts.count && fc_pricing_spend(grouping->pricing, count); i++) {
        const struct fc_days period = fc_price_cuts_period(&cuts, i);
        split(grouping, valid_charges(grouping, charges, count, period), PLACE);
    }
}

/* Adds all of a group's charges as one plan, which can be shown but matches no price range. */
static void add_void_group(struct grouping *grouping, struct fc_charge *charges, uint32_t count)
{
    struct fc_plan_draft draft =
        empty_copy(grouping, (struct fc_plan_draft){.count = count, .days = FC_ALL_DAYS});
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
    for (uint32_t at = 0, size = 0; at < count && !pricing->is_over_limit; at += size) {
        size = group_size(charges + at, count - at);
        add_group(&grouping, charges + at, size);
    }
    if (pricing->is_over_limit) {
        /* The plans formed so far are dropped, because a missing one could change the price. */
        grouping.drafts.count = 0;
        for (uint32_t at = 0, size = 0; at < count; at += size) {
            size = group_size(charges + at, count - at);
            add_void_group(&grouping, charges + at, size);
        }
    }
    return fc_plan_drafts_join(pricing, grouping.drafts);
}
