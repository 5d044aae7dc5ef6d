#include "store/search/read/conversion.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "store/util/append.h"
#include "store/util/date.h"
#include "store/util/json/json.h"

void fc_conversion_init(struct fc_conversion *conversion, const struct fc_exchange *exchange,
                        unsigned target)
{
    const double *per_euro = exchange->rates.per_euro;
    *conversion = (struct fc_conversion){};
    if (exchange->state != FC_EXCHANGE_CURRENT || per_euro[target] == 0)
        return;
    conversion->target = target;
    for (unsigned rank = FC_EURO_RANK; rank <= FC_CURRENCIES_MAX; rank++)
        if (per_euro[rank] > 0)
            conversion->factors[rank] = per_euro[target] / per_euro[rank];
}

uint32_t fc_conversion_ranks(const struct fc_conversion *conversion)
{
    uint32_t ranks = 1;
    for (unsigned rank = FC_EURO_RANK; rank <= FC_CURRENCIES_MAX; rank++)
        if (conversion->factors[rank] > 0)
            ranks |= 1U << rank;
    return ranks;
}

/* Returns the lowest value of the currency that converts to more than `limit`, or else the one
 * after its highest. Multiplying the limit instead would disagree with the rounded figures. */
static uint32_t first_above(const struct fc_conversion *conversion, unsigned rank, uint32_t limit)
{
    uint32_t low = fc_column_of_monthly(rank, 0), high = fc_column_of_monthly(rank, INT64_MAX) + 1;
    while (low < high) {
        const uint32_t middle = low + ((high - low) / 2);
        if (fc_conversion_value(conversion, middle, conversion->target) > limit)
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

void fc_conversion_bounds(const struct fc_conversion *conversion, unsigned rank, uint32_t low,
                          uint32_t high, uint32_t bounds[2])
{
    bounds[0] = first_above(conversion, rank, low - 1);
    bounds[1] = first_above(conversion, rank, high) - 1;
}

bool fc_conversion_cost(const struct fc_conversion *conversion, const char *currency,
                        uint64_t cents, struct fc_converted_cost *out)
{
    const unsigned rank = fc_currency_rank(currency);
    if (rank == conversion->target || conversion->factors[rank] == 0)
        return false;
    const uint32_t value =
        fc_conversion_value(conversion, fc_column_of_monthly(rank, cents), conversion->target);
    *out = (struct fc_converted_cost){.cents = fc_cents_of_column(value),
                                      .currency = fc_currency_of_rank(conversion->target),
                                      .rate = 1 / conversion->factors[rank]};
    return true;
}

static void put_converted(const struct fc_converted_cost *cost, const struct fc_exchange *exchange,
                          struct fc_buf *out)
{
    char date[FC_DATE_TEXT_BYTES];
    fc_buf_format(out,
                  "{\"amount\":%" PRIu64 ".%02" PRIu64 ",\"currency\":\"%s\",\"rate\":%.6g,"
                  "\"date\":\"%.10s\",\"participant\":\"%s\",\"participant_name\":",
                  cost->cents / 100, cost->cents % 100, cost->currency, cost->rate,
                  fc_date_text(exchange->date_ms, date), fc_hex_of(&exchange->participant));
    fc_json_put_span(out, fc_span_str(exchange->participant_name));
    if (exchange->rates.sender[0]) {
        fc_buf_text(out, ",\"sender\":");
        fc_json_put_span(out, fc_span_str(exchange->rates.sender));
    }
    fc_buf_text(out, "}");
}

void fc_conversion_extend_json(const struct fc_conversion *conversion,
                               const struct fc_exchange *exchange, struct fc_span monthly,
                               struct fc_buf *out)
{
    struct fc_json_value *value = nullptr;
    struct fc_converted_cost cost;
    const uint8_t *end = memrchr(monthly.data, '}', monthly.len);
    out->failed |= fc_json_parse(monthly, &value, nullptr) == FC_E_NOMEM;
    const uint64_t cents = (uint64_t)llround(fc_json_as_real(fc_json_get(value, "amount")) * 100);
    if (end && fc_conversion_cost(conversion, fc_json_get_text(value, "currency"), cents, &cost)) {
        fc_buf_put(out, fc_span(monthly.data, (size_t)(end - monthly.data)));
        fc_buf_text(out, ",\"converted\":");
        put_converted(&cost, exchange, out);
        fc_buf_text(out, "}");
    } else {
        fc_buf_put(out, monthly);
    }
    fc_json_free(value);
}
