/* Price terms: whether an offer is free, its currency, its amounts in each unit, and its monthly
 * cost. price_values.h explains how they depend on the day. */
#include "store/index/analyser/filter_terms.h"
#include "store/index/analyser/price_values.h"
#include "store/model/description/buyer_filters.h"
#include "store/model/price/currency.h"

static void set_column(struct fc_price_values *values, enum fc_column column, uint32_t value)
{
    values->columns[column - FC_COLUMN_PRICE] = value;
}

/* Sets the main charge's currency and amount, and the price of the cheapest plan in each unit. */
static void set_amounts(struct fc_price_values *values, const struct fc_price_period *period)
{
    const struct fc_charge *charge = period->main_charge;
    const char *currency = charge->currency ? charge->currency : "";
    for (size_t i = 0; currency[i] && i < sizeof values->currency - 1; i++) {
        const bool is_lower = currency[i] >= 'a' && currency[i] <= 'z';
        values->currency[i] = (char)(is_lower ? currency[i] - 'a' + 'A' : currency[i]);
    }
    set_column(values, FC_COLUMN_PRICE, fc_column_of_price(charge->value));
    set_column(values, FC_COLUMN_PRICE_ORDER,
               fc_column_of_price_order(charge->per, values->currency,
                                        charge->value * fc_price_unit_scale(&charge->parts)));
    for (unsigned unit = 0; unit < FC_PRICE_UNITS; unit++)
        if (period->lowest[unit] >= 0)
            set_column(values, fc_column_of_unit((enum fc_price_unit)unit),
                       fc_column_of_price(period->lowest[unit]));
}

/* A free offer costs nothing in every currency and unit. */
static void set_zero_amounts(struct fc_price_values *values)
{
    memcpy(values->currency, FC_ANY_CURRENCY, sizeof FC_ANY_CURRENCY);
    for (enum fc_column column = FC_COLUMN_PRICE; column <= FC_COLUMN_PRICE_ORDER; column++)
        set_column(values, column, fc_column_of_price(0));
}

static struct fc_price_values values_of(const struct fc_description *about,
                                        const struct fc_price_period *period)
{
    const struct fc_price_classes classes = fc_desc_price_classes(about, period);
    const struct fc_monthly monthly = fc_desc_monthly(about, period);
    struct fc_price_values values = {
        .classes = (uint8_t)(classes.is_free << FC_PRICE_FREE | classes.is_paid << FC_PRICE_PAID |
                             classes.is_on_request << FC_PRICE_ON_REQUEST |
                             classes.is_interruptible << FC_PRICE_INTERRUPTIBLE)};
    if (period->is_comparable)
        set_amounts(&values, period);
    else if (classes.is_wholly_free)
        set_zero_amounts(&values);
    if (monthly.is_known) {
        set_column(&values, FC_COLUMN_MONTHLY,
                   fc_column_of_monthly(fc_currency_rank(monthly.currency), monthly.cents));
        set_column(&values, FC_COLUMN_MIN_TERM, fc_column_of_months(monthly.min_term_months));
    }
    return values;
}

static void add_item(struct fc_analyser *analyser, struct fc_filter_item item)
{
    fc_terms_add_item(&analyser->terms, FC_TAG_FILTER, item.bytes, item.len);
}

static void add_values(struct fc_analyser *analyser, const struct fc_price_values *values)
{
    const uint32_t monthly = values->columns[FC_COLUMN_MONTHLY - FC_COLUMN_PRICE];
    const uint8_t currency_rank = (uint8_t)fc_currency_rank_of_column(monthly);
    for (unsigned i = 0; i < FC_PRICE_CLASSES; i++)
        if (values->classes >> i & 1)
            fc_terms_add_value(analyser, FC_FACET_PRICE, fc_span_str(fc_price_class_names[i]));
    for (unsigned i = 0; i < FC_PRICE_COLUMNS; i++)
        if (values->columns[i] != 0)
            fc_terms_add_number(&analyser->terms, FC_COLUMN_PRICE + i, values->columns[i]);
    if (values->columns[0] != 0)
        add_item(analyser, fc_filter_item(FC_FILTER_CURRENCY, fc_span_str(values->currency)));
    if (monthly != 0)
        add_item(analyser, fc_filter_item(FC_FILTER_MONTHLY, fc_span(&currency_rank, 1)));
}

void fc_price_terms_add(struct fc_analyser *analyser, const struct fc_description *about)
{
    const struct fc_price_period *periods = about->prices.items;
    uint32_t count = about->prices.count;
    struct fc_price_values values = {};
    if (count == 0) {
        periods = fc_price_period_on(about->prices, 0);
        count = 1;
    }
    /* Any amount or monthly cost comes with a class. */
    while (count > 0 && values.classes == 0)
        values = values_of(about, &periods[--count]);
    if (values.classes == 0)
        return;
    add_values(analyser, &values);
    if (periods[count].days.last < INT32_MAX)
        add_item(analyser, fc_price_ended_item(periods[count].days.last + 1));
    for (uint32_t i = 0; i < count; i++) {
        values = values_of(about, &periods[i]);
        add_item(analyser, fc_earlier_price_item(periods[i].days, &values));
    }
}
