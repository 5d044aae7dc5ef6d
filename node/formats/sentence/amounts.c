/* Reads numbers: sizes, budgets and minimum terms. Each number takes the unit, the attribute and
 * the comparison that stand beside it. In "at least 16 GB of RAM", it takes every word. */
#include <math.h>
#include <stdio.h>

#include "node/formats/sentence/internal.h"
#include "store/model/description/attributes.h"

enum comparison { UNSAID, AT_LEAST, AT_MOST, MORE_THAN, LESS_THAN, EXACTLY, RANGE };

/* What follows a number and says what it counts. At most one of the two is set. */
struct measure {
    const char *unit, *currency;
};

struct amount {
    struct fc_extent extent;
    size_t number; /* its phrase */
    double low, high;
    struct measure measure;
    enum comparison comparison;
    bool is_count;               /* as in "2x" */
    enum fc_attribute attribute; /* FC_ATTRIBUTES if none is named */
    size_t noun;                 /* the phrase that names the attribute */
    const char *period;
    bool is_per_period; /* "50 a month", unlike "12 months" */
    bool has_price_word;
};

static bool has_unit(const struct amount *amount, const char *unit)
{
    return amount->measure.unit && strcmp(amount->measure.unit, unit) == 0;
}

/* Returns 0 if the unit is no size. */
static double gigabytes_per_unit(const char *unit)
{
    static const struct {
        const char *unit;
        double gigabytes;
    } sizes[] = {{"MB", 0.001}, {"GB", 1}, {"TB", 1000}};
    for (size_t i = 0; unit && i < sizeof sizes / sizeof sizes[0]; i++)
        if (strcmp(unit, sizes[i].unit) == 0)
            return sizes[i].gigabytes;
    return 0;
}

static size_t next_is(const struct fc_reading *reading, size_t index, uint64_t roles)
{
    return fc_phrase_after(reading, index, roles, 0);
}

/* -- the number and its unit ------------------------------------------------------------------- */

/* Reads the unit or currency after `*last`, and moves `*last` to it. */
static struct measure read_measure(const struct fc_reading *reading, size_t *last)
{
    const uint64_t roles = FC_ROLE(UNIT) | FC_ROLE(CURRENCY) | FC_ROLE(LETTER);
    struct measure measure = {};
    /* Romanian says "50 de euro". */
    size_t at = fc_phrase_after(reading, *last, roles, FC_ROLE(FILLER));
    if (at == FC_NO_PHRASE || at > *last + 2 || fc_phrase_has(reading, at, FC_ROLE_LETTER, "vcpu"))
        return measure;
    const struct fc_phrase *phrase = &reading->phrases[at];
    if (phrase->roles & FC_ROLE(CURRENCY)) {
        /* The sign in "vCPU 4 €50" belongs to the next number. */
        const size_t number = next_is(reading, at, FC_ROLE(NUMBER));
        if (number != FC_NO_PHRASE && !reading->tokens.items[phrase->token].is_joined &&
            fc_token_is_attached(&reading->tokens.items[reading->phrases[number].token]))
            return measure;
        measure.currency = phrase->values[FC_ROLE_CURRENCY];
    } else if (phrase->roles & FC_ROLE(UNIT)) {
        measure.unit = phrase->values[FC_ROLE_UNIT];
    } else {
        measure.unit = phrase->values[FC_ROLE_LETTER];
    }
    *last = at;
    return measure;
}

static bool is_three_digits(const struct fc_reading *reading, size_t index)
{
    return fc_phrase_is(reading, index, FC_ROLE(NUMBER)) && !reading->phrases[index].is_spelled &&
           reading->tokens.items[reading->phrases[index].token].mark == 0 &&
           fc_phrases_text(reading, index, index).len == 3 &&
           fc_span_is_made_of(fc_phrases_text(reading, index, index), "0123456789");
}

/* Reads the number at `*last` with its thousands, as in "2 400" or "2k", and moves `*last` on. */
static double read_number(const struct fc_reading *reading, size_t *last)
{
    double value = reading->phrases[*last].number;
    const size_t next = next_is(reading, *last, FC_ROLE(NUMBER) | FC_ROLE(LETTER));
    /* "vCPU 4 100 GB" has two numbers. */
    const bool follows_noun =
        fc_phrase_before(reading, *last, FC_ROLE(ATTRIBUTE), 0) != FC_NO_PHRASE;
    if (fc_phrase_has(reading, next, FC_ROLE_LETTER, "thousand")) {
        value *= 1000;
        *last = next;
    } else if (is_three_digits(reading, next) && !reading->phrases[*last].is_spelled &&
               (!follows_noun || reading->phrases[next].number < 100)) {
        value = (value * 1000) + reading->phrases[next].number;
        *last = next;
    }
    return value;
}

static bool is_same_measure(struct measure a, struct measure b)
{
    if (a.currency && b.currency)
        return strcmp(a.currency, b.currency) == 0;
    return a.unit && b.unit && strcmp(a.unit, b.unit) == 0;
}

