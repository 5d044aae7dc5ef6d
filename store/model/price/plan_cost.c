/* Computes what one plan costs in a month of continuous use. */
#include <math.h>

#include "store/model/price/currency.h"
#include "store/model/price/monthly.h"

enum { MONTHS_PER_YEAR = 12 };

/* What a charge pays for. */
enum purpose { TIME, STORAGE, SETUP, TRAFFIC_OR_REQUESTS, UNKNOWN };

static enum purpose purpose_of(const struct fc_charge *charge)
{
    const struct fc_code *term = charge->parts.term;
    const bool is_size = fc_price_term_gigabytes(term) > 0;
    if (!charge->unit || fc_price_term_is_in(term, "item")) {
        if (charge->type == FC_CHARGE_ONCE && charge->period)
            return UNKNOWN; /* it could be a fee, or the period paid in advance */
        if (charge->type == FC_CHARGE_ONCE)
            return SETUP;
        if (charge->period)
            return TIME;
        if (charge->type == FC_CHARGE_USAGE)
            return TRAFFIC_OR_REQUESTS;
        return UNKNOWN;
    }
    if (is_size && charge->period)
        return STORAGE;
    /* A price for an unknown thing and a period, such as a core and an hour, may be the main one,
     * so it is not set aside as usage. */
    const bool is_stated_usage =
        charge->has_stated_type && charge->type == FC_CHARGE_USAGE && !charge->parts.period;
    if (fc_price_term_is_in(term, "measure") || fc_price_term_is_in(term, "usage") ||
        is_stated_usage)
        return TRAFFIC_OR_REQUESTS;
    return UNKNOWN;
}

static bool is_beside_figure(const struct fc_monthly *monthly, const struct fc_charge *charge)
{
    const enum purpose purpose = purpose_of(charge);
    return purpose == TRAFFIC_OR_REQUESTS || (purpose == STORAGE && !monthly->counts_storage);
}

bool fc_monthly_excludes(const struct fc_monthly *monthly, const struct fc_charge *charge)
{
    if (!fc_charge_is_due(charge))
        return charge->role == FC_CHARGE_OPTIONAL && charge->amount;
    return fc_charge_has_cost(charge) && is_beside_figure(monthly, charge);
}

static double months_of(const struct fc_charge *charge)
{
    return charge->parts.periods * fc_price_unit_months(fc_span_str(charge->period));
}

/* The quantity that the figure assumes, in the unit of the charge's tiers. */
static double assumed_quantity(const struct fc_charge *charge)
{
    const struct fc_code *unit = charge->conditions.band.unit;
    if (!unit)
        unit = charge->parts.term;
    if (fc_price_term_gigabytes(unit) > 0)
        return FC_MONTHLY_GIGABYTES / fc_price_term_gigabytes(unit);
    if (fc_price_term_is_in(unit, "period"))
        return 1 / fc_price_unit_months(fc_span_str(unit->code));
    /* The tiers of a plain price per hour count hours, of which a month has 730. */
    if (!unit && charge->period)
        return fmax(1, 1 / months_of(charge));
    return 1;
}

/* Finds the highest rate up to the assumed quantity. Returns false if the tiers do not cover that.
 * One tier may end at 50 and the next start at 51. */
static bool find_rate(const struct fc_charge *charge, double *rate)
{
    const double rounding = 1e-6;
    const bool has_upper_bound = !charge->is_from || charge->max_amount; /* unlike "from 5 EUR" */
    *rate = charge->max_amount ? charge->max_value : charge->value;
    if (charge->conditions.band.basis != FC_BAND_QUANTITY)
        return has_upper_bound;
    const double quantity = assumed_quantity(charge) - rounding;
    double covered = 0, highest = 0;
    for (uint32_t i = 0; i < charge->tier_count && covered < quantity; i++) {
        if (charge->tiers[i].from > covered + 1 || charge->tiers[i].from > ceil(quantity))
            return false;
        covered = charge->tiers[i].to;
        highest = fmax(highest, charge->tiers[i].value);
    }
    if (!charge->is_from)
        *rate = highest;
    return covered >= quantity && has_upper_bound;
}

/* How often the rate is paid for the assumed storage. A block of several units is bought whole. */
static double storage_units(const struct fc_charge *charge)
{
    const double rounding = 1e-9, quantity = charge->parts.quantity;
    const double units =
        FC_MONTHLY_GIGABYTES / (fc_price_term_gigabytes(charge->parts.term) * quantity);
    if (quantity == 1)
        return units;
    return ceil(units - rounding);
}

