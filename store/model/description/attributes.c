#include "store/model/description/attributes.h"

#include <math.h>
#include <stdio.h>

#include "store/model/codes/codes.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

#define DEFINITION(id, text, alias, description, values, ...) {.name = text, __VA_ARGS__},
const struct fc_attribute_definition fc_attributes[FC_ATTRIBUTES] = {
    FC_ATTRIBUTE_TABLE(DEFINITION)};
#undef DEFINITION

enum { HOURS_PER_DAY = 24, DAYS_PER_WEEK = 7 };

static const struct {
    const char *symbol;
    double steps, most;
} units[] = {[FC_UNIT_NONE] = {"", 1000, 4e6},
             [FC_UNIT_GIGABYTES] = {"GB", 1000, 4e6},
             [FC_UNIT_PERCENT] = {"%", 10000, 100},
             [FC_UNIT_WEEKLY_HOURS] = {"h", 1000, HOURS_PER_DAY * DAYS_PER_WEEK}};

enum fc_attribute fc_attribute_named(struct fc_span name)
{
    unsigned i = 0;
    while (i < FC_ATTRIBUTES && !fc_ascii_eq(name, fc_attributes[i].name))
        i++;
    return (enum fc_attribute)i;
}

const char *fc_attribute_unit_symbol(enum fc_attribute attribute)
{
    return units[fc_attributes[attribute].unit].symbol;
}

double fc_attribute_steps_per_unit(enum fc_attribute attribute)
{
    return units[fc_attributes[attribute].unit].steps;
}

/* -- quantities -------------------------------------------------------------------------------- */

/* Whether a text is one of the spellings in "a=b=c". */
static bool is_spelling(struct fc_span text, struct fc_span spellings)
{
    while (spellings.len > 0) {
        const struct fc_span spelling = fc_span_take(&spellings, '=');
        if (spelling.len == text.len &&
            strncasecmp((const char *)spelling.data, (const char *)text.data, text.len) == 0)
            return true;
    }
    return false;
}

/* Traffic is also counted in bits, so its "Gb" is no "GB". Memory and disks are not, and a unit
 * that is all in lower case says nothing about bits. */
static bool is_in_bits(enum fc_attribute attribute, struct fc_span unit)
{
    return attribute == FC_ATTRIBUTE_TRAFFIC && fc_span_ends(unit, "b") &&
           (unit.len == 1 || fc_ascii_upper(unit.data[0]));
}

/* Returns 0 for a unit that does not suit the attribute. Providers write GB for gibibytes of
 * memory, so the two count the same. Units may be IRIs of QUDT, or codes of UN/CEFACT. */
static double factor_of(enum fc_attribute attribute, struct fc_span unit)
{
    static const struct {
        unsigned unit;
        double factor;
        const char *spellings;
    } factors[] = {
        {FC_UNIT_GIGABYTES, 1, "GB=GiB=G=Go=Gio=GigaBYTE=GibiBYTE=gigabytes=E34=E62"},
        {FC_UNIT_GIGABYTES, 1.0 / 1024, "MB=MiB=M=Mo=Mio=MegaBYTE=MebiBYTE=megabytes=4L=E63"},
        {FC_UNIT_GIGABYTES, 1000, "TB=T=To=TeraBYTE=terabytes=E35"},
        {FC_UNIT_GIGABYTES, 1024, "TiB=Tio=TebiBYTE=E61"},
        {FC_UNIT_GIGABYTES, 1.0 / (1 << 30), "B=BYTE=bytes=AD"},
        {FC_UNIT_PERCENT, 1, "%=PERCENT=P1"},
        {FC_UNIT_WEEKLY_HOURS, 1, "h=HR=hours=HUR"},
        {FC_UNIT_NONE, 1,
         "vCPU=vCPUs=vCore=vCores=GPU=GPUs=core=cores=Kern=Kerne=x=C62=NUM=UNITLESS"},
    };
    const uint8_t *slash =
        fc_span_contains(unit, ":") ? memrchr(unit.data, '/', unit.len) : nullptr;
    if (!slash && unit.len > 0)
        slash = memrchr(unit.data, ':', unit.len);
    if (slash)
        unit = fc_span_from(unit, (size_t)(slash - unit.data) + 1);
    if (is_in_bits(attribute, unit))
        return 0;
    for (size_t i = 0; i < sizeof factors / sizeof factors[0]; i++)
        if (factors[i].unit == fc_attributes[attribute].unit &&
            is_spelling(unit, fc_span_str(factors[i].spellings)))
            return factors[i].factor;
    return 0;
}