/* Returns the phrase at which the upper end of a range starts, if one may follow. */
static size_t find_upper_end(const struct fc_reading *reading, const struct amount *amount)
{
    const uint64_t starts = FC_ROLE(NUMBER) | FC_ROLE(CURRENCY);
    uint64_t joints = FC_ROLE(TO) | FC_ROLE(OR);
    size_t next = next_is(reading, amount->extent.last, starts);
    if (next != FC_NO_PHRASE) {
        const struct fc_token *token = &reading->tokens.items[reading->phrases[next].token];
        /* "8 GB - 160 GB SSD" lists two things. */
        const bool has_dash = token->mark == '-' && (token->is_joined || !amount->measure.unit);
        const bool has_dots = token->mark == '.' && token->is_joined;
        if (has_dash || has_dots)
            return next;
    }
    /* Hungarian and Finnish put "between" after the numbers. */
    if (fc_phrase_find(reading, FC_ROLE(BETWEEN)) != FC_NO_PHRASE)
        joints |= FC_ROLE(AND);
    const size_t joint = next_is(reading, amount->extent.last, joints);
    if (joint == FC_NO_PHRASE ||
        fc_span_eq(fc_phrases_text(reading, joint, joint), fc_span_str("/")))
        return FC_NO_PHRASE;
    return fc_phrase_after(reading, joint, starts, FC_ROLE(FILLER));
}

static void read_range(const struct fc_reading *reading, struct amount *amount)
{
    struct measure measure = {};
    size_t last = find_upper_end(reading, amount);
    if (fc_phrase_is(reading, last, FC_ROLE(CURRENCY))) {
        measure.currency = reading->phrases[last].values[FC_ROLE_CURRENCY];
        last = next_is(reading, last, FC_ROLE(NUMBER));
    }
    if (last == FC_NO_PHRASE)
        return;
    const double high = read_number(reading, &last);
    if (!measure.currency)
        measure = read_measure(reading, &last);
    const bool has_measure = amount->measure.unit || amount->measure.currency;
    /* In "€10-20", the currency stands for both ends. */
    if (amount->measure.currency && !measure.unit && !measure.currency &&
        next_is(reading, last, FC_ROLE(ATTRIBUTE)) == FC_NO_PHRASE)
        measure = amount->measure;
    /* "vCPU 4 up to 50 €" is no range. */
    const bool follows_noun =
        fc_phrase_before(reading, amount->extent.first, FC_ROLE(ATTRIBUTE), 0) != FC_NO_PHRASE;
    if (high <= amount->low || (has_measure && !is_same_measure(amount->measure, measure)) ||
        (!has_measure && measure.currency && follows_noun))
        return;
    amount->high = high;
    amount->measure = measure;
    amount->comparison = RANGE;
    amount->extent.last = last;
}

/* "16+ cores" has a plus sign. The one in "4 vCPU + 16 GB" means "and". */
static void read_plus(const struct fc_reading *reading, struct amount *amount)
{
    const size_t plus = next_is(reading, amount->extent.last, FC_ROLE(PLUS));
    if (plus != FC_NO_PHRASE && reading->tokens.items[reading->phrases[plus].token].is_joined) {
        amount->comparison = AT_LEAST;
        amount->extent.last = plus;
    }
}

static struct amount read_figure(const struct fc_reading *reading, size_t number)
{
    struct amount amount = {.extent = {number, number},
                            .number = number,
                            .attribute = FC_ATTRIBUTES,
                            .noun = FC_NO_PHRASE};
    amount.low = read_number(reading, &amount.extent.last);
    if (fc_extent_add(&amount.extent, fc_phrase_before(reading, number, FC_ROLE(CURRENCY), 0)))
        amount.measure.currency = reading->phrases[amount.extent.first].values[FC_ROLE_CURRENCY];
    if (fc_extent_add(&amount.extent, next_is(reading, amount.extent.last, FC_ROLE(TIMES)))) {
        amount.is_count = true;
        /* "2x 500 GB" is a terabyte. */
        if (fc_extent_add(&amount.extent, next_is(reading, amount.extent.last, FC_ROLE(NUMBER))))
            amount.low *= reading->phrases[amount.extent.last].number;
    }
    read_plus(reading, &amount);
    if (!amount.measure.currency)
        amount.measure = read_measure(reading, &amount.extent.last);
    read_range(reading, &amount);
    read_plus(reading, &amount);
    return amount;
}

/* -- the attribute ----------------------------------------------------------------------------- */

#define NOUN_ROLES                                                                                 \
    (FC_ROLE(ATTRIBUTE) | FC_ROLE(MEMORY) | FC_ROLE(STORAGE) | FC_ROLE(GPU) | FC_ROLE(GPU_MODEL) | \
     FC_ROLE(LETTER))
/* These stand within an amount, as in "4 dedicated ARM cores", and are requirements too. */
#define ADJECTIVE_ROLES (FC_ROLE(DEDICATED) | FC_ROLE(SHARED) | FC_ROLE(CODE))

static bool is_gpu(const struct fc_reading *reading, size_t index)
{
    return fc_phrase_is(reading, index, FC_ROLE(GPU) | FC_ROLE(GPU_MODEL));
}

/* Returns the attribute that a phrase names for this amount, or FC_ATTRIBUTES if they do not fit
 * together. */
