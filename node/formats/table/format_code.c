/* The syntax of a section:
 * - 0 is a digit that is always shown, and # and ? are optional ones.
 * - A comma between digits groups them, and one after them divides by a thousand.
 * - % multiplies by a hundred.
 * - Text in quotation marks, and a character after a backslash, are shown as they are.
 * - _x leaves a space as wide as x, and *x fills the cell with x.
 * - Brackets hold a currency, a colour, a condition or elapsed time. */
#include "node/formats/table/format_code.h"

#include <stdlib.h>

#include "store/util/ascii.h"

enum { SECTIONS = 4 };

#define GENERAL "General"

static bool is_one_of(struct fc_span item, const char *characters)
{
    return item.len == 1 && strchr(characters, item.data[0]);
}

struct fc_span fc_format_code_take(struct fc_span *code)
{
    const uint8_t first = code->data[0], *close = nullptr;
    size_t len = (first == '\\' || first == '_' || first == '*') && code->len > 1 ? 2 : 1;
    if (first == '"' || first == '[')
        close = memchr(code->data + 1, first == '"' ? '"' : ']', code->len - 1);
    if (close)
        len = (size_t)(close - code->data) + 1;
    else if ((first | 0x20) == 'g' && fc_ascii_begins(*code, GENERAL))
        len = strlen(GENERAL);
    while (!close && len < code->len && (code->data[len] & 0xc0) == 0x80)
        len++; /* a UTF-8 continuation byte */
    const struct fc_span item = fc_span_head(*code, len);
    *code = fc_span_from(*code, len);
    return item;
}

static struct fc_span inside(struct fc_span item)
{
    return fc_span(item.data + 1, item.len - 2);
}

static bool is_bracketed(struct fc_span item)
{
    return item.len >= 2 && item.data[0] == '[' && item.data[item.len - 1] == ']';
}

bool fc_format_code_is_placeholder(struct fc_span item)
{
    return is_one_of(item, "0#?");
}

struct fc_span fc_format_code_literal(struct fc_span item)
{
    const uint8_t first = item.data[0];
    if (first == '"' && item.len >= 2 && item.data[item.len - 1] == '"')
        return inside(item);
    if (is_bracketed(item) && item.data[1] == '$') {
        struct fc_span tag = fc_span_from(inside(item), 1);
        return fc_span_take(&tag, '-');
    }
    if (first == '\\')
        return fc_span_from(item, 1);
    return fc_span_head(item, strchr("\"[_*0#?@", first) ? 0 : item.len);
}

/* -- one section ------------------------------------------------------------------------------- */

static bool is_condition(struct fc_span item)
{
    return is_bracketed(item) && strchr("<>=", item.data[1]);
}

/* Whether brackets hold [h], [mm] or the like. */
static bool is_elapsed_time(struct fc_span item)
{
    return is_bracketed(item) && item.len > 2 && fc_span_is_made_of(inside(item), "hHmMsS");
}

/* Whether brackets hold something that leaves the value alone: a currency or a locale, a condition,
 * a colour, or the script of the digits. */
static bool is_decoration(struct fc_span item)
{
    static const char *const colours[] = {"Black", "Blue",  "Cyan",   "Green", "Magenta",
                                          "Red",   "White", "Yellow", nullptr};
    const struct fc_span text = inside(item);
    return item.data[1] == '$' || is_condition(item) || fc_ascii_is_one_of(text, colours) ||
           fc_ascii_begins(text, "Color") || fc_ascii_begins(text, "DBNum");
}

/* What a section contains outside its quotations. */
struct contents {
    bool has_number, has_text, has_day, has_month, has_clock;
    bool has_reserved_letter; /* one that has a meaning in dates, or in an exponent */
    bool is_invalid;
    unsigned percent_signs;
};

static void note_item(struct contents *contents, struct fc_span item)
{
    if (is_elapsed_time(item) || is_one_of(item, "hHsS"))
        contents->has_clock = true;
    else if (is_bracketed(item))
        contents->is_invalid |= !is_decoration(item);
    else if (fc_format_code_is_placeholder(item) || fc_ascii_eq(item, GENERAL))
        contents->has_number = true;
    else if (item.len == 1) {
        contents->has_text |= is_one_of(item, "@");
        contents->has_day |= is_one_of(item, "dDyY");
        contents->has_month |= is_one_of(item, "mM");
        contents->has_reserved_letter |= is_one_of(item, "bBeEgGnN");
        contents->is_invalid |= is_one_of(item, "\"["); /* it is never closed */
        contents->percent_signs += is_one_of(item, "%");
    }
}

static bool begins_with_one_of(struct fc_span text, const char *characters)
{
    return text.len > 0 && strchr(characters, text.data[0]);
}

/* Removes a run of the characters from the start of the text, and returns its length. */
static size_t skip(struct fc_span *text, const char *characters)
{
    const size_t len = text->len;
    while (begins_with_one_of(*text, characters))
        *text = fc_span_from(*text, 1);
    return len - text->len;
}

