#include "store/model/description/rates_entry.h"

#include <stdio.h>

#include "store/util/decimal.h"
#include "store/util/json/json.h"
#include "store/util/text.h"

/* The bounds keep any product of a cost and two rates far from overflowing. */
bool fc_rate_read(struct fc_span text, double *rate)
{
    return fc_decimal_read(text, rate) && *rate >= 1e-6 && *rate <= 1e9;
}

static bool read_rates(const struct fc_json_value *table, struct fc_rates *out)
{
    for (unsigned rank = FC_EURO_RANK + 1; fc_currency_of_rank(rank); rank++) {
        const struct fc_json_value *rate = fc_json_get(table, fc_currency_of_rank(rank));
        const char *text = fc_json_as_text(rate);
        if (rate && !(text && fc_rate_read(fc_span_str(text), &out->per_euro[rank])))
            return false;
    }
    out->per_euro[FC_EURO_RANK] = 1;
    return fc_json_kind(table) == FC_JSON_OBJECT;
}

bool fc_rates_entry_read(struct fc_span content, struct fc_list_entry *list, struct fc_rates *rates)
{
    struct fc_json_value *value = nullptr;
    *rates = (struct fc_rates){};
    if (!fc_list_entry_read(content, list) || fc_json_parse(content, &value, nullptr) != FC_OK)
        return false;
    const bool is_valid = read_rates(fc_json_get(value, "rates"), rates);
    const char *sender = fc_json_get_text(value, "sender");
    if (sender && fc_text_valid(fc_span_str(sender), 1, sizeof rates->sender - 1))
        memcpy(rates->sender, sender, strlen(sender) + 1);
    fc_json_free(value);
    return is_valid;
}

void fc_rates_entry_write(const struct fc_list_entry *list, const struct fc_rates *rates,
                          struct fc_buf *out)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_list_entry_members(json, FC_RATES_KEY, list);
    if (rates->sender[0])
        fc_json_text(json, "sender", rates->sender);
    fc_json_object(json, "rates");
    for (unsigned rank = FC_EURO_RANK + 1; fc_currency_of_rank(rank); rank++) {
        char text[32];
        (void)snprintf(text, sizeof text, "%.12g", rates->per_euro[rank]);
        if (rates->per_euro[rank] > 0)
            fc_json_text(json, fc_currency_of_rank(rank), text);
    }
    fc_json_end(json);
    fc_json_end(json);
    out->failed |= fc_json_write(json, out) != FC_OK;
    fc_json_destroy(json);
}
