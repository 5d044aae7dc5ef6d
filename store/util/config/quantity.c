#include "store/util/config/quantity.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/util/config/yaml.h"

struct unit {
    const char *name;
    uint64_t times; /* base units in one of this unit */
    bool written;   /* fc_quantity_write may use it */
};
struct form {
    const char *name;
    const char *text;    /* description with examples, for messages */
    const char *counted; /* the base unit */
    unsigned decimals;   /* decimal places when formatted */
    const struct unit *units;
};

static const struct unit counts[] = {{"", 1, true}, {0}};
static const struct unit durations[] = {
    {"d", 86400000000, true}, {"h", 3600000000, true}, {"min", 60000000, true},
    {"s", 1000000, true},     {"ms", 1000, true},      {"us", 1, true},
    {"µs", 1, false},         {"m", 60000000, false},  {0}};
static const struct unit offsets[] = {{"d", 86400000, true},
                                      {"h", 3600000, true},
                                      {"min", 60000, true},
                                      {"s", 1000, true},
                                      {"ms", 1, true},
                                      {"m", 60000, false},
                                      {0}};
static const struct unit sizes[] = {
    {"TiB", 1ull << 40, true}, {"TB", 1000000000000, true}, {"GiB", 1u << 30, true},
    {"GB", 1000000000, true},  {"MiB", 1u << 20, true},     {"MB", 1000000, true},
    {"KiB", 1u << 10, true},   {"KB", 1000, true},          {"", 1, true},
    {"B", 1, false},           {"kB", 1000, false},         {0}};
static const struct unit shares[] = {{"%", 10000, false}, {"", 1000000, false}, {0}};
static const struct unit ratios[] = {{"", 1000000, false}, {"%", 10000, false}, {0}};
static const struct unit factors[] = {{"", 1000, false}, {0}};
static const struct unit rates[] = {{"/s", 3600, true}, {"/min", 60, true}, {"/h", 1, true}, {0}};
static const struct unit turnovers[] = {{"%/h", 10000, false}, {"/h", 1000000, false}, {0}};
static const struct unit bandwidths[] = {
    {"Tbit/s", 1000000000000, true}, {"Gbit/s", 1000000000, true}, {"Mbit/s", 1000000, true},
    {"kbit/s", 1000, true},          {"bit/s", 1, true},           {0}};

static const struct form forms[FC_QUANTITY_KINDS] = {
    [FC_QUANTITY_COUNT] = {"number", "a whole number", "1", 0, counts},
    [FC_QUANTITY_DURATION] = {"duration",
                              "a duration with its unit: 250 us, 20 ms, 10 s, 5 min, 1 h or 2 d",
                              "1 us", 0, durations},
    [FC_QUANTITY_OFFSET] = {"time", "a time offset: 250 ms, -5 s, 10 min or 1 h", "1 ms", 0,
                            offsets},
    [FC_QUANTITY_SIZE] = {"size", "a size: 512, 4 KB, 1 MiB or 8 GB", "1 byte", 0, sizes},
    [FC_QUANTITY_SHARE] = {"share", "a share: 20 % or 0.2", "0.0001 %", 4, shares},
    [FC_QUANTITY_RATIO] = {"ratio", "a ratio: 1.15", "0.000001", 6, ratios},
    [FC_QUANTITY_FACTOR] = {"factor", "a factor: 2 or 2.5", "0.001", 3, factors},
    [FC_QUANTITY_RATE] = {"rate", "a rate: 10/s, 1/min or 5/h", "1/h", 0, rates},
    [FC_QUANTITY_TURNOVER] = {"turnover", "a share of the nodes per hour: 20 %/h", "0.0001 %/h", 4,
                              turnovers},
    [FC_QUANTITY_BANDWIDTH] = {"bandwidth", "a bandwidth: 64 kbit/s, 100 Mbit/s or 1 Gbit/s",
                               "1 bit/s", 0, bandwidths},
};

const char *fc_quantity_name(enum fc_quantity_kind kind)
{
    return forms[kind].name;
}

const char *fc_quantity_form(enum fc_quantity_kind kind)
{
    return forms[kind].text;
}

struct decimal {
    uint64_t mantissa; /* the value is mantissa / 10^places */
    unsigned places;
    bool overflow;
};

/* Returns the end of the number, or NULL if there is none. `bare_point` allows .5 and 5. */
static const char *read_decimal(const char *text, bool bare_point, struct decimal *out)
{
    static const char digits[] = "0123456789";
    size_t whole = strspn(text, digits), point = text[whole] == '.';
    size_t places = strspn(text + whole + point, digits);
    const char *end = text + whole + point + places;
    if (bare_point ? whole + places == 0 : whole == 0 || (point && places == 0))
        return NULL;
    while (places > 0 && text[whole + places] == '0')
        places--;
    *out = (struct decimal){.places = (unsigned)places};
    for (const char *at = text; at < text + whole + point + places; at++)
        if (*at != '.' && (__builtin_mul_overflow(out->mantissa, 10u, &out->mantissa) ||
                           __builtin_add_overflow(out->mantissa, *at - '0', &out->mantissa)))
            out->overflow = true;
    return end;
}

static const char *skip_blanks(const char *at)
{
    while (*at == ' ')
        at++;
    return at;
}

/* Spaces around the unit and its slash are ignored. */
static const struct unit *find_unit(const struct unit *units, const char *text)
{
    for (const struct unit *unit = units; unit->name; unit++) {
        const char *at = skip_blanks(text), *name = unit->name;
        while (*name && *at == *name) {
            name++;
            at++;
            if (*at == ' ' && (*name == 0 || *name == '/' || name[-1] == '/'))
                at = skip_blanks(at);
        }
        if (*name == 0 && *at == 0)
            return unit;
    }
    return NULL;
}

