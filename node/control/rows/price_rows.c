/* The rows "price" and "monthly": an offer's plans with their conditions, and what a month of
 * continuous use costs. */
#include <math.h>

#include "node/control/i18n/locale.h"
#include "node/control/render/dataset_files.h"
#include "node/control/rows/charge_text.h"
#include "store/model/description/buyer_filters.h"
#include "store/search/read/conversion.h"
#include "store/util/append.h"
#include "store/util/date.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

static const char *message(const struct fc_row_builder *builder, const char *key)
{
    return fc_word(builder->reader->words, key);
}

/* -- plans ------------------------------------------------------------------------------------- */

/* Returns a message with the day in place of its date. */
static const char *dated(struct fc_row_builder *builder, const char *key, int32_t day)
{
    char text[FC_DATE_TEXT_BYTES];
    fc_date_text(day > 0 ? (uint64_t)day * DAY_MS : 0, text);
    text[strcspn(text, "T")] = '\0';
    return fc_row_format_message(builder, key, fc_row_format_date(builder, text));
}

static const char *places_text(struct fc_row_builder *builder, struct fc_price_places places)
{
    if (places.count == 0)
        return nullptr;
    return fc_row_format_places(builder, (struct fc_desc_strings){places.items, places.count});
}

static const char *term_text(struct fc_row_builder *builder, uint32_t months)
{
    return fc_row_format_message(builder, "price.min_term",
                                 fc_row_duration_text(builder, months, 'M'));
}

/* Lists the options that the plan's charges depend on: "Size: L". */
static const char *options_text(struct fc_row_builder *builder, const struct fc_price_plan *plan)
{
    enum { SHOWN = 8 };
    const char *shown[SHOWN], *all = nullptr;
    size_t count = 0;
    for (uint32_t i = 0; i < plan->count && count < SHOWN; i++) {
        const struct fc_price_conditions *conditions = &plan->charges[i]->conditions;
        if (!conditions->option)
            continue;
        shown[count] = fc_row_join(builder, conditions->option_name, ": ", conditions->option);
        bool is_new = true;
        for (size_t k = 0; k < count; k++)
            is_new = is_new && strcmp(shown[k], shown[count]) != 0;
        if (is_new)
            all = fc_row_join(builder, all, ", ", shown[count++]);
    }
    return all;
}

/* The conditions that a buyer must meet, and when the plan ends. */
static const char *conditions_text(struct fc_row_builder *builder, const struct fc_price_plan *plan,
                                   int32_t today)
{
    const uint32_t months = fc_price_plan_min_term(plan);
    const bool ends_later = plan->days.last < INT32_MAX && plan->days.last >= today;
    const char *const parts[] = {
        fc_price_plan_is_trial(plan) ? message(builder, "price.trial") : nullptr,
        fc_price_plan_is_interruptible(plan) ? message(builder, "price.interruptible") : nullptr,
        options_text(builder, plan),
        places_text(builder, plan->places),
        months > 0 ? term_text(builder, months) : nullptr,
        ends_later ? dated(builder, "rule.until", plan->days.last) : nullptr,
    };
    const char *text = nullptr;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        text = fc_row_join(builder, text, " · ", parts[i]);
    return text;
}

static const char *name_of(const struct fc_price_plan *plan)
{
    if (plan->name || plan->count > 1)
        return plan->name;
    const struct fc_charge *charge = plan->charges[0];
    if (fc_price_compare_texts(charge->name, charge->conditions.option) == 0)
        return nullptr;
    return charge->name;
}

/* A plan may be named after its place. */
static const char *join_unless_equal(struct fc_row_builder *builder, const char *name,
                                     const char *conditions)
{
    if (fc_price_compare_texts(name, conditions) == 0)
        return name;
    return fc_row_join(builder, name, " · ", conditions);
}

static void add_plan(struct fc_row_builder *builder, const struct fc_price_plan *plan,
                     int32_t today, bool is_first)
{
    const char *name = name_of(plan), *conditions = conditions_text(builder, plan, today);
    struct fc_row_item item = {.text = fc_row_plan_text(builder, plan),
                               .note = join_unless_equal(builder, name, conditions)};
    if (plan->days.last < today)
        item.warning = dated(builder, "signature.expired", plan->days.last);
    else if (plan->days.first > today)
        item.warning = dated(builder, "signature.not_yet", plan->days.first);
    else if (!is_first)
        item.text = fc_row_join(builder, message(builder, "rule.or"), " ", item.text);
    if (plan->days.first > INT32_MIN && plan->days.first <= today)
        item.note = fc_row_join(builder, item.note, " · ",
                                dated(builder, "certificate.since", plan->days.first));
    fc_row_add(builder, item);
}

