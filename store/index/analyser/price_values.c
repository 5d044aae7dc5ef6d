#include "store/index/analyser/price_values.h"

#include "store/util/pack.h"

const char *const fc_price_class_names[] = {"free", "paid", "on-request", "interruptible", nullptr};

enum {
    /* The offsets in the value of an earlier price. It starts with its last day. */
    FIRST_DAY_AT = 4,
    CLASSES_AT = 8,
    CURRENCY_AT = 9,
    COLUMNS_AT = 13,
    EARLIER_BYTES = COLUMNS_AT + (4 * FC_PRICE_COLUMNS),
    ENDED_BYTES = 4,
    PER_DIGIT = FC_MONTHLY_EXACT_CENTS - (FC_MONTHLY_EXACT_CENTS / 10),
};

struct fc_filter_item fc_earlier_price_item(struct fc_days days,
                                            const struct fc_price_values *values)
{
    uint8_t bytes[EARLIER_BYTES];
    fc_put_be32(bytes, ~fc_sortable_day(days.last));
    fc_put_be32(bytes + FIRST_DAY_AT, fc_sortable_day(days.first));
    bytes[CLASSES_AT] = values->classes;
    memcpy(bytes + CURRENCY_AT, values->currency, COLUMNS_AT - CURRENCY_AT);
    for (size_t i = 0; i < FC_PRICE_COLUMNS; i++)
        fc_put_be32(bytes + COLUMNS_AT + (4 * i), values->columns[i]);
    return fc_filter_item(FC_FILTER_EARLIER_PRICE, fc_span(bytes, sizeof bytes));
}

struct fc_filter_item fc_price_ended_item(int32_t first_day)
{
    uint8_t bytes[ENDED_BYTES];
    fc_put_be32(bytes, fc_sortable_day(first_day));
    return fc_filter_item(FC_FILTER_PRICE_ENDED, fc_span(bytes, sizeof bytes));
}

bool fc_price_item_read(struct fc_span item, struct fc_days *days, struct fc_price_values *values)
{
    const bool is_ended = item.len == 1 + ENDED_BYTES && item.data[0] == FC_FILTER_PRICE_ENDED;
    if (!is_ended && (item.len != 1 + EARLIER_BYTES || item.data[0] != FC_FILTER_EARLIER_PRICE))
        return false;
    const uint8_t *bytes = item.data + 1;
    *values = (struct fc_price_values){};
    if (is_ended) {
        *days = (struct fc_days){fc_day_of_sortable(fc_get_be32(bytes)), INT32_MAX};
        return true;
    }
    *days = (struct fc_days){fc_day_of_sortable(fc_get_be32(bytes + FIRST_DAY_AT)),
                             fc_day_of_sortable(~fc_get_be32(bytes))};
    values->classes = bytes[CLASSES_AT];
    memcpy(values->currency, bytes + CURRENCY_AT, COLUMNS_AT - CURRENCY_AT);
    for (size_t i = 0; i < FC_PRICE_COLUMNS; i++)
        values->columns[i] = fc_get_be32(bytes + COLUMNS_AT + (4 * i));
    return true;
}

/* Amounts of more than seven digits are rounded up, and each further digit has its own range. */
uint32_t fc_column_of_monthly(unsigned currency_rank, uint64_t cents)
{
    const uint64_t largest = (1U << FC_MONTHLY_AMOUNT_BITS) - 3;
    uint64_t skipped = 0;
    for (; cents >= FC_MONTHLY_EXACT_CENTS; skipped += PER_DIGIT)
        cents = (cents / 10) + (cents % 10 != 0);
    const uint64_t amount = skipped + cents < largest ? skipped + cents : largest;
    return (currency_rank << FC_MONTHLY_AMOUNT_BITS | (uint32_t)amount) + 1;
}

uint64_t fc_cents_of_column(uint32_t value)
{
    uint64_t amount = (value - 1) & ((1U << FC_MONTHLY_AMOUNT_BITS) - 1), scale = 1;
    for (; amount >= FC_MONTHLY_EXACT_CENTS; amount -= PER_DIGIT)
        scale *= 10;
    return amount * scale;
}