/* Removes a number from the start of the text. */
static bool take_number(struct fc_span *text, double *number)
{
    size_t len = 0;
    while (len < text->len && (fc_ascii_digit(text->data[len]) || text->data[len] == '.'))
        len++;
    const bool is_number = fc_decimal_read(fc_span(text->data, len), number);
    *text = fc_ascii_trim(fc_span_from(*text, len));
    return is_number;
}

/* Reads the days of "24/7" or "8x5". */
static bool read_days(struct fc_span text, double *days)
{
    const bool has_separator = text.len > 0 && memchr("/xX", text.data[0], 3);
    text = fc_ascii_trim(fc_span_from(text, has_separator));
    return has_separator && take_number(&text, days) && text.len == 0 && *days <= DAYS_PER_WEEK;
}

/* Removes the kind of disk from the unit in "200 GB SSD". */
static struct fc_span without_medium(struct fc_span text)
{
    static const char *const media[] = {"ssd", "nvme", "hdd", "nvme ssd", "nvme-ssd", nullptr};
    struct fc_span rest = text;
    const struct fc_span unit = fc_span_take(&rest, ' ');
    return fc_ascii_is_one_of(rest, media) ? unit : text;
}

/* Removes the "2x" from "2x 512 GB", and returns that number, or else 1. */
static double take_disk_count(struct fc_span *text)
{
    struct fc_span rest = *text;
    double count;
    if (!take_number(&rest, &count) || rest.len == 0 || !memchr("xX", rest.data[0], 2))
        return 1;
    *text = fc_ascii_trim(fc_span_from(rest, 1));
    return count;
}

/* Reads a part of a GPU, such as "1/4". */
static bool read_fraction(struct fc_span text, double *out)
{
    double divisor;
    if (!take_number(&text, out) || !fc_span_has_at(text, 0, "/"))
        return false;
    text = fc_span_from(text, 1);
    if (!take_number(&text, &divisor) || text.len > 0 || divisor <= *out)
        return false;
    *out /= divisor;
    return true;
}

/* Removes the period from the unit in "20 TB/month". */
static struct fc_span without_month(struct fc_span text)
{
    struct fc_span period = text;
    const struct fc_span unit = fc_span_take(&period, fc_span_contains(text, "/") ? '/' : ' ');
    const struct fc_code *term = fc_code_find(FC_CODES_PRICE_TERM, period);
    return term && strcmp(term->code, "month") == 0 ? fc_ascii_trim(unit) : text;
}

bool fc_attribute_read_amount(enum fc_attribute attribute, struct fc_span text, struct fc_span unit,
                              double *out)
{
    double days;
    text = fc_ascii_trim(text);
    if (attribute == FC_ATTRIBUTE_GPUS && read_fraction(text, out))
        return true;
    const double count = attribute == FC_ATTRIBUTE_DISK ? take_disk_count(&text) : 1;
    if (text.len == 0 || !take_number(&text, out))
        return false;
    *out *= count;
    if (fc_attributes[attribute].unit == FC_UNIT_WEEKLY_HOURS && *out <= HOURS_PER_DAY &&
        read_days(text, &days)) {
        *out *= days;
        return true;
    }
    if (attribute == FC_ATTRIBUTE_DISK)
        text = without_medium(text);
    if (text.len > 0)
        unit = text;
    if (attribute == FC_ATTRIBUTE_TRAFFIC && unit.len > 0)
        unit = without_month(unit);
    const double factor = unit.len > 0 ? factor_of(attribute, unit) : 1;
    *out *= factor;
    return factor > 0;
}

/* An amount between two steps is rounded against the offer. */
static struct fc_attribute_value read_quantity(enum fc_attribute attribute, struct fc_span text,
                                               struct fc_span unit)
{
    const struct fc_attribute_definition *definition = &fc_attributes[attribute];
    const double rounding = 1e-6;
    double amount;
    if (!fc_attribute_read_amount(attribute, text, unit, &amount) || amount < definition->least ||
        amount > units[definition->unit].most)
        return (struct fc_attribute_value){};
    const double steps = amount * units[definition->unit].steps;
    const double whole_steps =
        definition->lower_is_better ? ceil(steps - rounding) : floor(steps + rounding);
    return (struct fc_attribute_value){.is_known = true, .steps = (uint32_t)whole_steps};
}

/* -- codes ------------------------------------------------------------------------------------- */