/* Today's plans come first. The card shows the one with the offer's main charge, or else the first,
 * and the number of the others. */
static void add_plans(struct fc_row_builder *builder)
{
    const struct fc_price_plans plans = builder->description->plans;
    const int32_t today = fc_day_of(builder->reader->now_ms);
    const struct fc_price_plan *shown =
        fc_price_period_on(builder->description->prices, today)->main_plan;
    uint32_t current = 0;
    for (uint32_t i = 0; i < plans.count; i++) {
        if (!fc_days_have(plans.items[i].days, today))
            continue;
        add_plan(builder, &plans.items[i], today, current++ == 0);
        shown = shown ? shown : &plans.items[i];
    }
    for (uint32_t i = 0; i < plans.count; i++)
        if (!fc_days_have(plans.items[i].days, today))
            add_plan(builder, &plans.items[i], today, false);
    if (shown)
        fc_row_add_card(builder,
                        fc_row_join(builder, fc_row_plan_text(builder, shown), " · ",
                                    conditions_text(builder, shown, today)),
                        current - 1);
}

void fc_row_price(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    add_plans(builder);
    if (description->plans.count == 0 && description->free == FC_DESC_YES) {
        fc_row_add_text(builder, message(builder, "price.free"));
        fc_row_add_card(builder, message(builder, "price.free"), 0);
    }
    if (fc_files_is_link(description->pricing))
        fc_row_add(builder, (struct fc_row_item){.text = message(builder, "offer.pricing"),
                                                 .href = description->pricing});
    else
        fc_row_add_text(builder, description->pricing);
}

/* -- the monthly cost -------------------------------------------------------------------------- */

static const char *assumption_text(struct fc_row_builder *builder, enum fc_assumption assumption)
{
    static const char *const keys[FC_ASSUMPTIONS] = {
        [FC_ASSUMES_USER] = "monthly.one_user",
        [FC_ASSUMES_SETUP_FEE] = "monthly.setup_fee",
        [FC_ASSUMES_HIGHEST_RATE] = "monthly.highest_rate",
        [FC_ASSUMES_UPPER_END] = "monthly.upper_end",
        [FC_ASSUMES_DEAREST_PLACE] = "monthly.dearest_place"};
    if (assumption == FC_ASSUMES_HOURS)
        return fc_row_duration_text(builder, FC_HOURS_PER_MONTH, 'H');
    if (assumption == FC_ASSUMES_STORAGE)
        return fc_row_join(builder, fc_row_money_text(builder, FC_MONTHLY_GIGABYTES, nullptr), " ",
                           "GB");
    return message(builder, keys[assumption]);
}

static const char *assumed_text(struct fc_row_builder *builder, const struct fc_monthly *monthly)
{
    const char *list = nullptr;
    for (unsigned i = 0; i < FC_ASSUMPTIONS; i++)
        if (monthly->assumptions >> i & 1)
            list =
                fc_row_join(builder, list, ", ", assumption_text(builder, (enum fc_assumption)i));
    return list ? fc_row_format_message(builder, "monthly.assumes", list) : nullptr;
}

static const char *excluded_text(struct fc_row_builder *builder, const struct fc_monthly *monthly)
{
    struct fc_buf list = {};
    for (uint32_t i = 0; monthly->plan && i < monthly->plan->count; i++) {
        if (!fc_monthly_excludes(monthly, monthly->plan->charges[i]))
            continue;
        fc_buf_text(&list, list.len > 0 ? "; " : "");
        fc_buf_text(&list, fc_row_charge_text(builder, monthly->plan->charges[i], true));
    }
    const char *text = fc_row_take_buf(builder, &list);
    return text[0] ? fc_row_format_message(builder, "monthly.excludes", text) : nullptr;
}

/* Whether the price's card already shows the figure: that of a plan with one monthly charge. */
static bool is_obvious(const struct fc_price_period *period, const struct fc_monthly *monthly)
{
    return monthly->plan == period->main_plan &&
           (monthly->cents == 0 || (monthly->assumptions == 0 && monthly->plan->count == 1 &&
                                    period->main_charge->per == FC_PER_MONTH));
}

static const char *listed_text(struct fc_row_builder *builder, const struct fc_monthly *monthly)
{
    if (monthly->cents == 0)
        return message(builder, "price.free");
    return fc_row_money_text(builder, (double)monthly->cents / 100, monthly->currency);
}

