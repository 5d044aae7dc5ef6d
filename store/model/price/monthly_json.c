/* Writes a monthly cost as JSON. Every hit carries it, so its size is bounded. */
#include <stdio.h>

#include "store/model/price/monthly.h"
#include "store/util/json/json.h"
#include "store/util/text.h"

enum { ITEMS_SHOWN = 8, TEXT_BYTES = 40 };

static struct fc_span shortened(const char *text)
{
    const struct fc_span whole = fc_span_str(text ? text : "");
    return fc_span(whole.data, fc_utf8_fit(whole, TEXT_BYTES));
}

/* Writes "0.01 EUR/GB (Traffic)". */
static void put_charge(struct fc_json *json, const struct fc_charge *charge)
{
    const bool has_plain_unit = (charge->unit || charge->period) && charge->parts.quantity == 1 &&
                                charge->parts.periods <= 1;
    const bool is_open_range = charge->is_from && !charge->max_amount;
    /* A unit with a number, such as "100 GB/month", is shown as it was written. */
    const char *unit = charge->written_unit, *period = nullptr;
    if (has_plain_unit) {
        unit = charge->unit;
        period = charge->period;
    }
    /* A part without a text is left out, with what stands around it. */
    const struct {
        const char *before, *text, *after;
    } parts[] = {{is_open_range ? "from " : "", charge->amount, ""},
                 {"-", charge->max_amount, ""},
                 {" ", charge->currency, ""},
                 {"/", unit, ""},
                 {charge->unit ? "-" : "/", period, ""}, /* "EUR/GB-month", but "EUR/month" */
                 {" (", charge->name, ")"}};
    char text[10 * TEXT_BYTES];
    size_t len = 0;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        const struct fc_span part = shortened(parts[i].text);
        if (part.len > 0)
            len += (size_t)snprintf(text + len, sizeof text - len, "%s%.*s%s", parts[i].before,
                                    (int)part.len, (const char *)part.data, parts[i].after);
    }
    fc_json_span(json, nullptr, fc_span(text, len));
}

static void put_excluded(struct fc_json *json, const struct fc_monthly *monthly)
{
    char text[48];
    unsigned count = 0;
    fc_json_array(json, "excludes");
    if (monthly->min_term_months > 1) {
        (void)snprintf(text, sizeof text, "a minimum term of %u months",
                       (unsigned)monthly->min_term_months);
        fc_json_text(json, nullptr, text);
    }
    if (monthly->lacks_disk)
        fc_json_text(json, nullptr, "no disk included");
    for (uint32_t i = 0; monthly->plan && i < monthly->plan->count; i++)
        if (fc_monthly_excludes(monthly, monthly->plan->charges[i]) && count++ < ITEMS_SHOWN)
            put_charge(json, monthly->plan->charges[i]);
    if (count > ITEMS_SHOWN) {
        (void)snprintf(text, sizeof text, "%u more charges", count - ITEMS_SHOWN);
        fc_json_text(json, nullptr, text);
    }
    fc_json_end(json);
}

static void put_plan(struct fc_json *json, const struct fc_price_plan *plan)
{
    if (plan->name)
        fc_json_span(json, "plan", shortened(plan->name));
    if (plan->places.count == 0)
        return;
    fc_json_array(json, "places");
    for (uint32_t i = 0; i < plan->places.count && i < ITEMS_SHOWN; i++)
        fc_json_span(json, nullptr, shortened(plan->places.items[i]));
    fc_json_end(json);
}

void fc_monthly_json(struct fc_json *json, const char *key, const struct fc_monthly *monthly)
{
#define TEXT(id, text) text,
    static const char *const assumptions[] = {FC_ASSUMPTION_TABLE(TEXT)};
#undef TEXT
    const unsigned long long cents = monthly->cents;
    char amount[32];
    (void)snprintf(amount, sizeof amount, "%llu.%02llu", cents / 100, cents % 100);
    fc_json_object(json, key);
    fc_json_made(json, "amount", fc_span_str(amount));
    fc_json_text(json, "currency", monthly->currency);
    fc_json_text(json, "tax", fc_tax_name(monthly->tax));
    fc_json_uint(json, "min_term_months", monthly->min_term_months);
    if (monthly->plan)
        put_plan(json, monthly->plan);
    fc_json_array(json, "assumes");
    for (unsigned i = 0; i < FC_ASSUMPTIONS; i++)
        if (monthly->assumptions >> i & 1)
            fc_json_text(json, nullptr, assumptions[i]);
    fc_json_end(json);
    put_excluded(json, monthly);
    fc_json_end(json);
}