static unsigned assumptions_of(const struct fc_charge *charge, enum purpose purpose)
{
    const bool applies[FC_ASSUMPTIONS] = {
        [FC_ASSUMES_HOURS] = purpose != SETUP && months_of(charge) != floor(months_of(charge)),
        [FC_ASSUMES_STORAGE] =
            purpose == STORAGE || fc_price_term_gigabytes(charge->conditions.band.unit) > 0,
        [FC_ASSUMES_USER] = fc_price_term_is(charge->parts.term, "user"),
        [FC_ASSUMES_SETUP_FEE] = purpose == SETUP,
        [FC_ASSUMES_HIGHEST_RATE] = charge->tier_count > 1,
        [FC_ASSUMES_UPPER_END] = charge->max_amount != nullptr,
    };
    unsigned bits = 0;
    for (unsigned i = 0; i < FC_ASSUMPTIONS; i++)
        bits |= (unsigned)applies[i] << i;
    return bits;
}

struct sum {
    struct fc_monthly monthly;
    double per_month, once;
    bool has_running;  /* a charge for time or storage is in the figure, even if it is zero */
    bool has_excluded; /* a charge above zero is left out of it */
    unsigned taxes;    /* a bit for each enum fc_tax */
};

/* Returns false if the charge leaves the plan without a figure. */
static bool add_charge(struct sum *sum, const struct fc_charge *charge)
{
    const enum purpose purpose = purpose_of(charge);
    struct fc_monthly *monthly = &sum->monthly;
    double rate;
    if (!charge->is_number || charge->conditions.is_void || charge->conditions.is_doubtful)
        return false;
    if (is_beside_figure(monthly, charge)) {
        sum->has_excluded |= fc_charge_has_cost(charge);
        return true;
    }
    if (!find_rate(charge, &rate))
        return false;
    sum->has_running |= purpose == TIME || purpose == STORAGE;
    if (!fc_charge_has_cost(charge))
        return true;

    /* This gives one string for each currency, so pointers can be compared. */
    const char *currency = fc_currency_of_rank(fc_currency_rank(charge->currency));
    if (purpose == UNKNOWN || !currency || (monthly->currency && monthly->currency != currency))
        return false;
    monthly->currency = currency;
    monthly->assumptions |= assumptions_of(charge, purpose);
    sum->taxes |= 1U << charge->conditions.tax;
    if (purpose == SETUP) {
        sum->once += rate;
        return true;
    }
    if (purpose == STORAGE)
        rate *= storage_units(charge);
    sum->per_month += rate / months_of(charge);
    /* A buyer who pays for a year at a time is committed for that year. */
    if (fc_price_whole_months(months_of(charge)) > monthly->min_term_months)
        monthly->min_term_months = fc_price_whole_months(months_of(charge));
    return true;
}

static bool has_price_for_time(const struct fc_price_plan *plan)
{
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_charge *charge = plan->charges[i];
        if (fc_charge_is_due(charge) && fc_charge_has_cost(charge) && purpose_of(charge) == TIME)
            return true;
    }
    return false;
}

static uint64_t round_to_cents(double amount)
{
    const double rounding = 1e-6; /* so that 1.005, which a double stores as less, goes up */
    if (amount > 0)
        return (uint64_t)fmax(1, round((amount * 100) + rounding));
    return 0;
}

/* Whether the sum is what the plan really costs in a month. */
static bool is_representative(const struct sum *sum, const struct fc_price_plan *plan)
{
    /* Without a running cost, what is left out would be the real price. */
    if (sum->per_month == 0 && sum->has_excluded)
        return false;
    if (fc_price_plan_is_trial(plan))
        return false;
    const bool has_cost = sum->monthly.currency != nullptr;
    if (!has_cost)
        return fc_price_plan_is_free(plan);
    return sum->has_running; /* a set-up fee alone is no monthly cost */
}

/* One charge without tax is enough to make the sum less than the buyer pays. The sum includes tax
 * only if every charge says so. */
static enum fc_tax tax_of(const struct sum *sum)
{
    if (sum->taxes & (1U << FC_TAX_EXCLUDED))
        return FC_TAX_EXCLUDED;
    if (sum->taxes == 1U << FC_TAX_INCLUDED)
        return FC_TAX_INCLUDED;
    return FC_TAX_UNSTATED;
}

struct fc_monthly fc_monthly_of_plan(const struct fc_price_plan *plan, bool sells_storage)
{
    const double largest = 1e10;
    /* A machine that may be taken back gives no month of continuous use. */
    if (fc_price_plan_is_interruptible(plan))
        return (struct fc_monthly){};
    struct sum sum = {.monthly = {.plan = plan,
                                  .min_term_months = fc_price_plan_min_term(plan),
                                  .counts_storage = sells_storage || !has_price_for_time(plan)}};
    for (uint32_t i = 0; i < plan->count; i++)
        if (fc_charge_is_due(plan->charges[i]) && !add_charge(&sum, plan->charges[i]))
            return (struct fc_monthly){};

    if (!is_representative(&sum, plan))
        return (struct fc_monthly){};
    const bool is_free = !sum.monthly.currency;
    const double amount = sum.per_month + (sum.once / MONTHS_PER_YEAR);
    sum.monthly.is_known = amount < largest && (is_free || amount > 0);
    if (sum.monthly.is_known)
        sum.monthly.cents = round_to_cents(amount);
    sum.monthly.tax = tax_of(&sum);
    return sum.monthly;
}