/* The figure `amount`, with what it assumes and leaves out as its note. */
static struct fc_row_item monthly_item(struct fc_row_builder *builder, struct fc_monthly monthly,
                                       const char *amount)
{
    const char *text = fc_row_join(builder, amount, " ", fc_row_tax_text(builder, monthly.tax));
    const char *const remarks[] = {
        monthly.min_term_months > 1 ? term_text(builder, monthly.min_term_months) : nullptr,
        assumed_text(builder, &monthly), excluded_text(builder, &monthly)};
    const char *note = nullptr;
    for (size_t i = 0; i < sizeof remarks / sizeof remarks[0]; i++)
        note = fc_row_join(builder, note, " · ", remarks[i]);
    return (struct fc_row_item){.text = text, .note = note};
}

static const struct fc_price_period *current_period(const struct fc_row_builder *builder)
{
    return fc_price_period_on(builder->description->prices, fc_day_of(builder->reader->now_ms));
}

/* The parts of the wording of a converted cost. */
struct converted {
    const char *figure;   /* "≈ €137.62"; NULL if the cost is not converted */
    const char *original; /* "USD 159.87" */
    const char *rate;     /* "rate 1 EUR = 1.1617 USD of 28 May 2026" */
    const char *source;   /* "European Central Bank, signed by Hub SAS" */
    struct fc_converted_cost cost;
};

static const char *rate_text(struct fc_row_builder *builder, const struct fc_converted_cost *cost,
                             const char *listed_currency)
{
    struct fc_buf rate = {};
    fc_buf_format(&rate, "1\u00a0%s = ", cost->currency);
    fc_locale_append_number(builder->reader->words, cost->rate, &rate);
    fc_buf_format(&rate, "\u00a0%s", listed_currency);
    const int32_t day = fc_day_of(builder->reader->exchange->date_ms);
    return fc_row_join(
        builder, fc_row_format_message(builder, "monthly.rate", fc_row_take_buf(builder, &rate)),
        " ", dated(builder, "monthly.rate_date", day));
}

static struct converted convert(struct fc_row_builder *builder, const struct fc_monthly *monthly)
{
    const struct fc_row_reader *reader = builder->reader;
    struct fc_converted_cost cost;
    if (!reader->conversion || monthly->cents == 0 ||
        !fc_conversion_cost(reader->conversion, monthly->currency, monthly->cents, &cost))
        return (struct converted){};
    const char *source =
        fc_row_format_message(builder, "monthly.rate_signer", reader->exchange->participant_name);
    if (reader->exchange->rates.sender[0])
        source = fc_row_join(builder, reader->exchange->rates.sender, ", ", source);
    return (struct converted){
        .figure = fc_row_join(builder, "≈", "\u00a0",
                              fc_row_money_text(builder, (double)cost.cents / 100, cost.currency)),
        .original = fc_row_money_text(builder, (double)monthly->cents / 100, monthly->currency),
        .rate = rate_text(builder, &cost, monthly->currency),
        .source = source,
        .cost = cost};
}

/* Returns "≈ €137.62 (USD 159.87, rate 1 EUR = 1.1617 USD of 28 May 2026)". */
static const char *converted_text(struct fc_row_builder *builder, const struct converted *converted)
{
    struct fc_buf text = {};
    fc_buf_format(&text, "%s (%s, %s)", converted->figure, converted->original, converted->rate);
    return fc_row_take_buf(builder, &text);
}

/* Returns a share of the cost, converted if that applies, as a figure for a column. */
static struct fc_row_item cost_cell(struct fc_row_builder *builder,
                                    const struct fc_monthly *monthly,
                                    const struct converted *converted, double divisor)
{
    struct fc_converted_cost cost = {.cents = monthly->cents, .currency = monthly->currency};
    struct fc_buf text = {};
    int decimals = 2;
    if (monthly->cents == 0)
        return (struct fc_row_item){.text = message(builder, "price.free"), .currency = ""};
    if (converted->figure) {
        cost = converted->cost;
        fc_buf_text(&text, "≈\u00a0");
    }
    double amount = round((double)cost.cents / divisor) / 100;
    if (builder->reader->shows_hourly_costs) {
        amount = round((double)cost.cents * 100 / divisor / FC_HOURS_PER_MONTH) / 10000;
        decimals = 4;
    }
    fc_locale_append_aligned(builder->reader->words, amount, decimals, cost.currency, &text);
    return (struct fc_row_item){.text = fc_row_take_buf(builder, &text),
                                .currency = fc_row_copy_text(builder, fc_span_str(cost.currency)),
                                .amount = amount};
}

static struct fc_row_item monthly_cell(struct fc_row_builder *builder, struct fc_monthly monthly,
                                       const struct converted *converted)
{
    const char *figure = converted->figure ? converted->figure : listed_text(builder, &monthly);
    struct fc_row_item cell = monthly_item(builder, monthly, figure);
    const struct fc_row_item aligned = cost_cell(builder, &monthly, converted, 1);
    cell.brief = aligned.text;
    cell.currency = aligned.currency;
    cell.amount = aligned.amount;
    if (!converted->figure)
        return cell;
    struct fc_buf footnote = {};
    fc_buf_format(&footnote, "≈ %s · %s", converted->rate, converted->source);
    cell.note = fc_row_join(builder, converted->original, " · ", cell.note);
    cell.footnote = fc_row_take_buf(builder, &footnote);
    return cell;
}