static enum fc_attribute attribute_for(const struct fc_reading *reading, size_t noun,
                                       const struct amount *amount)
{
    const bool is_size = gigabytes_per_unit(amount->measure.unit) > 0;
    enum fc_attribute attribute = FC_ATTRIBUTES;
    if (noun == FC_NO_PHRASE || amount->measure.currency)
        return FC_ATTRIBUTES;
    if (is_gpu(reading, noun))
        attribute = is_size ? FC_ATTRIBUTE_GPU_MEMORY : FC_ATTRIBUTE_GPUS;
    else if (fc_phrase_is(reading, noun, FC_ROLE(MEMORY)))
        attribute = FC_ATTRIBUTE_RAM;
    else if (fc_phrase_is(reading, noun, FC_ROLE(STORAGE)) ||
             fc_phrase_has(reading, noun, FC_ROLE_CODE, "disk-type"))
        attribute = FC_ATTRIBUTE_DISK;
    else if (fc_phrase_has(reading, noun, FC_ROLE_LETTER, "vcpu") ||
             fc_phrase_has(reading, noun, FC_ROLE_ATTRIBUTE, "dedicated-cpu"))
        attribute = FC_ATTRIBUTE_VCPU;
    else if (fc_phrase_is(reading, noun, FC_ROLE(ATTRIBUTE)))
        attribute =
            fc_attribute_named(fc_span_str(reading->phrases[noun].values[FC_ROLE_ATTRIBUTE]));
    if (attribute == FC_ATTRIBUTES || fc_attributes[attribute].type != FC_ATTRIBUTE_QUANTITY)
        return FC_ATTRIBUTES;

    bool fits = !amount->measure.unit;
    if (fc_attributes[attribute].unit == FC_UNIT_PERCENT)
        fits |= has_unit(amount, "%");
    /* "16 RAM" is clear, but "2 disks" has no size. */
    if (fc_attributes[attribute].unit == FC_UNIT_GIGABYTES)
        fits = is_size || (fits && (attribute == FC_ATTRIBUTE_RAM || amount->low >= 10));
    return fits ? attribute : FC_ATTRIBUTES;
}

static size_t noun_after(const struct fc_reading *reading, const struct amount *amount)
{
    const uint64_t skipped = FC_ROLE(FILLER) | ADJECTIVE_ROLES;
    size_t last = amount->extent.last;
    /* The hours in "40 hours of support" */
    if (fc_phrase_has(reading, next_is(reading, last, FC_ROLE(PERIOD)), FC_ROLE_PERIOD, "hour") &&
        fc_phrase_has(reading, fc_phrase_after(reading, last + 1, NOUN_ROLES, skipped),
                      FC_ROLE_ATTRIBUTE, "support-hours"))
        last++;
    size_t noun = fc_phrase_after(reading, last, NOUN_ROLES, skipped);
    const size_t code = fc_phrase_after(reading, last, FC_ROLE(CODE), FC_ROLE(FILLER));
    /* "500 GB NVMe" names no disk, and "4 dedicated" no cores. */
    if (fc_phrase_has(reading, code, FC_ROLE_CODE, "disk-type") &&
        attribute_for(reading, noun, amount) != FC_ATTRIBUTE_DISK)
        noun = code;
    /* In "16 GB with a GPU", the memory is not the GPU's. */
    if (is_gpu(reading, noun) && noun > last + 1 && amount->measure.unit &&
        next_is(reading, noun, FC_ROLE(MEMORY) | FC_ROLE(ATTRIBUTE)) == FC_NO_PHRASE)
        return FC_NO_PHRASE;
    /* In "8 GB with an SSD", the size is not the disk's. */
    if (noun != FC_NO_PHRASE && noun > last + 1 && amount->low < 20 && has_unit(amount, "GB") &&
        attribute_for(reading, noun, amount) == FC_ATTRIBUTE_DISK)
        return FC_NO_PHRASE;
    if (attribute_for(reading, noun, amount) == FC_ATTRIBUTES)
        return FC_NO_PHRASE;
    return noun;
}

/* Whether a number follows the noun and has no other, as in "vCPU 4 RAM 16 GB". */
static bool leads_own_number(const struct fc_reading *reading, size_t noun)
{
    while (noun != FC_NO_PHRASE) {
        const size_t number = fc_phrase_after(reading, noun, FC_ROLE(NUMBER), FC_ROLES_COMPARISON);
        if (number == FC_NO_PHRASE)
            return false;
        const struct amount next = read_figure(reading, number);
        if (attribute_for(reading, noun, &next) == FC_ATTRIBUTES)
            return false;
        noun = noun_after(reading, &next);
    }
    return true;
}

static size_t noun_before(const struct fc_reading *reading, const struct amount *amount)
{
    const uint64_t skipped =
        FC_ROLE(FILLER) | FC_ROLES_COMPARISON | FC_ROLE(BETWEEN) | FC_ROLE(NOT);
    const size_t noun = fc_phrase_before(reading, amount->extent.first,
                                         (NOUN_ROLES & ~FC_ROLE(LETTER)) | FC_ROLE(CODE), skipped);
    const enum fc_attribute attribute = attribute_for(reading, noun, amount);
    if (attribute == FC_ATTRIBUTES)
        return FC_NO_PHRASE;
    /* "SSD 8 GB" is a server with an SSD and 8 GB of RAM, and "no GPU 8 GB" has no GPU memory. */
    if ((attribute == FC_ATTRIBUTE_DISK && has_unit(amount, "GB") && amount->low < 20) ||
        fc_phrase_before(reading, noun, FC_ROLE(NOT), FC_ROLES_SMALL) != FC_NO_PHRASE)
        return FC_NO_PHRASE;
    return noun;
}

