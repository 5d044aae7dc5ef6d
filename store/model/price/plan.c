#include "store/model/price/plan.h"

#include <math.h>

#include "store/util/text/words.h"

static bool has_cost(const struct fc_price_plan *plan)
{
    for (uint32_t i = 0; i < plan->count; i++)
        if (fc_charge_is_due(plan->charges[i]) && fc_charge_has_cost(plan->charges[i]))
            return true;
    return false;
}

static bool names_trial(const char *name)
{
    enum { WORDS_EXAMINED = 12 };
    if (!name)
        return false;
    struct fc_word_reader reader = fc_word_reader(fc_span_str(name));
    struct fc_word word;
    for (unsigned i = 0; i < WORDS_EXAMINED && fc_word_next(&reader, &word); i++)
        if (fc_price_term_is(fc_code_find(FC_CODES_PRICE_TERM, fc_span(word.text, word.len)),
                             "trial"))
            return true;
    return false;
}

bool fc_price_plan_is_trial(const struct fc_price_plan *plan)
{
    const bool is_paid = has_cost(plan);
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (!fc_charge_is_due(charge))
            continue;
        /* A free trial of one part does not make a paid plan a trial. */
        if (charge->conditions.is_trial && (!is_paid || fc_charge_has_cost(charge)))
            return true;
        if (!is_paid && charge->is_number && (names_trial(charge->name) || names_trial(plan->name)))
            return true;
    }
    return false;
}

bool fc_price_plan_is_interruptible(const struct fc_price_plan *plan)
{
    for (uint32_t i = 0; i < plan->count; i++)
        if (fc_charge_is_due(plan->charges[i]) && plan->charges[i]->conditions.is_interruptible)
            return true;
    return plan->name &&
           fc_price_term_is(fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(plan->name)),
                            "interruptible");
}

bool fc_price_plan_is_limited(const struct fc_price_plan *plan)
{
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_price_band *band = &plan->charges[i]->conditions.band;
        if (fc_charge_is_due(plan->charges[i]) && band->basis == FC_BAND_QUANTITY && band->from > 1)
            return true;
    }
    return fc_price_plan_is_trial(plan);
}

bool fc_price_plan_is_known(const struct fc_price_plan *plan)
{
    bool has_due = false, is_bounded = false;
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        const struct fc_price_band *band = &charge->conditions.band;
        if (!fc_charge_is_due(charge))
            continue;
        if (!charge->is_number || charge->conditions.is_void ||
            (charge->is_from && charge->value == 0))
            return false;
        has_due = true;
        is_bounded |= band->basis != FC_BAND_NONE && (isfinite(band->to) || band->from > 1);
    }
    /* An allowance or a trial does not say what the rest costs. */
    return has_due && (has_cost(plan) || (!is_bounded && !fc_price_plan_is_trial(plan)));
}

bool fc_price_plan_is_free(const struct fc_price_plan *plan)
{
    return !has_cost(plan) && fc_price_plan_is_known(plan);
}

uint32_t fc_price_plan_min_term(const struct fc_price_plan *plan)
{
    uint32_t months = 0;
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (fc_charge_is_due(charge) && charge->conditions.min_term_months > months)
            months = charge->conditions.min_term_months;
    }
    return months;
}

/* A charge's rank is one of these bases plus an offset below 16. A lower rank is better. */
enum rank_base {
    IN_KNOWN_PLAN = 0,
    IN_INTERRUPTIBLE_PLAN = 16,
    IN_INCOMPLETE_PLAN = 32,
    TEXT = 48, /* such as "on request" */
    ZERO = 64,
};

static enum rank_base rank_base_of(const struct fc_price_plan *plan)
{
    if (!fc_price_plan_is_known(plan))
        return IN_INCOMPLETE_PLAN;
    if (fc_price_plan_is_interruptible(plan))
        return IN_INTERRUPTIBLE_PLAN;
    return IN_KNOWN_PLAN;
}

/* Monthly prices lead, followed by the types below. Each has two offsets, of which the first is for
 * euros. */
static unsigned rank_offset_of(const struct fc_charge *charge)
{
    static const unsigned by_type[] = {[FC_CHARGE_RECURRING] = 2,
                                       [FC_CHARGE_USAGE] = 4,
                                       [FC_CHARGE_UNSTATED] = 6,
                                       [FC_CHARGE_ONCE] = 8};
    unsigned offset = 0;
    if (charge->per != FC_PER_MONTH)
        offset = by_type[charge->type];
    if (fc_price_compare_texts(charge->currency, "EUR") != 0)
        offset++;
    return offset;
}

static unsigned rank_of(const struct fc_charge *charge, enum rank_base plan_base)
{
    if (!charge->is_number)
        return TEXT;
    if (!fc_charge_has_cost(charge))
        return ZERO + rank_offset_of(charge);
    return plan_base + rank_offset_of(charge);
}

static bool have_same_unit(const struct fc_charge *a, const struct fc_charge *b)
{
    return a->per == b->per && fc_price_compare_texts(a->period, b->period) == 0 &&
           (a->per == FC_PER_MONTH || fc_price_compare_texts(a->unit, b->unit) == 0);
}

/* Of charges in one unit, the dearest stands for the plan: the server, not its address. Between
 * units of equal rank, the lower amount does. */
static bool is_preferred(const struct fc_charge *charge, const struct fc_charge *other)
{
    if (have_same_unit(charge, other))
        return charge->value > other->value;
    return charge->value < other->value;
}

struct fc_main_charge fc_price_plan_main_charge(const struct fc_price_plan *plan)
{
    const enum rank_base base = rank_base_of(plan);
    const bool is_known = base != IN_INCOMPLETE_PLAN;
    struct fc_main_charge best = {};
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        /* A zero would mislead if the plan's other amounts are unknown. */
        const bool is_misleading = charge->is_number && !fc_charge_has_cost(charge) && !is_known;
        if (!charge->amount || !fc_charge_is_due(charge) || is_misleading)
            continue;
        const unsigned rank = rank_of(charge, base);
        if (!best.charge || rank < best.rank ||
            (rank == best.rank && is_preferred(charge, best.charge)))
            best = (struct fc_main_charge){charge, rank};
    }
    return best;
}
