/* Price terms: whether an offer is free, its currency, and its amounts as values of columns.
 * Nothing is converted between currencies or units.
 *
 * An offer has plans, which are alternatives, and each plan has charges, which add up. A charge is
 * an amount per unit, such as 5 EUR per month. The main charge is the one that stands for the
 * offer's price. */
#include <strings.h>

#include "store/index/analyser/filter_terms.h"
#include "store/model/description/buyer_filters.h"

static void add_price_class(struct fc_analyser *analyser, const char *name)
{
    fc_terms_add_value(analyser, FC_FACET_PRICE, fc_span_str(name));
}

/* A charge of zero is in every currency. */
static bool is_in_currency(const struct fc_desc_charge *charge, const char *currency)
{
    return charge->value == 0 ||
           strcasecmp(charge->currency ? charge->currency : "", currency) == 0;
}

/* Adds up a plan's charges in one unit. Returns false if it has none in that unit, or if any of its
 * charges is not a number or is in another currency. */
static bool sum_charges(const struct fc_desc_plan *plan, enum fc_price_unit unit,
                        const char *currency, double *sum)
{
    bool found = false;
    *sum = 0;
    for (uint32_t i = 0; i < plan->count; i++) {
        const struct fc_desc_charge *charge = &plan->charges[i];
        if (!charge->is_number || !is_in_currency(charge, currency))
            return false;
        if (charge->per == unit) {
            *sum += charge->value;
            found = true;
        }
    }
    return found;
}

static bool find_cheapest_sum(struct fc_desc_plans plans, enum fc_price_unit unit,
                              const char *currency, double *cheapest)
{
    bool found = false;
    for (uint32_t i = 0; i < plans.count; i++) {
        double sum;
        if (sum_charges(&plans.items[i], unit, currency, &sum) && (!found || sum < *cheapest)) {
            *cheapest = sum;
            found = true;
        }
    }
    return found;
}

/* Adds the main charge's currency and amount, and the price of the cheapest plan in each unit. */
static void add_amounts(struct fc_analyser *analyser, const struct fc_description *about)
{
    const struct fc_desc_charge *main_charge = about->main_charge;
    const char *currency = main_charge->currency ? main_charge->currency : "";
    /* The currency in capitals. A code has three letters; a fourth is kept so that a longer name is
     * not cut down to a valid code. */
    char code[5] = "";
    const size_t len = strnlen(currency, sizeof code - 1);
    for (size_t i = 0; i < len; i++) {
        code[i] = currency[i];
        if (code[i] >= 'a' && code[i] <= 'z')
            code[i] = (char)(code[i] - 'a' + 'A');
    }
    const struct fc_filter_item item = fc_filter_item(FC_FILTER_CURRENCY, fc_span(code, len));
    fc_terms_add_item(&analyser->terms, FC_TAG_FILTER, item.bytes, item.len);

    fc_terms_add_number(&analyser->terms, FC_COLUMN_PRICE, fc_column_of_price(main_charge->value));
    for (unsigned unit = 0; unit < FC_PRICE_UNITS; unit++) {
        double sum = 0;
        if (find_cheapest_sum(about->plans, (enum fc_price_unit)unit, currency, &sum))
            fc_terms_add_number(&analyser->terms, fc_column_of_unit((enum fc_price_unit)unit),
                                fc_column_of_price(sum));
    }

    const uint32_t order = fc_column_of_price_order(main_charge->per, code, main_charge->value);
    if (order != 0)
        fc_terms_add_number(&analyser->terms, FC_COLUMN_PRICE_ORDER, order);
}

/* A free offer costs nothing in every currency and unit. */
static void add_zero_amounts(struct fc_analyser *analyser)
{
    const uint32_t zero = fc_column_of_price(0);
    fc_terms_add_filter(analyser, FC_FILTER_CURRENCY, fc_span_str(FC_ANY_CURRENCY));
    fc_terms_add_number(&analyser->terms, FC_COLUMN_PRICE, zero);
    fc_terms_add_number(&analyser->terms, FC_COLUMN_PRICE_ORDER, zero);
    for (unsigned unit = 0; unit < FC_PRICE_UNITS; unit++)
        fc_terms_add_number(&analyser->terms, fc_column_of_unit((enum fc_price_unit)unit), zero);
}

void fc_price_terms_add(struct fc_analyser *analyser, const struct fc_description *about)
{
    const struct fc_desc_charge *main_charge = about->main_charge;
    const struct fc_price_classes classes = fc_desc_price_classes(about);
    if (classes.is_on_request)
        add_price_class(analyser, "on-request");
    if (classes.is_free)
        add_price_class(analyser, "free");
    if (classes.is_paid)
        add_price_class(analyser, "paid");

    bool is_comparable = false;
    for (uint32_t i = 0; main_charge && main_charge->value > 0 && i < about->plans.count; i++) {
        const struct fc_desc_plan *plan = &about->plans.items[i];
        is_comparable |= fc_desc_plan_is_known(plan) && fc_desc_plan_has(plan, main_charge);
    }
    /* Amounts are indexed only if they give the full price: either all charges in the main charge's
     * plan are known, or the offer costs nothing. */
    if (is_comparable)
        add_amounts(analyser, about);
    else if (classes.is_wholly_free)
        add_zero_amounts(analyser);
}