static bool is_memory(const struct fc_reading *reading, size_t index)
{
    return fc_phrase_is(reading, index, FC_ROLE(MEMORY)) ||
           fc_phrase_has(reading, index, FC_ROLE_ATTRIBUTE, "ram");
}

static void read_attribute(const struct fc_reading *reading, struct amount *amount)
{
    const size_t before = noun_before(reading, amount);
    size_t after = noun_after(reading, amount);
    /* "A100 80 GB" and "RTX 4090 x2" come before their figures, unlike the GPU in "GPU 8 cores". */
    if (before != FC_NO_PHRASE && !is_gpu(reading, before) && leads_own_number(reading, after))
        after = FC_NO_PHRASE;
    amount->noun = after != FC_NO_PHRASE ? after : before;
    amount->attribute = attribute_for(reading, amount->noun, amount);
    if (!fc_extent_add(&amount->extent, amount->noun))
        return;

    const size_t second = fc_phrase_after(reading, after, NOUN_ROLES, FC_ROLE(FILLER));
    const bool is_own_figure = second != FC_NO_PHRASE && leads_own_number(reading, second);
    if (amount->attribute == FC_ATTRIBUTE_GPU_MEMORY && is_memory(reading, second) &&
        !is_own_figure)
        amount->extent.last = second; /* "24 GB GPU memory" */
    if (amount->attribute != FC_ATTRIBUTE_RAM || !fc_phrase_is(reading, after, FC_ROLE(MEMORY)))
        return;
    /* "a GPU with 24 GB of memory", and the French "24 Go de mémoire GPU" */
    if (is_gpu(reading, before) ||
        (second == after + 1 && fc_phrase_is(reading, second, FC_ROLE(GPU))))
        amount->attribute = FC_ATTRIBUTE_GPU_MEMORY;
}

/* -- the comparison ---------------------------------------------------------------------------- */

static enum comparison comparison_of(const struct fc_reading *reading, size_t index)
{
    if (fc_phrase_is(reading, index, FC_ROLE(AT_MOST) | FC_ROLE(AT_MOST_AFTER)))
        return AT_MOST;
    if (fc_phrase_is(reading, index, FC_ROLE(AT_LEAST) | FC_ROLE(AT_LEAST_AFTER)))
        return AT_LEAST;
    if (fc_phrase_is(reading, index, FC_ROLE(MORE_THAN)))
        return MORE_THAN;
    if (fc_phrase_is(reading, index, FC_ROLE(LESS_THAN)))
        return LESS_THAN;
    if (fc_phrase_is(reading, index, FC_ROLE(EXACTLY)))
        return EXACTLY;
    return UNSAID;
}

/* Reads leftwards, through words such as "we cannot spend more than" or "monthly budget of". */
static void read_lead(const struct fc_reading *reading, struct amount *amount)
{
    const uint64_t wanted =
        FC_ROLES_COMPARISON | FC_ROLE(BETWEEN) | FC_ROLE(PRICE) | FC_ROLE(PERIOD);
    const bool is_money = amount->attribute == FC_ATTRIBUTES && !amount->measure.unit;
    size_t at = fc_phrase_before(reading, amount->number, FC_ROLE(CURRENCY), 0);
    if (at == FC_NO_PHRASE)
        at = amount->number;
    enum comparison comparison = UNSAID;
    for (;;) {
        const size_t noun =
            fc_phrase_before(reading, at, NOUN_ROLES, FC_ROLES_SMALL | FC_ROLE(NOT));
        if (noun != FC_NO_PHRASE && noun == amount->noun)
            at = noun;
        at = fc_phrase_before(reading, at, wanted,
                              FC_ROLE(FILLER) | FC_ROLE(FOR) | FC_ROLE(PER) | FC_ROLE(TO));
        if (at == FC_NO_PHRASE ||
            (!is_money && !fc_phrase_is(reading, at, FC_ROLES_COMPARISON | FC_ROLE(BETWEEN))))
            break;
        if (comparison == UNSAID)
            comparison = comparison_of(reading, at);
        amount->has_price_word |= fc_phrase_is(reading, at, FC_ROLE(PRICE));
        if (fc_phrase_is(reading, at, FC_ROLE(PERIOD)))
            amount->period = reading->phrases[at].values[FC_ROLE_PERIOD];
        fc_extent_add(&amount->extent, at);
    }
    if (amount->comparison == UNSAID)
        amount->comparison = comparison;
}

