/* Merges the charges that state one price in several parts. They are sorted so that such parts are
 * neighbours. A charge that is alone in its group may merge with others that are alone, because
 * some documents give each tier a plan of its own. */
#include <math.h>
#include <stdlib.h>

#include "store/model/price/pricing.h"

enum { LONE_CHARGES = 0 }; /* the pool of all charges that are alone in their groups */

struct entry {
    struct fc_charge *charge;
    uint32_t pool; /* LONE_CHARGES, or the group plus 1. Only charges of one pool can merge */
};

static int compare_places(struct fc_price_places a, struct fc_price_places b)
{
    int order = FC_PRICE_ORDER(a.count, b.count);
    for (uint32_t i = 0; order == 0 && i < a.count; i++)
        order = strcmp(a.items[i], b.items[i]);
    return order;
}

/* Compares what must be equal in all parts of one price. */
static int compare_conditions(const struct entry *left, const struct entry *right)
{
    const struct fc_charge *a = left->charge, *b = right->charge;
    const struct fc_days a_days = fc_charge_days(a), b_days = fc_charge_days(b);
    const int orders[] = {
        FC_PRICE_ORDER(left->pool, right->pool),
        fc_charge_compare_kinds(a, b),
        fc_price_compare_texts(a->period, b->period),
        FC_PRICE_ORDER(a->parts.periods, b->parts.periods),
        fc_price_compare_texts(a->currency, b->currency),
        fc_price_compare_texts(a->conditions.option_name, b->conditions.option_name),
        fc_price_compare_texts(a->conditions.option, b->conditions.option),
        FC_PRICE_ORDER(a->conditions.min_term_months, b->conditions.min_term_months),
        FC_PRICE_ORDER(a->conditions.is_interruptible, b->conditions.is_interruptible),
        FC_PRICE_ORDER(a_days.first, b_days.first),
        FC_PRICE_ORDER(a_days.last, b_days.last),
    };
    for (size_t i = 0; i < sizeof orders / sizeof orders[0]; i++)
        if (orders[i] != 0)
            return orders[i];
    return compare_places(a->conditions.places, b->conditions.places);
}

static int compare_entries(const void *left, const void *right)
{
    const struct fc_charge *a = ((const struct entry *)left)->charge;
    const struct fc_charge *b = ((const struct entry *)right)->charge;
    int order = compare_conditions(left, right);
    if (order == 0)
        order = FC_PRICE_ORDER(a->conditions.band.from, b->conditions.band.from);
    if (order == 0)
        order = FC_PRICE_ORDER(a->value, b->value);
    if (order == 0)
        order = fc_price_compare_texts(a->name, b->name);
    if (order == 0)
        order = FC_PRICE_ORDER(a->origin.position, b->origin.position);
    return order;
}

static bool have_same_band(const struct fc_charge *a, const struct fc_charge *b)
{
    const struct fc_price_band *left = &a->conditions.band, *right = &b->conditions.band;
    return left->basis == right->basis && left->from == right->from && left->to == right->to;
}

/* Whether `b` makes `a` redundant, as its gross amount or as a repetition among loose prices. */
static bool is_replaced_by(const struct fc_charge *a, const struct fc_charge *b)
{
    /* No VAT in the EU reaches 30 %, so a larger difference means that it is another price. */
    const double highest_gross_to_net = 1.3;
    if (fc_price_compare_texts(a->origin.plan_name, b->origin.plan_name) != 0 ||
        fc_price_compare_texts(a->name, b->name) != 0 || !have_same_band(a, b))
        return false;
    if (a->conditions.tax == FC_TAX_EXCLUDED && b->conditions.tax == FC_TAX_INCLUDED)
        return a->is_number && b->is_number && b->value <= a->value * highest_gross_to_net;
    return a->origin.is_loose && fc_price_compare_texts(a->amount, b->amount) == 0 &&
           fc_price_compare_texts(a->max_amount, b->max_amount) == 0 && a->is_from == b->is_from &&
           a->conditions.tax == b->conditions.tax;
}

/* What was not understood of a part must not be lost when that part is merged away. */
static void take_doubts(struct fc_charge *charge, const struct fc_charge *from)
{
    charge->conditions.is_void |= from->conditions.is_void;
    charge->conditions.is_doubtful |= from->conditions.is_doubtful;
}

static uint32_t drop_redundant(struct entry *entries, uint32_t count)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++)
        if (i + 1 < count && compare_conditions(&entries[i], &entries[i + 1]) == 0 &&
            is_replaced_by(entries[i].charge, entries[i + 1].charge))
            take_doubts(entries[i + 1].charge, entries[i].charge);
        else
            entries[kept++] = entries[i];
    return kept;
}

/* -- tiers ------------------------------------------------------------------------------------- */

static bool is_exact_amount(const struct fc_charge *charge)
{
    return charge->is_number && !charge->is_from;
}

/* Whether `next` is the tier after `previous`. A rate without a band continues a free allowance. */
static bool is_next_tier(const struct entry *previous, const struct entry *next)
{
    const struct fc_charge *a = previous->charge, *b = next->charge;
    const struct fc_price_band *before = &a->conditions.band, *after = &b->conditions.band;
    if (before->basis == FC_BAND_NONE || !isfinite(before->to))
        return false;
    if (!is_exact_amount(a) || !is_exact_amount(b) || compare_conditions(previous, next) != 0)
        return false;
    /* A free tier is the same with and without tax. */
    if (a->value > 0 && a->conditions.tax != b->conditions.tax)
        return false;
    /* A lone rate without a band is a plan of its own, beside the free one. */
    if (after->basis == FC_BAND_NONE)
        return a->value == 0 && next->pool != LONE_CHARGES;
    return after->basis == before->basis && after->unit == before->unit &&
           after->from >= before->to;
}