/* The monthly cost of one vCPU or one GB. An offer with several flavours has none. */
static struct fc_row_item unit_cost_cell(struct fc_row_builder *builder,
                                         const struct fc_monthly *monthly,
                                         const struct converted *converted,
                                         enum fc_attribute attribute)
{
    const struct fc_attribute_values *values = builder->description->attributes;
    if (!values || !values->of[attribute].is_known || values->of[attribute].steps == 0)
        return (struct fc_row_item){};
    const double units = values->of[attribute].steps / fc_attribute_steps_per_unit(attribute);
    return cost_cell(builder, monthly, converted, units);
}

/* What keeps a cost from being compared with the others as it stands. */
static void add_cost_marks(struct fc_row_builder *builder, const struct fc_monthly *monthly,
                           const struct converted *converted)
{
    if (monthly->min_term_months > 1)
        fc_row_add_mark(builder,
                        (struct fc_row_item){.text = term_text(builder, monthly->min_term_months)});
    if (monthly->plan && fc_price_plan_is_interruptible(monthly->plan))
        fc_row_add_mark(builder,
                        (struct fc_row_item){.text = message(builder, "price.interruptible")});
    const char *original = converted->original;
    if (original && builder->reader->shows_hourly_costs)
        original = cost_cell(builder, monthly, &(struct converted){}, 1).text;
    fc_row_add_mark(builder, (struct fc_row_item){.text = original, .note = converted->rate});
    const char *tax = fc_row_tax_text(builder, monthly->tax);
    if (monthly->tax == FC_TAX_INCLUDED)
        fc_row_add_mark(builder, (struct fc_row_item){.text = tax});
    else
        fc_row_add_remark(builder, tax);
}

void fc_row_cost_cells(struct fc_row_builder *builder, struct fc_row_item cells[FC_MACHINE_CELLS])
{
    const struct fc_monthly monthly =
        fc_desc_monthly(builder->description, current_period(builder));
    if (!monthly.is_known)
        return;
    const struct converted converted = convert(builder, &monthly);
    cells[FC_MACHINE_MONTHLY] = monthly_cell(builder, monthly, &converted);
    cells[FC_MACHINE_PER_VCPU] = unit_cost_cell(builder, &monthly, &converted, FC_ATTRIBUTE_VCPU);
    cells[FC_MACHINE_PER_GB] = unit_cost_cell(builder, &monthly, &converted, FC_ATTRIBUTE_RAM);
    add_cost_marks(builder, &monthly, &converted);
    if (builder->reader->shows_hourly_costs && !(monthly.assumptions >> FC_ASSUMES_HOURS & 1))
        fc_row_add_remark(builder, fc_row_join(builder, message(builder, "field.monthly"), " ÷ ",
                                               assumption_text(builder, FC_ASSUMES_HOURS)));
    fc_row_add_remark(builder, assumed_text(builder, &monthly));
    fc_row_add_remark(builder, excluded_text(builder, &monthly));
    fc_row_add_remark(builder, cells[FC_MACHINE_MONTHLY].footnote);
}

void fc_row_monthly(struct fc_row_builder *builder)
{
    const struct fc_price_period *period = current_period(builder);
    const struct fc_monthly monthly = fc_desc_monthly(builder->description, period);
    if (!monthly.is_known || (monthly.cents == 0 && is_obvious(period, &monthly)))
        return;
    const struct converted converted = convert(builder, &monthly);
    const char *amount = listed_text(builder, &monthly);
    if (converted.figure)
        amount = converted_text(builder, &converted);
    struct fc_row_item item = monthly_item(builder, monthly, amount);
    if (converted.figure || !is_obvious(period, &monthly)) {
        const char *figure =
            fc_row_join(builder, message(builder, "field.monthly"), ": ", item.text);
        fc_row_add_card(builder, fc_row_join(builder, figure, " · ", item.note), 0);
    }
    /* It is not shortened as other texts of a card are, because the signer comes last. */
    if (converted.source)
        fc_buf_append(&builder->card, (const void *)&converted.source, sizeof converted.source);
    item.note = fc_row_join(builder, converted.source, " · ", item.note);
    if (builder->description->plans.count > 1)
        item.note = fc_row_join(builder,
                                join_unless_equal(builder, monthly.plan->name,
                                                  places_text(builder, monthly.plan->places)),
                                " · ", item.note);
    fc_row_add(builder, item);
}