/* "not more than" is "at most". Any other negation of an amount cannot be applied. */
static void read_negation(const struct fc_reading *reading, struct amount *amount)
{
    bool has_not = fc_extent_add(&amount->extent, fc_phrase_before(reading, amount->extent.first,
                                                                   FC_ROLE(NOT), FC_ROLES_SMALL));
    for (size_t i = amount->extent.first; i < amount->number; i++)
        has_not |= fc_phrase_is(reading, i, FC_ROLE(NOT));
    if (has_not && amount->comparison == MORE_THAN)
        amount->comparison = AT_MOST;
    else if (has_not && amount->comparison == LESS_THAN)
        amount->comparison = AT_LEAST;
    else
        amount->extent.is_negated = has_not;
}

/* Reads "or more", and the "max" of "50 € max" unless it leads to another number. */
static void read_trailing_comparison(const struct fc_reading *reading, struct amount *amount)
{
    const uint64_t postpositions = FC_ROLE(AT_LEAST_AFTER) | FC_ROLE(AT_MOST_AFTER);
    const size_t joint = next_is(reading, amount->extent.last, FC_ROLE(OR));
    size_t at = next_is(reading, joint, FC_ROLES_COMPARISON);
    if (at == FC_NO_PHRASE) {
        at = next_is(reading, amount->extent.last, FC_ROLES_COMPARISON | postpositions);
        const uint64_t led = FC_ROLE(NUMBER) | FC_ROLE(CURRENCY) | FC_ROLES_PLACE | FC_ROLE(LAW) |
                             FC_ROLE(PROVIDER) | FC_ROLE(PRICE) | FC_ROLE(COMMITMENT) |
                             FC_ROLE(NOT) | FC_ROLE(PERIOD) | NOUN_ROLES;
        const bool is_limit =
            fc_phrase_is(reading, at, FC_ROLE(AT_LEAST) | FC_ROLE(AT_MOST)) &&
            fc_phrase_after(reading, at, led, FC_ROLES_SMALL | FC_ROLES_COMPARISON) ==
                FC_NO_PHRASE &&
            !fc_phrase_is_unknown(reading, at + 1);
        if (!is_limit && !fc_phrase_is(reading, at, postpositions))
            return;
    }
    const enum comparison comparison = comparison_of(reading, at);
    amount->extent.last = at;
    if (amount->comparison == RANGE)
        return;
    amount->comparison = comparison;
    if (comparison == MORE_THAN)
        amount->comparison = AT_LEAST;
    if (comparison == LESS_THAN)
        amount->comparison = AT_MOST;
}

/* Writes a range in the syntax of queries. */
static void write_range(const struct amount *amount, const char *unit,
                        char out[FC_REQUIREMENT_BYTES])
{
    static const char *const operators[] = {[UNSAID] = ">=",   [AT_LEAST] = ">=", [AT_MOST] = "<=",
                                            [MORE_THAN] = ">", [LESS_THAN] = "<", [EXACTLY] = ""};
    if (amount->comparison == RANGE)
        (void)snprintf(out, FC_REQUIREMENT_BYTES, "%.10g..%.10g%s", amount->low, amount->high,
                       unit);
    else
        (void)snprintf(out, FC_REQUIREMENT_BYTES, "%s%.10g%s", operators[amount->comparison],
                       amount->low, unit);
}

/* -- budgets and terms ------------------------------------------------------------------------- */

/* Reads what follows a price, such as "per TB and month". Returns the factor for the amount, or 0
 * if it is per something that no filter knows, such as a user. */
static double read_price_units(const struct fc_reading *reading, struct amount *amount)
{
    const uint64_t units = FC_ROLE(PERIOD) | FC_ROLE(UNIT) | FC_ROLE(USER) | FC_ROLE(GPU) |
                           FC_ROLE(ATTRIBUTE) | FC_ROLE(SERVER);
    double factor = 1;
    for (;;) {
        const size_t last = amount->extent.last;
        const size_t per = fc_phrase_after(reading, last, FC_ROLE(PER), FC_ROLE(AND));
        size_t at = fc_phrase_after(reading, per, units, FC_ROLE(FILLER) | FC_ROLE(PER));
        /* Many words for "per" also mean "in" or "the", so only a period may follow those. */
        const bool is_plain_per =
            per != FC_NO_PHRASE && !fc_phrase_is(reading, per, FC_ROLE(FILLER));
        if (!is_plain_per && !fc_phrase_is(reading, at, FC_ROLE(PERIOD) | FC_ROLE(UNIT)))
            at = FC_NO_PHRASE;
        amount->is_per_period |= fc_phrase_is(reading, at, FC_ROLE(PERIOD));
        if (at == FC_NO_PHRASE)
            at = fc_phrase_after(reading, last, FC_ROLE(PERIOD), FC_ROLE(AND));
        if (!fc_extent_add(&amount->extent, at))
            return factor;
        if (fc_phrase_is(reading, at, FC_ROLE(PERIOD)))
            amount->period = reading->phrases[at].values[FC_ROLE_PERIOD];
        else if (fc_phrase_has(reading, at, FC_ROLE_UNIT, "GB"))
            factor *= 1000; /* the monthly cost of storage assumes 1,000 GB */
        else if (!fc_phrase_has(reading, at, FC_ROLE_UNIT, "TB") &&
                 !fc_phrase_is(reading, at, FC_ROLE(SERVER)))
            factor = 0;
    }
}

