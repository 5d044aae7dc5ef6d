#include "store/model/price/charge.h"

#include <stdio.h>
#include <strings.h>

#include "store/model/document/text.h"
#include "store/util/arena.h"
#include "store/util/decimal.h"

enum { DAY_MS = 24 * 60 * 60 * 1000 };

const char *fc_charge_type_name(enum fc_charge_type type)
{
    static const char *const names[] = {nullptr, "once", "recurring", "usage"};
    return names[type];
}

const char *fc_tax_name(enum fc_tax tax)
{
    static const char *const names[] = {nullptr, "excluded", "included"};
    return names[tax];
}

int32_t fc_day_of(uint64_t now_ms)
{
    const uint64_t day = now_ms / DAY_MS;
    if (now_ms == 0 || day > INT32_MAX)
        return INT32_MAX;
    return (int32_t)day;
}

struct fc_days fc_charge_days(const struct fc_charge *charge)
{
    const struct fc_price_conditions *conditions = &charge->conditions;
    struct fc_days days = FC_ALL_DAYS;
    if (conditions->valid_from)
        days.first = conditions->first_day;
    if (conditions->valid_until)
        days.last = conditions->last_day;
    return days;
}

const char *fc_charge_amount_text(const struct fc_charge *charge, char out[FC_CHARGE_AMOUNT_BYTES])
{
    if (!charge->is_from || !charge->is_number || charge->value > 0)
        return charge->amount;
    if (!charge->max_amount)
        return "from 0";
    (void)snprintf(out, FC_CHARGE_AMOUNT_BYTES, "0-%s", charge->max_amount);
    return out;
}

int fc_price_compare_texts(const char *a, const char *b)
{
    if (a && b)
        return strcmp(a, b);
    return FC_PRICE_ORDER(a == nullptr, b == nullptr);
}

int fc_charge_compare_kinds(const struct fc_charge *a, const struct fc_charge *b)
{
    if (!a->amount != !b->amount)
        return FC_PRICE_ORDER(a->amount == nullptr, b->amount == nullptr);
    if (a->role != b->role)
        return (int)a->role - (int)b->role;
    if (a->type != b->type)
        return (int)a->type - (int)b->type;
    return fc_price_compare_texts(a->unit, b->unit);
}

/* Reads a number such as "2.40", or "2,40" unless its comma could separate thousands. */
static bool read_number(const char *text, double *value)
{
    char copy[32];
    const char *comma = strchr(text, ',');
    const size_t len = strlen(text);
    /* A comma before exactly three digits could separate thousands ("2,400"), unless the number
     * starts with a zero ("0,025"). */
    if (comma && len < sizeof copy && (strlen(comma + 1) != 3 || text[0] == '0')) {
        memcpy(copy, text, len + 1);
        copy[comma - text] = '.';
        text = copy;
    }
    return fc_decimal_read(fc_span_str(text), value);
}

static void read_amounts(struct fc_charge *charge)
{
    charge->is_number = charge->amount && read_number(charge->amount, &charge->value);
    if (!charge->is_number) {
        charge->value = 0;
        charge->on_request =
            charge->amount &&
            fc_price_term_is(fc_code_find(FC_CODES_PRICE_TERM, fc_span_str(charge->amount)),
                             "on-request");
    }
    if (charge->value < 0) {
        charge->role = FC_CHARGE_DISCOUNT;
        charge->value = -charge->value;
    }
    if (!charge->max_amount)
        return;
    if (!read_number(charge->max_amount, &charge->max_value) || charge->max_value < charge->value) {
        charge->conditions.is_void = true;
        charge->max_value = charge->value;
        return;
    }
    charge->is_from = charge->max_value > charge->value;
    if (!charge->is_from)
        charge->max_amount = nullptr;
}

static const char *currency_code(const char *text)
{
    if (text && fc_iri_ok(text))
        text = fc_iri_local(text);
    const bool is_euro = text && (strcasecmp(text, "Euro") == 0 || strcasecmp(text, "EUR") == 0 ||
                                  strcmp(text, "\u20ac") == 0);
    return is_euro ? "EUR" : text;
}

/* Infers a charge's type from its unit. The unit may name the type ("one-off"). Otherwise a price
 * for anything but items is by usage ("per GB"), and one for a period is recurring. */
static enum fc_charge_type implied_type(const struct fc_price_unit_parts *parts)
{
    for (enum fc_charge_type type = FC_CHARGE_ONCE; type <= FC_CHARGE_USAGE; type++)
        if (fc_price_term_is(parts->term, fc_charge_type_name(type)))
            return type;
    if (parts->counted.len > 0 && !parts->is_fractional &&
        !fc_price_term_is_in(parts->term, "item"))
        return FC_CHARGE_USAGE;
    return parts->period ? FC_CHARGE_RECURRING : FC_CHARGE_UNSTATED;
}

bool fc_charge_complete(struct fc_arena *arena, struct fc_charge *charge)
{
    const struct fc_price_unit_parts *parts = &charge->parts;
    charge->parts =
        fc_price_unit_read(fc_span_str(charge->written_unit ? charge->written_unit : ""));
    charge->currency = currency_code(charge->currency);
    read_amounts(charge);
    charge->has_stated_type = charge->type != FC_CHARGE_UNSTATED;
    if (!charge->has_stated_type)
        charge->type = implied_type(parts);
    charge->period = parts->is_fractional ? nullptr : parts->period;
    charge->per = fc_price_unit_comparable(parts);

    /* One measure or user gets its standard name. Anything else stays as written. */
    const bool has_standard_name =
        fc_price_term_is_in(parts->term, "measure") || fc_price_term_is(parts->term, "user");
    if (has_standard_name && parts->quantity == 1) {
        charge->unit = parts->term->code;
    } else if (parts->counted.len > 0 && !fc_price_term_is_in(parts->term, "type")) {
        charge->unit = fc_arena_copy(arena, parts->counted);
        return charge->unit != nullptr;
    }
    return true;
}