static struct contents contents_of(struct fc_span code)
{
    struct contents contents = {};
    while (code.len > 0) {
        const struct fc_span item = fc_format_code_take(&code);
        note_item(&contents, item);
        /* Neither the zeros of "ss.00" nor the letter of "0E+00" have their usual meaning. */
        if (contents.has_clock && is_one_of(item, ".,"))
            skip(&code, "0");
        if (is_one_of(item, "0#?.,") && begins_with_one_of(code, "eE") &&
            begins_with_one_of(fc_span_from(code, 1), "+-"))
            code = fc_span_from(code, 2);
    }
    return contents;
}

/* Sets `before` and `after`, and returns the part between them. */
static struct fc_span find_number(struct fc_format_section *section)
{
    const struct fc_span code = section->code;
    size_t start = 0, end = 0;
    for (struct fc_span rest = code; rest.len > 0;) {
        const size_t at = code.len - rest.len;
        const struct fc_span item = fc_format_code_take(&rest);
        const bool is_digit = fc_format_code_is_placeholder(item) || fc_ascii_eq(item, GENERAL);
        const bool is_leading_point =
            end == 0 && is_one_of(item, ".") && begins_with_one_of(rest, "0#?");
        if (end == 0)
            start = at;
        if (is_digit && begins_with_one_of(rest, "/") && rest.len > 1 &&
            fc_ascii_digit(rest.data[1]))
            skip(&rest, "/0123456789"); /* a fixed denominator */
        if (is_digit || is_leading_point || (end > 0 && at == end && is_one_of(item, ".,")))
            end = code.len - rest.len;
    }
    section->before = fc_span_head(code, start);
    section->after = fc_span_from(code, end);
    return fc_span(code.data + start, end - start);
}

/* People type these between digits where their locale's grouping mark is not the one they want. */
static bool is_grouping_mark(struct fc_span text)
{
    static const char *const marks[] = {"", " ", "'", "’", "\u00a0", "\u202f", nullptr};
    return fc_span_is_one_of(text, marks);
}

/* Reads the placeholders and what stands between them. */
static enum fc_format_kind read_number(struct fc_span rest, struct fc_format_section *section)
{
    bool has_point = false, is_grouped = false, is_divided = false, is_other_notation = false;
    while (rest.len > 0) {
        const struct fc_span item = fc_format_code_take(&rest);
        if (is_one_of(item, ",")) {
            const size_t commas = 1 + skip(&rest, ",");
            if (begins_with_one_of(rest, "0#?"))
                is_grouped = true;
            else if (rest.len == 0 || rest.data[0] == '.')
                section->exponent -= 3 * (int)commas;
            else
                return FC_FORMAT_UNCLEAR;
        } else if (is_one_of(item, ".")) {
            if (has_point)
                return FC_FORMAT_UNCLEAR;
            has_point = true;
        } else if (is_one_of(item, "/eE")) {
            is_other_notation = true;
            skip(&rest, "+-0123456789#?");
        } else if (is_one_of(item, "0")) {
            *(has_point ? &section->decimals : &section->digits) += 1;
        } else if (!fc_ascii_eq(item, GENERAL)) {
            is_divided |= !is_grouping_mark(fc_format_code_literal(item));
        }
    }
    if (is_grouped || is_other_notation)
        section->digits = 0;
    if (is_other_notation)
        section->decimals = 0;
    if (!is_divided)
        return FC_FORMAT_NUMBER;
    return has_point || is_grouped || is_other_notation ? FC_FORMAT_UNCLEAR : FC_FORMAT_PATTERN;
}

/* Whether the text beside the number adds digits to it, as in 0"000", 0".99" or "1."0. */
static bool continues_digits(const struct fc_format_section *section)
{
    bool ends_in_digit = false;
    for (struct fc_span rest = section->before; rest.len > 0;) {
        const struct fc_span text = fc_format_code_literal(fc_format_code_take(&rest));
        for (size_t i = 0; i < text.len; i++)
            if (text.data[i] != '.' && text.data[i] != ',')
                ends_in_digit = fc_ascii_digit(text.data[i]);
    }
    for (struct fc_span rest = section->after; rest.len > 0 && !ends_in_digit;) {
        struct fc_span text = fc_format_code_literal(fc_format_code_take(&rest));
        skip(&text, ".,");
        if (text.len > 0)
            return fc_ascii_digit(text.data[0]);
    }
    return ends_in_digit;
}

/* A comma that follows the number at a distance scales it in some programs, and not in others. */
static bool has_stray_comma(struct fc_span code)
{
    while (code.len > 0)
        if (is_one_of(fc_format_code_take(&code), ","))
            return true;
    return false;
}