/* Writes "NVIDIA A100 80GB" as "a100-80gb". Returns false if it has signs, or is too long. */
static bool normalise_code(struct fc_span text, char out[FC_ATTRIBUTE_CODE_BYTES])
{
    static const char *const makers[] = {"nvidia",  "amd",      "intel", "tesla",
                                         "geforce", "instinct", nullptr};
    size_t len = 0;
    for (size_t at = 0, end; at < text.len; at = end + 1) {
        for (end = at; end < text.len && !memchr(" -_", text.data[end], 3);)
            end++;
        const struct fc_span word = fc_span(text.data + at, end - at);
        if (word.len == 0 || (len == 0 && end < text.len && fc_ascii_is_one_of(word, makers)))
            continue;
        if (len + word.len + 2 > FC_ATTRIBUTE_CODE_BYTES)
            return false;
        if (len > 0)
            out[len++] = '-';
        for (size_t i = 0; i < word.len; i++) {
            const uint8_t c = word.data[i];
            if (!fc_ascii_letter(c) && !fc_ascii_digit(c) && c != '.')
                return false;
            out[len++] = (char)(fc_ascii_upper(c) ? c - 'A' + 'a' : c);
        }
    }
    out[len] = '\0';
    return len > 0;
}

/* Removes the last words as long as they have a digit. */
static struct fc_span without_version(struct fc_span text)
{
    size_t kept = text.len;
    bool has_digit = false;
    for (size_t at = text.len; at > 0; at--) {
        has_digit |= fc_ascii_digit(text.data[at - 1]);
        if (text.data[at - 1] != ' ')
            continue;
        if (!has_digit)
            break;
        kept = at - 1;
        has_digit = false;
    }
    return fc_span(text.data, kept);
}

/* Copies the text without its trade mark signs, and with an x for a multiplication sign. A text
 * that does not fit is returned as it is, and is too long for a code anyway. */
static struct fc_span without_signs(struct fc_span text, uint8_t *out, size_t capacity)
{
    static const char *const replacements[][2] = {{"®", " "}, {"™", " "}, {"×", "x"}};
    size_t len = 0;
    if (text.len > capacity)
        return text;
    for (size_t at = 0; at < text.len; len++) {
        size_t taken = 1;
        out[len] = text.data[at];
        for (size_t i = 0; i < sizeof replacements / sizeof replacements[0]; i++) {
            if (text.data[at] < 0x80 || !fc_span_has_at(text, at, replacements[i][0]))
                continue;
            out[len] = (uint8_t)replacements[i][1][0];
            taken = strlen(replacements[i][0]);
        }
        at += taken;
    }
    return fc_ascii_trim(fc_span(out, len));
}

static struct fc_attribute_value read_code(enum fc_attribute attribute, struct fc_span text)
{
    uint8_t plain[4 * FC_ATTRIBUTE_CODE_BYTES];
    text = without_signs(text, plain, sizeof plain);
    if (fc_attributes[attribute].has_versions)
        text = without_version(text);
    struct fc_attribute_value value = {};
    const char *codes = fc_attributes[attribute].codes;
    if (!normalise_code(text, value.code))
        return (struct fc_attribute_value){};
    value.is_known = !codes;
    for (struct fc_span rest = fc_span_str(codes ? codes : ""); rest.len > 0 && !value.is_known;) {
        struct fc_span spellings = fc_span_take(&rest, ' ');
        if (!is_spelling(fc_span_str(value.code), spellings))
            continue;
        const struct fc_span code = fc_span_take(&spellings, '=');
        value = (struct fc_attribute_value){.is_known = true};
        memcpy(value.code, code.data, code.len);
    }
    return value.is_known ? value : (struct fc_attribute_value){};
}

struct fc_attribute_value fc_attribute_read(enum fc_attribute attribute, struct fc_span text,
                                            struct fc_span unit)
{
    if (fc_attributes[attribute].type == FC_ATTRIBUTE_QUANTITY)
        return read_quantity(attribute, text, unit);
    return read_code(attribute, text);
}

const char *fc_attribute_text(enum fc_attribute attribute, const struct fc_attribute_value *value,
                              char out[FC_ATTRIBUTE_TEXT_BYTES])
{
    if (fc_attributes[attribute].type != FC_ATTRIBUTE_QUANTITY)
        return value->code;
    const double amount = value->steps / fc_attribute_steps_per_unit(attribute);
    /* Most amounts are whole, and an integer is formatted in a third of the time. */
    if (amount >= 1 && amount < 1e9 && amount == (unsigned)amount)
        (void)snprintf(out, FC_ATTRIBUTE_TEXT_BYTES, "%u", (unsigned)amount);
    else
        (void)snprintf(out, FC_ATTRIBUTE_TEXT_BYTES, "%.10g", amount);
    return out;
}