/* Some names of currencies are ordinary words too, such as the Italian "lei" in "per lei". */
static bool is_meant_as_currency(const struct fc_reading *reading, size_t index)
{
    if (fc_phrase_before(reading, index, FC_ROLE(IN) | FC_ROLE(PRICE), 0) != FC_NO_PHRASE)
        return true;
    return index + 1 == reading->phrase_count &&
           fc_phrase_before(reading, index, FC_ROLES_SMALL, 0) == FC_NO_PHRASE;
}

/* Returns the currency of "prices in Swiss francs", which belongs to no number. */
static size_t find_lone_currency(const struct fc_reading *reading)
{
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (fc_phrase_is(reading, i, FC_ROLE(CURRENCY)) && is_meant_as_currency(reading, i) &&
            next_is(reading, i, FC_ROLE(NUMBER)) == FC_NO_PHRASE &&
            fc_phrase_before(reading, i, FC_ROLE(NUMBER), FC_ROLES_SMALL) == FC_NO_PHRASE)
            return i;
    return FC_NO_PHRASE;
}

/* `currency` is a value of the tables, or NULL if the amount has none. */
static const char *currency_code(const struct fc_reading *reading, const char *currency)
{
    const size_t lone = find_lone_currency(reading);
    if (!currency && lone != FC_NO_PHRASE)
        currency = reading->phrases[lone].values[FC_ROLE_CURRENCY];
    if (!currency)
        return "EUR";
    if (strcmp(currency, "crown") != 0)
        return currency;
    return reading->language == fc_heading_language("da") ? "DKK" : "SEK";
}

static void require_budget(struct fc_reading *reading, struct amount *amount, double factor)
{
    enum { HOURS_PER_MONTH = 730, MONTHS_PER_YEAR = 12 };
    char range[FC_REQUIREMENT_BYTES];
    if (has_unit(amount, "cent"))
        factor /= 100;
    if (amount->period && strcmp(amount->period, "hour") == 0)
        factor *= HOURS_PER_MONTH;
    if (amount->period && strcmp(amount->period, "year") == 0)
        factor /= MONTHS_PER_YEAR;
    amount->low = round(amount->low * factor * 100) / 100;
    amount->high = round(amount->high * factor * 100) / 100;
    if (amount->comparison == MORE_THAN)
        amount->comparison = AT_LEAST;
    if (amount->comparison != RANGE && amount->comparison != AT_LEAST)
        amount->comparison = AT_MOST;
    /* "10 € per visitor" is not what the offer costs. */
    const size_t per = next_is(reading, amount->extent.last, FC_ROLE(PER));
    if (!amount->period &&
        !fc_phrase_is(reading, per, FC_ROLE(FILLER) | FC_ROLE(FOR) | FC_ROLE(IN)) &&
        per != FC_NO_PHRASE && fc_phrase_is_unknown(reading, per + 1)) {
        amount->extent.last = per + 1;
        factor = 0;
    }
    write_range(amount, currency_code(reading, amount->measure.currency), range);
    if (factor == 0 || amount->extent.is_negated)
        fc_decline(reading, amount->extent, FC_WEIGHT_DECISIVE);
    else
        fc_require(reading, amount->extent, FC_WEIGHT_DECISIVE, "monthly", "%s", range);
}

static void read_lone_currency(struct fc_reading *reading)
{
    const size_t lone = find_lone_currency(reading);
    struct fc_extent extent = {lone, lone, false};
    if (lone == FC_NO_PHRASE)
        return;
    fc_extent_add(&extent, fc_phrase_before(reading, lone, FC_ROLE(IN), 0));
    fc_extent_add_negation(reading, &extent);
    if (!extent.is_negated)
        fc_require(reading, extent, FC_WEIGHT_NONE, "currency", "%s",
                   currency_code(reading, nullptr));
}

/* Returns the months of "12 months" or "2 years", or 0 if the amount is no term. */
static double term_months(const struct fc_reading *reading, const struct amount *amount)
{
    const bool is_about_term = fc_phrase_find(reading, FC_ROLE(COMMITMENT)) != FC_NO_PHRASE;
    double months = fmax(amount->low, amount->high);
    if (!amount->period || strcmp(amount->period, "hour") == 0 || amount->is_per_period ||
        amount->has_price_word)
        return 0;
    if (strcmp(amount->period, "year") == 0)
        months *= 12;
    /* Without a word such as "contract", "under 50 monthly" is a budget. */
    if (months <= 60 && (is_about_term || months <= 3 || fmod(months, 6) == 0))
        return months;
    return 0;
}

/* A buyer who names a term accepts any shorter one. */
static void require_term(struct fc_reading *reading, struct amount *amount, double months)
{
    const uint64_t skipped = FC_ROLES_SMALL | FC_ROLES_COMPARISON;
    fc_extent_add(&amount->extent,
                  fc_phrase_before(reading, amount->extent.first, FC_ROLE(COMMITMENT), skipped));
    fc_extent_add(&amount->extent,
                  fc_phrase_after(reading, amount->extent.last, FC_ROLE(COMMITMENT), skipped));
    read_negation(reading, amount);
    read_trailing_comparison(reading, amount);
    const bool is_exclusive = amount->comparison == LESS_THAN || amount->extent.is_negated;
    amount->extent.is_negated = false;
    fc_require(reading, amount->extent, FC_WEIGHT_OTHER, "min-term", "%s%.0f",
               is_exclusive ? "<" : "<=", months);
}