/* A price for some months is a contract of that length. If it is zero, it is a trial. */
static void settle_months(struct fc_charge *charge)
{
    struct fc_price_conditions *conditions = &charge->conditions;
    if (conditions->band.basis != FC_BAND_MONTHS || !isfinite(conditions->band.to))
        return;
    conditions->is_trial |= !fc_charge_has_cost(charge);
    if (conditions->is_trial)
        return;
    const uint32_t months = fc_price_whole_months(conditions->band.to);
    if (months > conditions->min_term_months)
        conditions->min_term_months = months;
    conditions->band.to = INFINITY;
}

/* Whether a band holds from the first unit or month on, and has no end. */
static bool covers_everything(const struct fc_price_band *band)
{
    const double lowest = band->basis == FC_BAND_QUANTITY ? 1 : 0;
    return band->from <= lowest && !isfinite(band->to);
}

/* Merges a run of tiers into the first, which takes the highest rate. "0 up to 50 GB" and "0.02
 * from 50 GB" become one charge of 0.02 with two tiers. The first must have a band. */
static void merge_tiers(struct fc_pricing *pricing, struct entry *run, uint32_t count)
{
    struct fc_charge *first = run[0].charge;
    struct fc_price_tier *tiers = fc_pricing_alloc(pricing, count, sizeof *tiers);
    if (!tiers)
        return;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_charge *charge = run[i].charge;
        const struct fc_price_band band = charge->conditions.band;
        tiers[i] =
            (struct fc_price_tier){charge->name, charge->amount, charge->value, band.from, band.to};
        if (i > 0 && band.basis == FC_BAND_NONE) {
            tiers[i].from = tiers[i - 1].to;
            tiers[i].to = INFINITY;
        }
        if (count > 1 && run[i].pool == LONE_CHARGES && !charge->name)
            tiers[i].name = charge->origin.plan_name;
        if (charge->value > first->value) {
            first->amount = charge->amount;
            first->value = charge->value;
            first->conditions.tax = charge->conditions.tax;
        }
        take_doubts(first, charge);
        first->conditions.is_trial = charge->conditions.is_trial;
    }
    /* The first tier's name, such as "Free allowance", does not describe the whole charge. */
    if (count > 1)
        first->name = nullptr;
    if (count > 1 && run[0].pool == LONE_CHARGES)
        first->origin.plan_name = nullptr;
    first->conditions.band.to = tiers[count - 1].to;
    settle_months(first);

    if (count == 1 && covers_everything(&first->conditions.band)) {
        first->conditions.band = (struct fc_price_band){};
        return;
    }
    first->tiers = tiers;
    first->tier_count = count;
}

/* -- all steps --------------------------------------------------------------------------------- */

static int compare_in_groups(const void *left, const void *right)
{
    const struct fc_charge *a = left, *b = right;
    int order = FC_PRICE_ORDER(a->origin.group, b->origin.group);
    if (order == 0)
        order = fc_charge_compare_kinds(a, b);
    if (order == 0)
        order = FC_PRICE_ORDER(!a->is_number, !b->is_number);
    if (order == 0 && a->origin.is_loose) /* the cheapest alternative comes first */
        order = FC_PRICE_ORDER(a->value, b->value);
    else if (order == 0) /* the largest part of a plan comes first */
        order = FC_PRICE_ORDER(b->value, a->value);
    if (order == 0)
        order = FC_PRICE_ORDER(a->origin.position, b->origin.position);
    return order;
}

static bool is_alone(const struct fc_charge *charges, uint32_t count, uint32_t at)
{
    const uint32_t group = charges[at].origin.group;
    return !charges[at].origin.is_loose && (at == 0 || charges[at - 1].origin.group != group) &&
           (at + 1 == count || charges[at + 1].origin.group != group);
}

uint32_t fc_price_merge_charges(struct fc_pricing *pricing, struct fc_charge *charges,
                                uint32_t count)
{
    struct entry *entries = fc_pricing_alloc(pricing, count, sizeof *entries);
    bool *is_kept = fc_pricing_alloc(pricing, count, sizeof *is_kept);
    if (!entries || !is_kept)
        return 0;
    qsort(charges, count, sizeof *charges, compare_in_groups);
    for (uint32_t i = 0; i < count; i++) {
        entries[i] = (struct entry){.charge = &charges[i], .pool = LONE_CHARGES};
        if (!is_alone(charges, count, i))
            entries[i].pool = charges[i].origin.group + 1;
    }
    qsort(entries, count, sizeof *entries, compare_entries);
    const uint32_t distinct = drop_redundant(entries, count);

    memset(is_kept, 0, count * sizeof *is_kept);
    for (uint32_t first = 0, end = 0; first < distinct; first = end) {
        end = first + 1;
        while (end < distinct && is_next_tier(&entries[end - 1], &entries[end]))
            end++;
        if (entries[first].charge->conditions.band.basis != FC_BAND_NONE)
            merge_tiers(pricing, entries + first, end - first);
        is_kept[entries[first].charge - charges] = true;
    }
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++)
        if (is_kept[i])
            charges[kept++] = charges[i];
    return kept;
}
