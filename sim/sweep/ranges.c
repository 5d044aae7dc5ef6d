#include "sim/sweep/ranges.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/sweep/errors.h"
#include "store/util/ascii.h"

/* Numbers are kept in millionths, so that steps such as 0.1 add up exactly. */
enum { ONE = 1000000, DIGITS_MAX = 12 };

struct number {
    int64_t millionths;
    struct fc_span unit; /* may be empty */
};

struct range {
    struct number first, last, step;
};

/* Reads a decimal number and its unit, which ends at `end`. */
static bool read_number(const char *at, const char *end, struct number *out)
{
    at += strspn(at, " ");
    const bool is_negative = *at == '-';
    at += is_negative;
    const size_t digits = strspn(at, "0123456789");
    if (digits == 0 || digits > DIGITS_MAX)
        return false;
    int64_t value = strtoll(at, nullptr, 10) * ONE;
    at += digits;
    if (at < end && *at == '.') {
        at++;
        for (int64_t place = ONE / 10; place > 0 && isdigit((unsigned char)*at); place /= 10)
            value += (*at++ - '0') * place;
    }
    out->millionths = is_negative ? -value : value;
    out->unit = fc_ascii_trim(fc_span(at, (size_t)(end - at)));
    return out->unit.len == 0 || !strchr("0123456789.", out->unit.data[0]);
}

static bool read_range(const char *text, struct range *out)
{
    const char *dots = strstr(text, ".."), *end = text + strlen(text);
    if (!dots)
        return false;
    const char *colon = strchr(dots, ':');
    out->step = (struct number){.millionths = ONE};
    return read_number(text, dots, &out->first) &&
           read_number(dots + 2, colon ? colon : end, &out->last) &&
           (!colon || read_number(colon + 1, end, &out->step));
}

/* Whether the key takes "A..B" as a single value, as a range of bandwidths. No parameter of a
 * module does, and setting one proves nothing: its value is only read when the module is loaded. */
static bool is_one_value(const struct fc_sweep *sweep, const char *key, const char *value)
{
    char assignment[FC_SCENARIO_TEXT_MAX];
    struct fc_scenario scenario;
    struct fc_error ignored;
    if (strncmp(key, "modules.", strlen("modules.")) == 0)
        return false;
    snprintf(assignment, sizeof assignment, "%s=%s", key, value);
    const bool is_valid = fc_scenario_copy(&sweep->base, &scenario) == FC_OK &&
                          fc_scenario_set(&scenario, assignment, &ignored) == FC_OK;
    fc_scenario_finish(&scenario);
    return is_valid;
}

/* Takes over `value`, which is NULL if memory ran out. */
static bool add_value(struct fc_sweep_key *key, char *value)
{
    if (!value)
        return fc_fail_memory();
    if (key->count == FC_SWEEP_VALUES_MAX) {
        free(value);
        return fc_fail("--vary %s has more than %d values; give the range a larger step, as in "
                       "0..5000:100",
                       key->name, FC_SWEEP_VALUES_MAX);
    }
    key->values[key->count++] = value;
    return true;
}

static char *format_value(int64_t millionths, struct fc_span unit)
{
    char digits[32], *text;
    const int64_t size = llabs(millionths);
    int len = snprintf(digits, sizeof digits, "%s%" PRId64 ".%06" PRId64, millionths < 0 ? "-" : "",
                       size / ONE, size % ONE);
    while (digits[len - 1] == '0')
        len--;
    len -= digits[len - 1] == '.';
    return asprintf(&text, "%.*s%.*s", len, digits, (int)unit.len, (const char *)unit.data) < 0
               ? nullptr
               : text;
}

static bool add_range(struct fc_sweep_key *key, const char *text, const struct range *range)
{
    const struct fc_span unit = range->last.unit;
    if ((range->first.unit.len > 0 && !fc_span_eq(range->first.unit, unit)) ||
        (range->step.unit.len > 0 && !fc_span_eq(range->step.unit, unit)))
        return fc_fail("--vary %s: the range '%s' mixes units; use one, as in 10ms..50ms:10ms",
                       key->name, text);
    if (range->step.millionths <= 0 || range->last.millionths < range->first.millionths)
        return fc_fail("--vary %s: the range '%s' must go upwards, with a step above zero",
                       key->name, text);
    for (int64_t at = range->first.millionths; at <= range->last.millionths;
         at += range->step.millionths)
        if (!add_value(key, format_value(at, unit)))
            return false;
    return true;
}

static bool expand_key(const struct fc_sweep *sweep, struct fc_sweep_key *key)
{
    const struct fc_sweep_key given = *key;
    bool ok = true;
    key->count = 0;
    for (uint32_t i = 0; i < given.count; i++) {
        struct range range;
        const char *text = given.values[i];
        if (read_range(text, &range) && !is_one_value(sweep, key->name, text))
            ok = ok && add_range(key, text, &range);
        else
            ok = ok && add_value(key, strdup(text));
        free(given.values[i]);
    }
    return ok;
}

bool fc_sweep_expand_ranges(struct fc_sweep *sweep)
{
    for (uint32_t i = 0; i < sweep->key_count; i++)
        if (!expand_key(sweep, &sweep->keys[i]))
            return false;
    return true;
}