static void read_cost(struct fc_reading *reading, struct amount *amount)
{
    /* "under 50 in Swiss francs" */
    const size_t currency =
        next_is(reading, next_is(reading, amount->extent.last, FC_ROLE(IN)), FC_ROLE(CURRENCY));
    if (!amount->measure.currency && (amount->comparison != UNSAID || amount->has_price_word) &&
        fc_extent_add(&amount->extent, currency))
        amount->measure.currency = reading->phrases[currency].values[FC_ROLE_CURRENCY];
    const bool has_currency = amount->measure.currency || has_unit(amount, "cent");
    read_trailing_comparison(reading, amount);
    const double factor = read_price_units(reading, amount);
    const double months = term_months(reading, amount);
    if (!has_currency && months > 0) {
        require_term(reading, amount, months);
        return;
    }
    const bool has_period =
        amount->is_per_period ||
        (amount->period && amount->comparison != UNSAID && strcmp(amount->period, "month") == 0);
    if (!has_currency && !amount->has_price_word && !has_period)
        return;
    read_negation(reading, amount);
    read_trailing_comparison(reading, amount);
    require_budget(reading, amount, factor);
}

/* -- sizes ------------------------------------------------------------------------------------- */

/* The sizes of memory are small, or a power of two, or three times one. */
static bool looks_like_memory(const struct amount *amount)
{
    double gigabytes = amount->low * gigabytes_per_unit(amount->measure.unit);
    if (gigabytes < 20)
        return true;
    if (gigabytes > 768)
        return false;
    while (fmod(gigabytes, 2) == 0)
        gigabytes /= 2;
    return gigabytes == 1 || gigabytes == 3;
}

static enum fc_weight weight_of(const struct fc_reading *reading, const struct amount *amount)
{
    const enum fc_attribute attribute = amount->attribute;
    if (fc_attributes[attribute].owner != FC_OF_FLAVOUR)
        return FC_WEIGHT_OTHER;
    if (amount->noun == FC_NO_PHRASE)
        return FC_WEIGHT_MACHINE;
    const char *noun = reading->tokens.items[reading->phrases[amount->noun].token].text;
    if (attribute == FC_ATTRIBUTE_VCPU && (strstr(noun, "cpu") || strncmp(noun, "vc", 2) == 0))
        return FC_WEIGHT_CERTAIN;
    if ((attribute == FC_ATTRIBUTE_RAM || attribute == FC_ATTRIBUTE_GPU_MEMORY) &&
        amount->measure.unit && !is_gpu(reading, amount->noun))
        return FC_WEIGHT_CERTAIN;
    return FC_WEIGHT_MACHINE;
}

/* Storage that is sold by the gigabyte has no size to filter by. */
static bool is_about_storage_service(const struct fc_reading *reading)
{
    if (fc_phrase_find(reading, FC_ROLE(SERVER) | FC_ROLE(VIRTUAL_MACHINE)) != FC_NO_PHRASE)
        return false;
    for (size_t i = 0; i < reading->phrase_count; i++) {
        const char *category = reading->phrases[i].values[FC_ROLE_CATEGORY];
        if (fc_phrase_is(reading, i, FC_ROLE(CATEGORY)) &&
            (strstr(category, "-storage") || strcmp(category, "backup") == 0))
            return true;
    }
    return false;
}

static struct fc_requirement *require_quantity(struct fc_reading *reading, struct amount *amount)
{
    const struct fc_attribute_definition *definition = &fc_attributes[amount->attribute];
    const char *unit = "";
    char range[FC_REQUIREMENT_BYTES];
    bool is_reusable[FC_SENTENCE_TOKENS_MAX];
    if (definition->unit == FC_UNIT_GIGABYTES)
        unit = amount->measure.unit ? amount->measure.unit : "GB";
    if (amount->comparison == UNSAID && definition->lower_is_better)
        amount->comparison = AT_MOST;
    write_range(amount, unit, range);
    for (size_t i = amount->extent.first; i <= amount->extent.last; i++)
        is_reusable[i] = fc_phrase_is(reading, i, ADJECTIVE_ROLES | FC_ROLE(GPU_MODEL)) ||
                         fc_phrase_has(reading, i, FC_ROLE_ATTRIBUTE, "dedicated-cpu");
    const bool is_declined = amount->extent.is_negated || (amount->attribute == FC_ATTRIBUTE_DISK &&
                                                           is_about_storage_service(reading));
    struct fc_requirement *requirement = fc_require(
        reading, amount->extent, weight_of(reading, amount), definition->name, "%s", range);
    if (is_declined)
        requirement->kind = FC_PART_NOT_APPLIED;
    requirement->admits_place =
        amount->attribute == FC_ATTRIBUTE_VCPU || amount->attribute == FC_ATTRIBUTE_GPUS;
    for (size_t i = amount->extent.first; i <= amount->extent.last && !is_declined; i++)
        reading->phrases[i].is_used = !is_reusable[i];
    return requirement;
}