static enum fc_format_kind kind_of(struct fc_format_section *section)
{
    const struct contents has = contents_of(section->code);
    const bool has_date = has.has_day || has.has_month || has.has_clock;
    if (has.is_invalid || has.percent_signs > 1 || has.has_number + has.has_text + has_date > 1)
        return FC_FORMAT_UNCLEAR;
    /* Beside hours or seconds, "m" means minutes. */
    if (has_date)
        return has.has_day || !has.has_clock ? FC_FORMAT_DATE : FC_FORMAT_TIME;
    if (has.has_reserved_letter)
        return FC_FORMAT_UNCLEAR;
    if (!has.has_number)
        return has.has_text ? FC_FORMAT_TEXT : FC_FORMAT_LITERAL;

    section->exponent = 2 * (int)has.percent_signs;
    const enum fc_format_kind kind = read_number(find_number(section), section);
    if (kind == FC_FORMAT_UNCLEAR || has_stray_comma(section->after))
        return FC_FORMAT_UNCLEAR;
    if (!continues_digits(section))
        return kind;
    return section->decimals > 0 ? FC_FORMAT_UNCLEAR : FC_FORMAT_PATTERN;
}

static struct fc_format_section read_section(struct fc_span code)
{
    struct fc_format_section section = {.code = code};
    section.kind = kind_of(&section);
    return section;
}

/* -- choosing a section ------------------------------------------------------------------------ */

struct sections {
    struct fc_span codes[SECTIONS];
    struct fc_span conditions[SECTIONS]; /* without their brackets; empty if there is none */
    size_t count;                        /* of those for numbers */
    bool has_text;                       /* a section for text follows those */
};

/* Returns false if the code is too long, or has too many sections or conditions. */
static bool split_sections(const char *code, struct sections *out)
{
    struct fc_span rest = fc_span(code, strnlen(code, FC_FORMAT_CODE_BYTES_MAX + 1));
    size_t last = 0;
    *out = (struct sections){.codes = {fc_span_head(rest, 0)}};
    if (rest.len > FC_FORMAT_CODE_BYTES_MAX)
        return false;
    while (rest.len > 0) {
        const struct fc_span item = fc_format_code_take(&rest);
        if (is_one_of(item, ";")) {
            if (++last == SECTIONS)
                return false;
            out->codes[last] = fc_span_head(rest, 0);
            out->has_text = last == SECTIONS - 1;
            continue;
        }
        if (is_condition(item) && out->conditions[last].len > 0)
            return false;
        if (is_condition(item))
            out->conditions[last] = inside(item);
        out->has_text |= is_one_of(item, "@");
        out->codes[last].len += item.len;
    }
    out->count = out->has_text ? last : last + 1;
    return true;
}

enum outcome { FAILS, HOLDS, INVALID };

/* Tests a condition such as ">=1000". It is followed by a bracket or a NUL, where strtod stops. */
static enum outcome test(struct fc_span condition, double value)
{
    static const char *const operators[] = {"<", "<=", "=", "<>", ">=", ">", nullptr};
    struct fc_span operand = condition;
    const struct fc_span relation = fc_span_head(condition, skip(&operand, "<=>"));
    char *end;
    operand = fc_ascii_trim(operand);
    if (operand.len == 0 || !fc_span_is_one_of(relation, operators))
        return INVALID;
    const double limit = strtod((const char *)operand.data, &end);
    if ((const uint8_t *)end != operand.data + operand.len)
        return INVALID;
    const char *sign = value < limit ? "<" : ">";
    const bool holds = fc_span_contains(relation, value == limit ? "=" : sign);
    return holds ? HOLDS : FAILS;
}

/* Without conditions, two sections are for other and for negative numbers, and three are for
 * positive numbers, negative numbers and zero. The last section takes whatever is left. */
static struct fc_span condition_of(const struct sections *sections, size_t index)
{
    if (sections->conditions[index].len > 0 || index + 1 == sections->count)
        return sections->conditions[index];
    if (index == 1)
        return fc_span_str("<0");
    const bool takes_zero = sections->count == 2 && sections->conditions[1].len == 0;
    return fc_span_str(takes_zero ? ">=0" : ">0");
}

struct fc_format_section fc_format_code_for_number(const char *code, double value)
{
    const struct fc_format_section unclear = {.kind = FC_FORMAT_UNCLEAR};
    struct sections sections;
    if (!split_sections(code, &sections))
        return unclear;
    if (sections.count == 0)
        return read_section(sections.codes[0]);
    for (size_t i = 0; i < sections.count; i++) {
        const struct fc_span condition = condition_of(&sections, i);
        const enum outcome outcome = condition.len > 0 ? test(condition, value) : HOLDS;
        if (outcome != FAILS)
            return outcome == HOLDS ? read_section(sections.codes[i]) : unclear;
    }
    /* A lone condition leaves other numbers as they are. If two fail, Excel shows no number. */
    return sections.count == 1 ? read_section(fc_span_str(GENERAL)) : unclear;
}

bool fc_format_code_for_text(const char *code, struct fc_format_section *out)
{
    struct sections sections;
    if (!split_sections(code, &sections) || !sections.has_text)
        return false;
    *out = read_section(sections.codes[sections.count]);
    return true;
}