/* FC_E_FORMAT; FC_E_BOUND: too large; FC_E_ARG: finer than the base unit. */
static enum fc_err scan(enum fc_quantity_kind kind, enum fc_quantity_syntax syntax,
                        const char *text, uint64_t *value)
{
    struct decimal number;
    const char *at = skip_blanks(text);
    bool minus = kind == FC_QUANTITY_OFFSET && *at == '-';
    if (syntax != FC_QUANTITY_SPACED &&
        strpbrk(text, syntax == FC_QUANTITY_INTEGER ? " +-." : " +-"))
        return FC_E_FORMAT;
    if (minus || (kind == FC_QUANTITY_OFFSET && *at == '+'))
        at = skip_blanks(at + 1);
    at = read_decimal(at, syntax == FC_QUANTITY_DECIMAL, &number);
    const struct unit *unit = at ? find_unit(forms[kind].units, at) : NULL;
    if (!unit && (!at || number.mantissa != 0 || *skip_blanks(at) != 0))
        return FC_E_FORMAT;
    uint64_t times = unit ? unit->times : 1;
    for (; number.places > 0 && times % 10 == 0; number.places--)
        times /= 10;
    if (number.overflow || __builtin_mul_overflow(number.mantissa, times, value))
        return FC_E_BOUND;
    for (; number.places > 0; number.places--, *value /= 10)
        if (*value % 10 != 0)
            return FC_E_ARG;
    if (kind == FC_QUANTITY_OFFSET && *value > INT64_MAX)
        return FC_E_BOUND;
    *value = minus ? -*value : *value;
    return FC_OK;
}

enum fc_err fc_quantity_read(enum fc_quantity_kind kind, enum fc_quantity_syntax syntax,
                             const char *text, uint64_t max, uint64_t *value)
{
    uint64_t read = 0;
    enum fc_err err = scan(kind, syntax, text, &read);
    if (err != FC_OK || read > max)
        return err == FC_E_FORMAT ? err : FC_E_BOUND;
    *value = read;
    return FC_OK;
}

enum fc_err fc_number_read(const char *text, uint64_t max, uint64_t *out)
{
    return fc_quantity_read(FC_QUANTITY_COUNT, FC_QUANTITY_INTEGER, text, max, out);
}

enum fc_err fc_number_share(const char *text, uint64_t *out, bool *percent)
{
    *percent = strchr(text, '%') != NULL;
    if (!*percent)
        return fc_number_read(text, UINT32_MAX, out);
    enum fc_err err = fc_quantity_read(FC_QUANTITY_SHARE, FC_QUANTITY_INTEGER, text, 1000000, out);
    if (err == FC_OK)
        *out /= 10000;
    return err;
}

enum fc_err fc_quantity_parse(enum fc_quantity_kind kind, const char *text, uint64_t *value,
                              struct fc_error *fault)
{
    char shown[48];
    enum fc_err err = scan(kind, FC_QUANTITY_SPACED, text, value);
    if (err == FC_OK)
        return FC_OK;
    fc_yaml_show(text, shown, sizeof shown);
    if (err == FC_E_ARG)
        return fc_error_set(fault, FC_E_BOUND, "'%s' is not a whole multiple of %s", shown,
                            forms[kind].counted);
    return fc_error_set(fault, err == FC_E_FORMAT ? err : FC_E_BOUND, "'%s' is %s%s", shown,
                        err == FC_E_BOUND ? "too large" : "not ",
                        err == FC_E_BOUND ? "" : forms[kind].text);
}

/* value / 10^decimals without trailing zeros. */
static void write_decimal(uint64_t value, unsigned decimals, const char *unit,
                          char out[FC_QUANTITY_TEXT_MAX])
{
    uint64_t one = 1;
    for (unsigned i = 0; i < decimals; i++)
        one *= 10;
    uint64_t fraction = value % one;
    while (decimals > 0 && fraction % 10 == 0) {
        fraction /= 10;
        decimals--;
    }
    if (decimals > 0)
        snprintf(out, FC_QUANTITY_TEXT_MAX, "%" PRIu64 ".%0*" PRIu64 "%s", value / one,
                 (int)decimals, fraction, unit);
    else
        snprintf(out, FC_QUANTITY_TEXT_MAX, "%" PRIu64 "%s", value / one, unit);
}

void fc_quantity_write(enum fc_quantity_kind kind, uint64_t value, char out[FC_QUANTITY_TEXT_MAX])
{
    const struct form *form = &forms[kind];
    if (kind == FC_QUANTITY_SHARE || kind == FC_QUANTITY_TURNOVER) {
        write_decimal(value, form->decimals, kind == FC_QUANTITY_SHARE ? " %" : " %/h", out);
        return;
    }
    if (form->decimals > 0) {
        write_decimal(value, form->decimals, "", out);
        return;
    }
    bool minus = kind == FC_QUANTITY_OFFSET && (int64_t)value < 0;
    if (minus)
        value = -value;
    const struct unit *best = NULL;
    for (const struct unit *unit = form->units; value > 0 && unit->name; unit++)
        if (unit->written && value % unit->times == 0 && (!best || unit->times > best->times))
            best = unit;
    if (!best) {
        snprintf(out, FC_QUANTITY_TEXT_MAX, "0");
        return;
    }
    bool tight = best->name[0] == 0 || best->name[0] == '/';
    snprintf(out, FC_QUANTITY_TEXT_MAX, "%s%" PRIu64 "%s%s", minus ? "-" : "", value / best->times,
             tight ? "" : " ", best->name);
}