/* The sizes that name no attribute, which are assigned once all others are known. */
struct bare_sizes {
    struct amount items[4];
    size_t count;
};

static double gigabytes_of(const struct amount *amount)
{
    return amount->low * gigabytes_per_unit(amount->measure.unit);
}

static void require_bare_sizes(struct fc_reading *reading, struct bare_sizes *sizes)
{
    size_t smallest = 0;
    for (size_t i = 1; i < sizes->count; i++)
        if (gigabytes_of(&sizes->items[i]) < gigabytes_of(&sizes->items[smallest]))
            smallest = i;
    const bool has_memory = fc_requirement_on(reading, "ram") != nullptr;
    const bool has_disk = sizes->count > 1 || fc_requirement_on(reading, "disk");
    for (size_t i = 0; i < sizes->count; i++) {
        struct amount *amount = &sizes->items[i];
        const bool is_memory = i == smallest && !has_memory && !is_about_storage_service(reading) &&
                               (has_disk || looks_like_memory(amount));
        amount->attribute = is_memory ? FC_ATTRIBUTE_RAM : FC_ATTRIBUTE_DISK;
        struct fc_requirement *requirement = require_quantity(reading, amount);
        if (requirement->kind == FC_PART_REQUIREMENT)
            (void)snprintf(requirement->other, sizeof requirement->other, "%s:%.100s",
                           is_memory ? "disk" : "ram", requirement->value);
    }
}

static void read_quantity(struct fc_reading *reading, struct amount *amount,
                          struct bare_sizes *sizes)
{
    /* The German "Speicher" is memory or storage. */
    const bool is_ambiguous = amount->attribute == FC_ATTRIBUTE_RAM &&
                              fc_phrase_is(reading, amount->noun, FC_ROLE(STORAGE));
    read_negation(reading, amount);
    read_trailing_comparison(reading, amount);
    if (amount->attribute == FC_ATTRIBUTE_TRAFFIC ||
        amount->attribute == FC_ATTRIBUTE_SUPPORT_HOURS)
        (void)read_price_units(reading, amount); /* "20 TB of traffic a month" */
    if (amount->attribute != FC_ATTRIBUTES && !is_ambiguous) {
        require_quantity(reading, amount);
    } else if (sizes->count < sizeof sizes->items / sizeof sizes->items[0]) {
        sizes->items[sizes->count++] = *amount;
        for (size_t i = amount->extent.first; i <= amount->extent.last; i++)
            reading->phrases[i].is_used = true;
    }
}

/* -- all amounts ------------------------------------------------------------------------------- */

/* "a", "un" and "ein" are numbers only before a unit, a currency or a period. */
static bool is_article(const struct fc_reading *reading, size_t number)
{
    if (!reading->phrases[number].is_spelled || reading->phrases[number].number != 1 ||
        !fc_phrase_is(reading, number, FC_ROLES_SMALL))
        return false;
    if (next_is(reading, number, FC_ROLE(UNIT) | FC_ROLE(CURRENCY)) == FC_NO_PHRASE)
        return next_is(reading, number, FC_ROLE(PERIOD)) == FC_NO_PHRASE ||
               fc_phrase_find(reading, FC_ROLE(COMMITMENT)) == FC_NO_PHRASE;
    /* "a €50 budget" */
    return next_is(reading, number + 1, FC_ROLE(NUMBER)) != FC_NO_PHRASE;
}

static void read_amount(struct fc_reading *reading, size_t number, struct bare_sizes *sizes)
{
    enum { LARGEST = 100 * 1000 * 1000 };
    struct amount amount = read_figure(reading, number);
    /* A distance belongs to a town. */
    if (has_unit(&amount, "km") || has_unit(&amount, "mile") ||
        fmax(amount.low, amount.high) > LARGEST || (amount.low > 0 && amount.low < 0.001))
        return;
    read_attribute(reading, &amount);
    read_lead(reading, &amount);
    if (has_unit(&amount, "%") && amount.attribute == FC_ATTRIBUTES) {
        /* "100 % European" only stresses the next word. */
        if (amount.low == 100)
            fc_phrases_join(reading, number, amount.extent.last, FC_ROLE_FILLER, "");
        if (amount.low < 99 || amount.low >= 100)
            return;
        amount.attribute = FC_ATTRIBUTE_AVAILABILITY;
    }
    if (amount.attribute != FC_ATTRIBUTES || gigabytes_per_unit(amount.measure.unit) > 0)
        read_quantity(reading, &amount, sizes);
    else if (!amount.is_count)
        read_cost(reading, &amount);
}

void fc_amounts_read(struct fc_reading *reading)
{
    struct bare_sizes sizes = {};
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (fc_phrase_is(reading, i, FC_ROLE(NUMBER)) && is_article(reading, i))
            reading->phrases[i].roles &= ~FC_ROLE(NUMBER);
    for (size_t i = 0; i < reading->phrase_count; i++)
        if (fc_phrase_is(reading, i, FC_ROLE(NUMBER)))
            read_amount(reading, i, &sizes);
    require_bare_sizes(reading, &sizes);
    read_lone_currency(reading);
}
